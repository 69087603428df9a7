title:
  en: __place__ needed more memory than its limit
  zh: __place__ 需要的内存超过了限制
lesson: requests-and-limits
challenge: in-mid-sentence
break:
  - kubectl patch configmap settings -p '{"data":{"__place__-cache-mb":"200"}}'
  - kubectl rollout restart deployment __place__
fixed: >-
  __deployment__.exists(d, isReady(d)
  && (!("memory" in containerOf(d).resources.limits) || !("MEMORY_MB" in envOf(d))
  || quantity(containerOf(d).resources.limits["memory"]).isGreaterThan(quantity("0" + envOf(d)["MEMORY_MB"].trim() + "Mi"))))
repair:
  - kubectl set resources deployment __place__ --limits=memory=256Mi
repairs:
  smaller-cache:
    - kubectl patch configmap settings -p '{"data":{"__place__-cache-mb":"64"}}'
    - kubectl delete pods -l app=__place__
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: Why did the container of `__place__` end? Read its last state and its limits, and then its log.
    zh: >-
      `__place__` 的容器为什么退出？先看它上一次的状态和资源限制，再看日志。
    look: kubectl describe pods -l app=__place__ --show-events
  - en: >-
      `__place__` loads 200 MiB, and its limit is 128 MiB. Raise the limit, or reduce the cache in `settings` and restart the Pod.
    zh: >-
      `__place__` 要加载 200 MiB，限制却是 128 MiB。请提高限制，或者在 `settings` 里调小缓存并重启 Pod。
    look: kubectl describe configmap settings
explanation:
  en: |-
    A colleague raised the cache of `__place__` to 200 MiB, but left its **memory limit** at 128 MiB. The kernel killed the process at each start. A rollback does not help, because it does not restore a ConfigMap.
    `kubectl describe pod` showed `OOMKilled` and the exit code 137. The log's last line said how much the program loaded.
  zh: |-
    同事把 `__place__` 的缓存调到了 200 MiB，**内存限制**却还是 128 MiB。进程每次启动都被内核杀死。回滚没有用，因为它不会恢复 ConfigMap。
    `kubectl describe pod` 显示 `OOMKilled` 和退出码 137。日志的最后一行写着程序加载了多少数据。
