title:
  en: The Ingress named a port that its Service did not have
  zh: Ingress 引用了 Service 没有的端口名
lesson: ingress
challenge: site-answers-503
break:
  - kubectl patch service web -p '{"spec":{"ports":[{"port":80,"name":"http-web"}]}}'
fixed: >-
  ing["shop"].spec.rules.all(r, r.http.paths.map(p, p.backend.service).all(b, b.name != "web"
  || svc["web"].spec.ports.exists(p, b.port.name == "" ? p.port == b.port.number : p.name == b.port.name)))
repair:
  - kubectl patch service web -p '{"spec":{"ports":[{"port":80,"name":"http"}]}}'
repairs:
  by-number:
    - kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port","value":{"number":80}}]'
hints:
  - en: Request a failing page yourself. Who answers, and with which error?
    zh: 自己请求一次出错的页面。是谁在响应？报的是什么错？
    look: curl -m 5 shop.example.com:30080__path__
  - en: A `503` from the Ingress controller means that a rule matched, but led to no Pod. Follow the rule to its backend.
    zh: Ingress 控制器返回 `503`，说明规则匹配了，却没有找到 Pod。请顺着规则查看后端。
    look: kubectl describe ingress shop
  - en: The Ingress asks for the port `http`, but the Service's port is named `http-web`. Change one of them.
    zh: Ingress 要的是端口 `http`，Service 的端口却叫 `http-web`。请修改其中一处。
    look: kubectl describe service web
explanation:
  en: |-
    The port of the Service `web` was renamed, and the **Ingress** still used the old name. The API server does not compare the two objects.
    nginx answered `503`, and `kubectl describe ingress` showed a backend without addresses, although the Service had endpoints.
  zh: |-
    Service `web` 的端口改了名，**Ingress** 却还在用旧名字。API 服务器不会比对这两个对象。
    nginx 返回 `503`。Service 明明有端点，`kubectl describe ingress` 显示的后端却没有地址。
