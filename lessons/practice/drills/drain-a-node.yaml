minutes: 1
lesson: cut-off
bullets: [A4.4]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  node: [worker-1, worker-2]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec: {replicas: 2, template: {spec: {containers: [{image: nginx:1.30}]}}}
until: deploy["__app__"].status.readyReplicas == 2 && pods.exists(p, p.spec.nodeName == "__node__")
title:
  en: Drain a node
  zh: 腾空节点
text:
  en: The node `__node__` needs maintenance. Keep new Pods off it, and move the Pods of `__app__` away from it.
  zh: 节点 `__node__` 需要维护。阻止新的 Pod 调度到该节点，并把 `__app__` 的 Pod 从该节点移走。
wait: 20s
goals:
  - id: cordoned
    points: 1
    cel: no["__node__"].spec.unschedulable || no["__node__"].spec.taints.exists(t, t.effect != "PreferNoSchedule" && !t.key.startsWith("node.kubernetes.io/"))
    en: '`__node__` is cordoned, or has a taint that keeps new Pods off it'
    zh: '`__node__` 已被标记为不可调度，或带有阻止新 Pod 调度的污点'
  - id: moved
    points: 1
    cel: >-
      isReady(deploy["__app__"], 2) &&
      podsOf(deploy["__app__"]).all(p, p.spec.nodeName != "__node__")
    en: Both Pods of `__app__` run on other nodes
    zh: '`__app__` 的两个 Pod 都运行在其他节点上'
explanation:
  en: '`kubectl drain NODE --ignore-daemonsets` cordons a node and evicts its Pods. `kubectl cordon` alone leaves the running Pods where they are.'
  zh: '`kubectl drain NODE --ignore-daemonsets` 把节点标记为不可调度，并驱逐上面的 Pod。只用 `kubectl cordon` 不会移走正在运行的 Pod。'
solutions:
  drain:
    - kubectl drain __node__ --ignore-daemonsets
  by-hand:
    - kubectl cordon __node__
    - kubectl delete pods --field-selector spec.nodeName=__node__
  taint:
    - kubectl taint node __node__ maintenance:NoExecute
wrong:
  cordoned:
    points: 1
    run:
      - kubectl cordon __node__
undo:
  - kubectl uncordon __node__
  - kubectl scale deployment __app__ --replicas=0
