title:
  en: A liveness probe killed __place__ while it started
  zh: __place__ 还没启动完，就被存活探针触发重启
lesson: probes
challenge: no-morning-person
break:
  - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__place__","image":"kubarium/shop:2.0","env":[{"name":"START_SECONDS","value":"15"}],"livenessProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":2}}]}}}}'
  - {wait: 5s}
release: {of: deployment/__place__, note: release 2.0}
fixed: >-
  __deployment__.exists(d, isReady(d))
allow: [probe Deployment/__place__ livenessProbe]
repair:
  - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__place__","startupProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":2,"failureThreshold":30}}]}}}}'
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The container of `__place__` keeps restarting, but logs no error. Who stops it?
    zh: >-
      `__place__` 的容器不断重启，日志里却没有错误。是谁停掉了它？
    look: kubectl describe pods -l app=__place__ --show-events
  - en: The program needs 15 seconds to start, and the liveness probe allows about 6. Add a startup probe or a delay, or roll back to a revision before that change.
    zh: 程序启动需要 15 秒，存活探针却只等 6 秒左右。请添加启动探针或初始延迟，或者回滚到这次变更之前的修订版本。
explanation:
  en: |-
    The new release of `__place__` needed 15 seconds to start. Its **liveness probe** failed three times before that, so the kubelet restarted the container each time. A startup probe delays the other probes until it succeeds.
    The log ended with `SIGTERM`, not with an error. The Pod's events named the liveness probe.
  zh: |-
    `__place__` 的新版本启动需要 15 秒。**存活探针**在此之前就失败了三次，于是 kubelet 一次次重启容器。启动探针可以推迟其他探针，直到它自己成功为止。
    日志的结尾是 `SIGTERM`，而不是错误。Pod 的事件显示存活探测失败。
