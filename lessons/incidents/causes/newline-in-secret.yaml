title:
  en: The token in the Secret __place__ ended with a newline
  zh: Secret __place__ 里的令牌末尾多了换行符
lesson: secrets
challenge: password-rejected
break:
  - kubectl patch secret __place__ -p "{\"data\":{\"token\":\"$(echo blue-whale-42 | base64)\"}}"
  - kubectl rollout restart deployment __place__
  - kubectl rollout status deployment __place__
fixed: >-
  __payments__.exists(p, envOf(p)["TOKEN"] != "" && __web__.exists(w, envOf(w)["UPSTREAM_TOKEN"] == envOf(p)["TOKEN"]))
repair:
  - kubectl patch secret __place__ -p '{"stringData":{"token":"blue-whale-42"}}'
  - kubectl rollout restart deployment __place__
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: >-
      `payments` rejects the token of `web`. Each reads it from its own Secret. Are the two exactly the same?
    zh: >-
      `payments` 拒绝了 `web` 的令牌。两者各从自己的 Secret 读取令牌。这两个值完全一样吗？
    look: kubectl describe secrets web payments
  - en: The token in the Secret `__place__` ends with a newline. Store it without one, and restart `__place__`.
    zh: Secret `__place__` 里的令牌以换行符结尾。请去掉换行符重新保存，再重启 `__place__`。
    look: kubectl get secrets web payments -o yaml
explanation:
  en: |-
    The token in the **Secret** `__place__` was encoded with `echo` instead of `echo -n`, so it ended with a newline. It no longer matched the token that `web` sends.
    `web` logged `401 Unauthorized`. The decoded tokens look the same, but `kubectl describe secrets` showed 13 and 14 bytes.
  zh: |-
    **Secret** `__place__` 里的令牌是用 `echo` 而不是 `echo -n` 编码的，末尾多了一个换行符，和 `web` 发送的令牌对不上了。
    `web` 的日志报 `401 Unauthorized`。两个令牌解码后看起来一样，但 `kubectl describe secrets` 显示它们分别是 13 和 14 字节。
