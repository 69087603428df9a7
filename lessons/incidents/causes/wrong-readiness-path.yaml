title:
  en: The readiness probe of __place__ had the wrong path
  zh: __place__ 的就绪探针路径写错了
lesson: probes
challenge: left-outside
break:
  - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__place__","readinessProbe":{"httpGet":{"path":"/health"}}}]}}}}'
release: {of: deployment/__place__, note: use the common template}
fixed: >-
  __deployment__.exists(d, isReady(d))
repair:
  - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__place__","readinessProbe":{"httpGet":{"path":"/healthz"}}}]}}}}'
wrong:
  unready-endpoints:
    - kubectl patch service __place__ -p '{"spec":{"publishNotReadyAddresses":true}}'
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The Pod of `__place__` runs, but is not ready. What answer does its probe get?
    zh: >-
      `__place__` 的 Pod 在运行，但没有就绪。它的探针得到了什么响应？
    look: kubectl describe pods -l app=__place__ --show-events
  - en: The probe asks for `/health`, but the program has `/healthz`. Correct the path in the Deployment, or roll back to a revision before that change.
    zh: 探针请求的是 `/health`，程序提供的却是 `/healthz`。请在 Deployment 里改正路径，或者回滚到这次变更之前的修订版本。
explanation:
  en: |-
    A **readiness probe** was copied from another application, and asked for a page that `__place__` does not have. The strategy `Recreate` had already deleted the old Pod, so the Service had no ready endpoint.
    The Pod was `Running` with `0/1` ready, and its events showed that the probe got a `404`.
  zh: |-
    **就绪探针**是从别的应用抄来的，请求的页面在 `__place__` 里不存在。`Recreate` 策略已经删除了旧 Pod，Service 就没有就绪的端点了。
    Pod 处于 `Running`，就绪数却是 `0/1`，事件显示探针得到了 `404`。
