minutes: 7
lesson: requests-and-limits
bullets: [D4.3, D4.4, A3.5]
version: 1.37
random: by-purpose
vary:
  ns: [studio, render, media]
  app: [thumbnails, encoder, resizer]
  size:
    - { replicas: 3, other: 256Mi, request: 256Mi, limit: 512Mi }
    - { replicas: 4, other: 256Mi, request: 192Mi, limit: 384Mi }
    - { replicas: 4, other: 384Mi, request: 160Mi, limit: 320Mi }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: ResourceQuota
    metadata: { name: team, namespace: __ns__ }
    spec: { hard: { requests.memory: 1Gi, limits.memory: 3Gi } }
  - kind: Deployment
    metadata: { name: cache, namespace: __ns__ }
    spec:
      template:
        spec:
          containers:
            - { image: 'nginx:1.30', resources: { requests: { memory: __size.other__ }, limits: { memory: 512Mi } } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 0
      template:
        spec:
          containers:
            - { image: 'nginx:1.30', resources: { requests: { memory: 512Mi }, limits: { memory: 768Mi } } }
run:
  - kubectl -n __ns__ rollout status deployment cache
  - kubectl -n __ns__ scale deployment __app__ --replicas=__size.replicas__
until: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].status.readyReplicas == 1'
wait: 40s
title: { en: Run all replicas within a quota, zh: 在配额内运行所有副本 }
text:
  en: |
    The Deployment `__app__` in the namespace `__ns__` runs only one of its __size.replicas__ replicas. Do not change the namespace's ResourceQuota or its other workload at any time.

    - Set the container's memory request to the largest value with which __size.replicas__ replicas fit into the quota.
    - Set its memory limit to twice that request.
    - All __size.replicas__ replicas must be up to date and ready. A short outage is acceptable.
  zh: |
    命名空间 `__ns__` 中的 Deployment `__app__` 应有 __size.replicas__ 个副本，但只运行了一个。任何时候都不要修改该命名空间的 ResourceQuota 和其他工作负载。

    - 把容器的内存请求设为配额能容纳 __size.replicas__ 个副本的最大值。
    - 把内存限制设为该请求的两倍。
    - __size.replicas__ 个副本都必须已更新并就绪。允许短暂中断服务。
docs:
  - url: https://kubernetes.io/docs/concepts/policy/resource-quotas/
    en: Resource Quotas
    zh: 资源配额
  - url: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
    en: Resource Management for Pods and Containers
    zh: 为 Pod 和容器管理资源
repair: true
goals:
  - id: others-unchanged
    about: side-effects
    points: 0
    always: changes(start.allResourcequotas) == [] && changes(start.allDeployments.byName("__ns__", "cache")) == []
    en: The ResourceQuota and the Deployment `cache` were never changed
    zh: ResourceQuota 和 Deployment `cache` 始终没有改变
  - id: request
    about: evidence
    points: 2
    needs: [others-unchanged]
    cel: >-
      quantity(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].resources.requests["memory"]) == quantity("__size.request__")
    en: The memory request is `__size.request__`
    zh: 内存请求为 `__size.request__`
  - id: limit
    about: evidence
    points: 1
    needs: [others-unchanged]
    cel: >-
      quantity(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].resources.limits["memory"]) ==
      quantity(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].resources.requests["memory"]).add(
      quantity(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].resources.requests["memory"]))
    en: The memory limit is twice the request
    zh: 内存限制是请求的两倍
  - id: all-ready
    points: 2
    needs: [others-unchanged]
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__"), __size.replicas__) &&
      containerOf(allDeployments.byName("__ns__", "__app__")).image == "nginx:1.30" &&
      allDeployments.byName("__ns__", "cache").status.readyReplicas >= 1
    en: All __size.replicas__ replicas are up to date and ready with their image, and `cache` still runs
    zh: __size.replicas__ 个副本都已更新并就绪，镜像不变，`cache` 也仍在运行
explanation:
  en: |
    The quota allows requests of `1Gi`, which is `1024Mi`, and `cache` uses `__size.other__` of it. That leaves `__size.request__` for each of __size.replicas__ replicas. A rolling update then gets stuck: the old Pod still counts against the quota, and is removed only after enough new Pods are ready. Scale to 0 and back, or use the strategy `Recreate`. The quota's refusals are in the events of the ReplicaSet. See [Resource Quotas](https://kubernetes.io/docs/concepts/policy/resource-quotas/).
  zh: |
    配额允许的内存请求总量是 `1Gi`，即 `1024Mi`，其中 `cache` 占用了 `__size.other__`。剩余部分分给 __size.replicas__ 个副本，每个是 `__size.request__`。此时滚动更新会卡住：旧 Pod 仍然占用配额，而它要等足够多的新 Pod 就绪后才会被删除。可以先缩容到 0 再扩容，或者改用 `Recreate` 策略。配额拒绝创建 Pod 的记录在 ReplicaSet 的事件中。参见[资源配额](https://kubernetes.io/zh-cn/docs/concepts/policy/resource-quotas/)。
solutions:
  scale:
    - k -n __ns__ describe quota
    - k -n __ns__ get pods -o custom-columns='NAME:.metadata.name,REQUEST:.spec.containers[*].resources.requests.memory'
    - k -n __ns__ scale deployment __app__ --replicas=0
    - k -n __ns__ set resources deployment __app__ --requests=memory=__size.request__ --limits=memory=__size.limit__
    - k -n __ns__ scale deployment __app__ --replicas=__size.replicas__
    - k -n __ns__ rollout status deployment __app__
  recreate:
    - >-
      k -n __ns__ patch deployment __app__ -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null},"template":{"spec":{"containers":[{"name":"nginx",
      "resources":{"requests":{"memory":"__size.request__"},"limits":{"memory":"__size.limit__"}}}]}}}}'
wrong:
  stuck-rollout:
    points: 3
    run: ['k -n __ns__ set resources deployment __app__ --requests=memory=__size.request__ --limits=memory=__size.limit__']
  quota-deleted:
    points: 0
    run:
      - k -n __ns__ delete quota team
      - k -n __ns__ set resources deployment __app__ --requests=memory=__size.request__ --limits=memory=__size.limit__
undo:
  - k -n __ns__ delete deployment __app__
