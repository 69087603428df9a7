title:
  en: __place__ requested more CPU than any node has
  zh: __place__ 请求的 CPU 太多，没有节点能满足
lesson: requests-and-limits
challenge: the-third-man
break:
  - kubectl set resources deployment __place__ --requests=cpu=200
release: {of: deployment/__place__, note: prepare for the sale}
fixed: >-
  __deployment__.exists(d, isReady(d)
  && podSpecOf(d).containers.all(c, !("cpu" in c.resources.requests) || quantity(c.resources.requests["cpu"]).isLessThan(quantity("200"))))
repair:
  - kubectl set resources deployment __place__ --requests=cpu=200m
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The Pod of `__place__` has no node. The scheduler gives its reasons in an event.
    zh: >-
      `__place__` 的 Pod 没有分到节点。调度器把原因写在了事件里。
    look: kubectl describe pods -l app=__place__ --show-events
  - en: The Pod requests `200` cores instead of `200m`. Correct the request in the Deployment.
    zh: Pod 请求的是 `200` 个核，而不是 `200m`。请在 Deployment 里改正。
explanation:
  en: |-
    The **CPU request** of `__place__` lacked its unit: `200` means 200 cores. The strategy `Recreate` deleted the old Pod, and the new one fitted on no node.
    The Pod was `Pending`, and its `FailedScheduling` event said `Insufficient cpu`.
  zh: |-
    `__place__` 的 **CPU 请求**漏写了单位：`200` 表示 200 个核。`Recreate` 策略删除了旧 Pod，新 Pod 却没有节点放得下。
    Pod 处于 `Pending`，它的 `FailedScheduling` 事件写着 `Insufficient cpu`。
