title:
  en: A CPU limit made __place__ too slow
  zh: CPU 限制让 __place__ 变得太慢
lesson: requests-and-limits
break:
  - kubectl set resources deployment __place__ --requests=cpu=10m --limits=cpu=10m
  - kubectl rollout status deployment __place__
# metrics-server needs two samples of the new Pod.
release: {of: deployment/__place__, note: reduce costs, wait: 15s}
fixed: >-
  __deployment__.exists(d, isReady(d)
  && (!("cpu" in containerOf(d).resources.limits) || quantity(containerOf(d).resources.limits["cpu"]).isGreaterThan(quantity("15m"))))
repair:
  - kubectl set resources deployment __place__ --requests=cpu=100m --limits=cpu=1
repairs:
  first-revision:
    - kubectl rollout undo deployment __place__ --to-revision=1
wrong:
  more-replicas:
    - kubectl scale deployment __place__ --replicas=8
    - kubectl set env deployment/web UPSTREAM_TIMEOUT_MS=3000
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: >-
      `__place__` is ready, but answers too late. Which resources may it use?
    zh: >-
      `__place__` 已就绪，但响应太慢。它可以使用多少资源？
    look: kubectl describe deployment __place__
  - en: A CPU limit of `10m` is a hundredth of a core. Raise it with `kubectl set resources`, or roll back to a revision before that change.
    zh: CPU 限制 `10m` 只是一个核的百分之一。请用 `kubectl set resources` 调高，或者回滚到这次变更之前的修订版本。
explanation:
  en: |-
    To save costs, `__place__` got a **CPU limit** of `10m`. A page that needs 15 ms of CPU then took 1.5 seconds, and `web` waits only one. A container at its CPU limit is throttled, not killed, so there was no warning.
    `web` logged timeouts although the Pod was ready. `kubectl describe deployment` showed a recent rollout, and the limit.
  zh: |-
    为了节省成本，`__place__` 的 **CPU 限制**被设成了 `10m`。需要 15 毫秒 CPU 的页面因此要花 1.5 秒，而 `web` 只等一秒。容器达到 CPU 限制时只会被节流，不会被杀死，所以没有任何警告。
    Pod 是就绪的，`web` 的日志却在报超时。`kubectl describe deployment` 能看到最近的更新和这项限制。
