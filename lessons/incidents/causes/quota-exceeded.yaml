title:
  en: A ResourceQuota refused the new Pod of __place__
  zh: ResourceQuota 拒绝了 __place__ 的新 Pod
lesson: requests-and-limits
challenge: nobody-is-ill
break:
  - {wait: 3s}
  - kubectl create quota budget --hard=pods=2
  - {wait: 2s}
  - kubectl delete pods -l app=__place__
fixed: >-
  __deployment__.exists(d, isReady(d))
  && resourcequotas.all(q, !("pods" in q.spec.hard) || !quantity(q.spec.hard["pods"]).isLessThan(quantity(q.status.used["pods"])))
allow: [quota Namespace/default pods]
repair:
  - kubectl patch quota budget -p '{"spec":{"hard":{"pods":"20"}}}'
  - kubectl rollout restart deployment
  # kubectl refuses a second restart within a second, which the other cause's repair may need.
  - {wait: 2s}
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: >-
      `__place__` wants a Pod, but has none. A Pod that was never created has no events, so look at its ReplicaSet.
    zh: >-
      `__place__` 需要一个 Pod，却一个也没有。没创建出来的 Pod 不会有事件，所以要看它的 ReplicaSet。
    look: kubectl describe replicasets -l app=__place__ --show-events
  - en: The quota `budget` allows too few Pods. Raise it. Then restart `__place__`, because its ReplicaSet may wait minutes before it tries again.
    zh: 配额 `budget` 允许的 Pod 太少。请调高配额，再重启 `__place__`，否则它的 ReplicaSet 可能要过几分钟才重试。
    look: kubectl describe quota
explanation:
  en: |-
    A new **ResourceQuota** allowed 2 Pods instead of 20. A quota does not stop running Pods, so nothing failed until the Pod of `__place__` had to be replaced.
    The Deployment showed `0/1`, but there was no Pod. Its ReplicaSet had the event `FailedCreate`, with `exceeded quota`. A ReplicaSet waits longer after each failure. Once the quota is raised, restarting the Deployments skips that wait.
  zh: |-
    新建 **ResourceQuota** 时，Pod 数量上限 20 被误写成了 2。配额不会停掉正在运行的 Pod，所以直到 `__place__` 的 Pod 需要替换时才出问题。
    Deployment 显示 `0/1`，却找不到 Pod。它的 ReplicaSet 有 `FailedCreate` 事件，写着 `exceeded quota`。ReplicaSet 的重试间隔会越来越长，调高配额后重启各 Deployment，就不必再等。
