minutes: 7
lesson: affinity-and-taints
bullets: [A3.5]
version: 1.37
random: by-purpose
vary:
  ns: [forecast, genomics, training]
  app: [solver, cruncher, sampler]
  node: [{ own: worker-1, other: worker-2 }, { own: worker-2, other: worker-1 }]
  pool: [compute, highmem, science]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec: { replicas: 3, template: { spec: { containers: [{ image: 'nginx:1.30' }] } } }
run:
  - kubectl label node __node.other__ pool=__pool__
  - kubectl label node __node.own__ pool=general
until: 'allDeployments.exists(d, d.metadata.namespace == "__ns__" && d.status.readyReplicas == 3)'
title: { en: Dedicate a node to one workload, zh: 把节点留给一个工作负载专用 }
text:
  en: |
    The node `__node.own__` is to be reserved for the Deployment `__app__` in the namespace `__ns__`.

    - Give it the taint `dedicated=__pool__`, so that other new Pods are not scheduled there, but running Pods stay.
    - It must be the only node with the label `pool=__pool__`.
    - The Deployment must require that label through node affinity, not through `nodeSelector` or `nodeName`.
    - All 3 replicas must be ready on `__node.own__`, and any replacement must be able to start there.
  zh: |
    节点 `__node.own__` 要留给命名空间 `__ns__` 中的 Deployment `__app__` 专用。

    - 给它添加污点 `dedicated=__pool__`，使其他新的 Pod 不会被调度到该节点，但已在运行的 Pod 不受影响。
    - 它必须是唯一带有标签 `pool=__pool__` 的节点。
    - 该 Deployment 必须通过节点亲和性强制要求这个标签，不得使用 `nodeSelector` 或 `nodeName`。
    - 3 个副本必须全部在 `__node.own__` 上就绪，之后替换它们的 Pod 也必须能在该节点上启动。
docs:
  - url: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
    en: Taints and Tolerations
    zh: 污点和容忍度
  - url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
    en: Assigning Pods to Nodes
    zh: 将 Pod 指派给节点
wait: 40s
goals:
  - id: taint
    points: 1
    cel: 'no["__node.own__"].spec.taints.map(t, t.key + "=" + t.value + ":" + t.effect) == ["dedicated=__pool__:NoSchedule"]'
    en: '`__node.own__` has the taint `dedicated=__pool__:NoSchedule`, and no other'
    zh: '`__node.own__` 有且只有污点 `dedicated=__pool__:NoSchedule`'
  - id: label
    points: 1
    cel: 'nodes.filter(n, "pool" in n.metadata.labels && n.metadata.labels["pool"] == "__pool__").map(n, n.metadata.name) == ["__node.own__"]'
    en: Only `__node.own__` has the label `pool=__pool__`
    zh: 只有 `__node.own__` 带有标签 `pool=__pool__`
  - id: affinity
    points: 2
    cel: >-
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__").map(d, d.spec.template.spec)
      .exists(s, s.nodeName == "" && size(s.nodeSelector) == 0
      && s.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms
      .all(t, t.matchExpressions.exists(e, e.key == "pool" && e.operator == "In" && e.values == ["__pool__"])))
    en: The Pod template has a required node affinity for `pool=__pool__`, and no `nodeSelector` or `nodeName`
    zh: Pod 模板对 `pool=__pool__` 设置了强制的节点亲和性，且没有 `nodeSelector` 和 `nodeName`
  - id: running
    points: 1
    needs: [taint]
    cel: >-
      tolerates(allDeployments.byName("__ns__", "__app__"), "dedicated=__pool__:NoSchedule")
      && isReady(allDeployments.byName("__ns__", "__app__"), 3)
      && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.nodeName == "__node.own__")
    en: All three replicas tolerate the taint, and are ready on `__node.own__`
    zh: 三个副本都容忍该污点，并在 `__node.own__` 上就绪
explanation:
  en: |
    A taint keeps other Pods away, a toleration permits a Pod on the node, and only the affinity sends it there; a dedicated node needs all three.
    `NoSchedule` leaves running Pods alone, whereas `NoExecute` evicts them.
    `__node.other__` already had the label, so correct the labels before you change the Deployment: running Pods do not move when a label changes.
    Open the Deployment with `kubectl edit`, and add `tolerations` and `affinity` under `spec.template.spec`.
    See [Taints and Tolerations](https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#example-use-cases).
  zh: |
    污点阻止其他 Pod，容忍度允许 Pod 使用该节点，而只有亲和性才会把 Pod 引向该节点；专用节点三者缺一不可。`NoSchedule` 不影响正在运行的 Pod，`NoExecute` 则会驱逐它们。`__node.other__` 上已经有这个标签，而标签变化时运行中的 Pod 不会迁移，所以要先改好标签，再修改 Deployment。用 `kubectl edit` 打开 Deployment，在 `spec.template.spec` 下添加 `tolerations` 和 `affinity`。参见[污点和容忍度](https://kubernetes.io/zh-cn/docs/concepts/scheduling-eviction/taint-and-toleration/#example-use-cases)。
solutions:
  patch:
    - k get nodes -L pool
    - k label node __node.other__ pool-
    - k label node __node.own__ pool=__pool__ --overwrite
    - k taint node __node.own__ dedicated=__pool__:NoSchedule
    - |
      k -n __ns__ patch deployment __app__ -p '
      spec:
        template:
          spec:
            tolerations:
            - key: dedicated
              value: __pool__
              effect: NoSchedule
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: pool
                      operator: In
                      values: [__pool__]'
  swap-the-labels:
    - k label node __node.other__ pool=general --overwrite
    - k patch node __node.own__ -p '{"metadata":{"labels":{"pool":"__pool__"}},"spec":{"taints":[{"key":"dedicated","value":"__pool__","effect":"NoSchedule"}]}}'
    - >-
      k -n __ns__ patch deployment __app__ --type=merge -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","operator":"Exists"}],
      "affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"pool","operator":"In","values":["__pool__"]}]}]}}}}}}}'
wrong:
  no-toleration:
    points: 3
    run:
      - k label node __node.own__ pool=__pool__ --overwrite; k taint node __node.own__ dedicated=__pool__:NoSchedule
      - >-
        k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":
        {"nodeSelectorTerms":[{"matchExpressions":[{"key":"pool","operator":"In","values":["__pool__"]}]}]}}}}}}}'
  evicting-taint:
    points: 0
    run:
      - k taint node __node.own__ dedicated=__pool__:NoExecute
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","operator":"Exists"}]}}}}'
undo:
  - k taint node __node.own__ dedicated-
  - k label node __node.own__ pool-
  - k -n __ns__ rollout undo deployment __app__
