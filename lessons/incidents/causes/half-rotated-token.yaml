title:
  en: Only __place__ got the new token
  zh: 只有 __place__ 换上了新令牌
lesson: secrets
break:
  - kubectl patch secret __place__ -p '{"stringData":{"token":"green-turtle-77"}}'
  - kubectl rollout restart deployment __place__
  - kubectl rollout status deployment __place__
fixed: >-
  __payments__.exists(p, envOf(p)["TOKEN"] != "" && __web__.exists(w, envOf(w)["UPSTREAM_TOKEN"] == envOf(p)["TOKEN"]))
repair:
  - kubectl patch secret __peer__ -p '{"stringData":{"token":"green-turtle-77"}}'
  - kubectl rollout restart deployment __peer__
repairs:
  one-secret:
    - kubectl set env deployment/payments --from=secret/web
wrong:
  no-token:
    - kubectl set env deployment/payments TOKEN-
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: >-
      `payments` rejects the token of `web`. Each reads it from its own Secret. Compare the two.
    zh: >-
      `payments` 拒绝了 `web` 的令牌。两者各从自己的 Secret 读取令牌，请对比一下。
    look: kubectl get secrets web payments -o yaml
  - en: Copy the token from the Secret `__place__` to the Secret `__peer__`. Then restart `__peer__`, so that it gets the new value.
    zh: 把 Secret `__place__` 里的令牌复制到 Secret `__peer__`，然后重启 `__peer__`，让它读到新值。
explanation:
  en: |-
    `web` and `payments` share a token, and each has it in a **Secret**. A colleague replaced it only for `__place__`. A container reads its variables when it starts, so the repair also needs a restart.
    `web` logged `401 Unauthorized`, and `kubectl describe deployments` showed where each token comes from.
  zh: |-
    `web` 和 `payments` 共用一个令牌，各自保存在一个 **Secret** 里。同事只更换了 `__place__` 的那一份。容器只在启动时读取变量，所以修复时还需要重启。
    `web` 的日志报 `401 Unauthorized`，`kubectl describe deployments` 显示了每个令牌的来源。
