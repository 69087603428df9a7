title:
  en: The process of __place__ stopped answering
  zh: __place__ 的进程不再响应
lesson: probes
break:
  - kubectl exec deployment/__place__ -- wget -qO- 127.0.0.1:8080/debug/hang
  - {wait: 10s}
fixed: >-
  __deployment__.exists(d, isReady(d))
repair:
  - kubectl delete pods -l app=__place__
wrong:
  second-pod:
    - kubectl scale deployment __place__ --replicas=2
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The Pod of `__place__` was ready before, and has not changed. How does its probe fail?
    zh: >-
      `__place__` 的 Pod 之前是就绪的，也没有任何变更。探针报了什么错？
    look: kubectl describe pods -l app=__place__ --show-events
  - en: The process runs, but answers nothing. Delete the Pod, so that it is replaced.
    zh: 进程还在运行，却不再响应。请删除这个 Pod，让新的 Pod 取代它。
explanation:
  en: |-
    The process of `__place__` stopped answering, but did not exit. A readiness probe only takes a Pod out of its Service. With a **liveness probe**, the kubelet would have restarted the container. Deleting the Pod ends this outage; add the probe for the next one.
    No rollout or restart of `__place__` came with the errors, the log was silent, and the Pod's events showed that the probe timed out.
  zh: |-
    `__place__` 的进程不再响应，但也没有退出。就绪探针只会把 Pod 从 Service 里摘除。如果有**存活探针**，kubelet 就会重启容器。删除 Pod 能解决这次故障；要想下次自动恢复，请加上存活探针。
    错误出现时 `__place__` 没有更新，也没有重启，日志也没有新内容，而 Pod 的事件显示探针超时。
