title:
  en: The Ingress matched only the home page
  zh: Ingress 只匹配首页
lesson: ingress
break:
  - kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Exact"}]'
fixed: >-
  missingRoutes("ingressclass/nginx", ["shop.example.com/products", "shop.example.com/cart", "shop.example.com/checkout"]) == []
repair:
  - kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
repairs:
  regular-expression:
    - kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"ImplementationSpecific"}]'
    - kubectl annotate ingress shop nginx.ingress.kubernetes.io/use-regex=true
    - kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/.*"}]'
  default-backend:
    - kubectl patch ingress shop -p '{"spec":{"defaultBackend":{"service":{"name":"web","port":{"number":80}}}}}'
hints:
  - en: Request a failing page yourself. Who answers, and with which error?
    zh: 自己请求一次出错的页面。是谁在响应？报的是什么错？
    look: curl -m 5 shop.example.com:30080/cart
  - en: A `404` from the Ingress controller means that no rule matched. Which paths does the rule match?
    zh: Ingress 控制器返回 `404`，说明没有规则匹配。这条规则能匹配哪些路径？
    look: kubectl get ingress shop -o yaml
  - en: With the `pathType` `Exact`, the rule matches only `/`. Change it to `Prefix`.
    zh: >-
      `pathType` 为 `Exact` 时，规则只匹配 `/`。请改成 `Prefix`。
explanation:
  en: |-
    A colleague changed the **path type** of the Ingress to `Exact`, and tested only the home page. No rule matched the other paths.
    The `404` came from nginx, not from `web`. `kubectl describe` does not show the path type, but `-o yaml` does.
  zh: |-
    同事把 Ingress 的**路径类型**改成了 `Exact`，而且只测试了首页。其他路径都没有规则可以匹配。
    `404` 来自 nginx，而不是 `web`。`kubectl describe` 不显示路径类型，要用 `-o yaml` 才能看到。
