minutes: 2
lesson: security-contexts
bullets: [D4.8]
version: 1.37
random: by-purpose
vary:
  app: [mailer, indexer, reporter]
  user: [1000, 2000, 10001]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 1
          containers: [{image: busybox:1.36, name: main, command: [sleep, '86400']}]
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Run a container without root
  zh: 以非 root 用户运行容器
text:
  en: The container of the Deployment `__app__` runs as root. Make it run with the user ID `__user__`.
  zh: Deployment `__app__` 的容器正以 root 运行。让它改用用户 ID `__user__` 运行。
wait: 15s
goals:
  - id: user
    points: 1
    run: kubectl exec -n default deployment/__app__ -- id -u
    prints: '^__user__\s*$'
    en: The container of `__app__` runs with the user ID `__user__`
    zh: '`__app__` 的容器以用户 ID `__user__` 运行'
explanation:
  en: Set `runAsUser` in the `securityContext` of the Pod template, or in that of the container, which takes precedence. Test it with `kubectl exec deployment/NAME -- id`.
  zh: 在 Pod 模板或容器的 `securityContext` 中设置 `runAsUser`，容器上的设置优先。可以用 `kubectl exec deployment/NAME -- id` 验证。
solutions:
  pod:
    - kubectl patch deployment __app__ -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":__user__}}}}}'
  container:
    - kubectl patch deployment __app__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","securityContext":{"runAsUser":__user__}}]}}}}'
wrong:
  volume-group:
    points: 0
    run:
      - kubectl patch deployment __app__ -p '{"spec":{"template":{"spec":{"securityContext":{"fsGroup":__user__}}}}}'
undo:
  - kubectl rollout undo deployment/__app__
