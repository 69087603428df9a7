minutes: 6
lesson: requests-and-limits
bullets: [A2.1, A3.5]
version: 1.37
random: by-purpose
vary:
  ns: [claims, lending, audit]
  api: [intake, scoring, review]
  cache: [sessions, lookup]
  node: [worker-1, worker-2]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: ResourceQuota
    metadata: { name: budget, namespace: __ns__ }
    spec: { hard: { requests.cpu: 800m, limits.memory: 640Mi } }
  - kind: Deployment
    metadata: { name: __api__, namespace: __ns__ }
    spec:
      replicas: 0
      template: { spec: { containers: [{ image: 'nginx:1.30' }] } }
  - kind: Deployment
    metadata: { name: __cache__, namespace: __ns__ }
    spec:
      replicas: 0
      template:
        spec:
          nodeSelector: { disk: ssd }
          containers:
            - image: nginx:1.30
              resources: { requests: { cpu: 200m }, limits: { memory: 128Mi } }
run:
  - kubectl label node __node__ disk=ssd
  - kubectl cordon __node__
  - sleep 2
  - kubectl -n __ns__ scale deployment __cache__ --replicas=2
  - kubectl -n __ns__ scale deployment __api__ --replicas=3
  - sleep 2
title: { en: Two Deployments are not available, zh: 两个 Deployment 不可用 }
text:
  en: |
    Neither Deployment in the namespace `__ns__` has a running Pod.

    - `__api__` must have 3 ready replicas. Do not change or delete the namespace's existing policies.
    - `__cache__` must have 2 ready replicas. Do not change its Pod template or the labels of any node.
  zh: |
    命名空间 `__ns__` 中的两个 Deployment 都没有正在运行的 Pod。

    - `__api__` 必须有 3 个就绪的副本。不要修改或删除该命名空间已有的策略。
    - `__cache__` 必须有 2 个就绪的副本。不要修改它的 Pod 模板，也不要修改任何节点的标签。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
    en: Debug Pods
    zh: 调试 Pod
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    en: Deployments
    zh: Deployment
repair: true
goals:
  - id: quota-kept
    about: side-effects
    points: 0
    # Pods that are created while the quota is lifted keep running after it is restored.
    always: 'changes(start.allResourcequotas.byName("__ns__", "budget"), ["metadata"]) == []'
    en: The ResourceQuota `budget` was never changed or deleted
    zh: ResourceQuota `budget` 从未被修改或删除
  - id: same-program
    points: 0
    forbid: [program, arguments, except * Deployment/__cache__]
    en: '`__api__` runs its original program'
    zh: '`__api__` 仍运行原来的程序'
  - id: api-ready
    points: 3
    needs: [quota-kept, same-program]
    # Not isReady: a full quota stops a later rollout, but the replicas stay ready.
    cel: allDeployments.byName("__ns__", "__api__").spec.replicas == 3 && allDeployments.byName("__ns__", "__api__").status.readyReplicas >= 3
    en: '`__api__` has 3 ready replicas'
    zh: '`__api__` 有 3 个就绪的副本'
  - id: labels-kept
    about: side-effects
    points: 0
    cel: 'changes(start.nodes, ["spec", "metadata.annotations"]) == []'
    en: The labels of the nodes are unchanged
    zh: 各节点的标签没有改动
  - id: template-kept
    about: side-effects
    points: 0
    cel: 'changes(start.allDeployments.byName("__ns__", "__cache__"), ["metadata", "spec.replicas", "spec.strategy"]) == []'
    en: The Pod template of `__cache__` is unchanged
    zh: '`__cache__` 的 Pod 模板没有改动'
  - id: cache-ready
    points: 3
    needs: [labels-kept, template-kept]
    lesson: how-the-scheduler-decides
    cel: >-
      allDeployments.byName("__ns__", "__cache__").spec.replicas == 2 && allDeployments.byName("__ns__", "__cache__").status.readyReplicas == 2
      && podsOf(allDeployments.byName("__ns__", "__cache__")).all(p, p.spec.nodeName == "__node__")
    en: '`__cache__` has 2 ready replicas on `__node__`, the node that it selects'
    zh: '`__cache__` 在它所选择的节点 `__node__` 上有 2 个就绪的副本'
explanation:
  en: |
    If a Pod does not exist, read the events of its ReplicaSet; if it is `Pending`, read its own. The ResourceQuota rejected the Pods of `__api__`, because they set no CPU request and no memory limit. Only 400m and 384Mi were left for three Pods, because Pending Pods count too. The Pods of `__cache__` need the label `disk=ssd`, and the only node that has it was cordoned. See [Debug Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/) and [Resource Quotas](https://kubernetes.io/docs/concepts/policy/resource-quotas/).
  zh: |
    Pod 不存在时，查看 ReplicaSet 的事件；Pod 处于 `Pending` 时，查看它自己的事件。`__api__` 的 Pod 没有设置 CPU 请求和内存限制，因此被 ResourceQuota 拒绝。Pending 的 Pod 也占用配额，所以留给这三个 Pod 的只有 400m 和 384Mi。`__cache__` 的 Pod 需要标签 `disk=ssd`，而唯一带有该标签的节点被封锁了。参见[调试 Pod](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-pods/) 和[资源配额](https://kubernetes.io/zh-cn/docs/concepts/policy/resource-quotas/)。
wait: 30s
solutions:
  resources:
    - k -n __ns__ get events --field-selector type=Warning
    - k -n __ns__ get quota; k get nodes -L disk
    - &resources k -n __ns__ set resources deployment __api__ --requests=cpu=100m --limits=memory=128Mi
    - k uncordon __node__
  defaults:
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults}
      spec:
        limits:
        - {type: Container, default: {memory: 64Mi}, defaultRequest: {cpu: 50m}}
      EOF
    - k -n __ns__ rollout restart deployment __api__
    - k patch node __node__ -p '{"spec":{"unschedulable":false}}'
wrong:
  requests-too-large:
    points: 3
    run:
      - k -n __ns__ set resources deployment __api__ --requests=cpu=200m --limits=memory=128Mi
      - k uncordon __node__
  removed-the-rules:
    points: 0
    run:
      - k -n __ns__ delete quota budget
      - k -n __ns__ rollout restart deployment __api__
      - k label nodes --all disk=ssd --overwrite
  tolerated-the-cordon:
    points: 0
    run:
      - k -n __ns__ patch deployment __cache__ -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
  another-program:
    points: 0
    run: [k -n __ns__ set image deployment __api__ nginx=registry.k8s.io/pause:3.10, *resources]
  cordoned-again:
    points: 3
    run: [*resources, k uncordon __node__, { wait: 20s }, k cordon __node__]
undo:
  - k -n __ns__ scale deployment --all --replicas=0
