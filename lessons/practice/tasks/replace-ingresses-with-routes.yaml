minutes: 11
lesson: gateway-api
bullets: [A5.4]
version: 1.37
random: by-purpose
vary:
  ns: [weather, transit, parking]
  site: [maps, city, live]
  exact: [status, uptime, health]
  prefix: [v1, v2, public]
  port: [8080, 8000, 3000]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: pages, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: [-text=pages] }] } } }
  - kind: Deployment
    metadata: { name: api, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: traefik/whoami }] } } }
  - kind: Service
    metadata: { name: pages, namespace: __ns__ }
    spec: { selector: { app: pages }, ports: [{ name: web, port: __port__, targetPort: 5678 }] }
  - kind: Service
    metadata: { name: api, namespace: __ns__ }
    spec: { selector: { app: api }, ports: [{ name: web, port: 80 }] }
  - kind: Ingress
    metadata: { name: site, namespace: __ns__ }
    spec:
      ingressClassName: nginx
      rules:
        - host: __site__.example.com
          http:
            paths:
              - { path: /, pathType: Prefix, backend: { service: { name: pages, port: { name: web } } } }
              - { path: /__exact__, pathType: Exact, backend: { service: { name: api, port: { name: web } } } }
  - kind: Ingress
    metadata:
      name: api
      namespace: __ns__
      annotations: { nginx.ingress.kubernetes.io/use-regex: 'true', nginx.ingress.kubernetes.io/rewrite-target: /$2 }
    spec:
      ingressClassName: nginx
      rules:
        - host: api.example.com
          http:
            paths:
              - path: /__prefix__(/|$)(.*)
                pathType: ImplementationSpecific
                backend: { service: { name: api, port: { name: web } } }
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml
  - kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.1/standard-install.yaml
  - kubectl apply --server-side -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/crds.yaml
  - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/nodeport/deploy.yaml
  - kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller
until: 'custom["GatewayClass"].exists(c, c.status.conditions.exists(s, s.type == "Accepted" && s.status == "True"))'
title: { en: Move from Ingress to Gateway API, zh: 从 Ingress 迁移到 Gateway API }
text:
  en: |
    Replace the two Ingresses in the namespace `__ns__` with Gateway API, whose controller is installed. Do not change the Services.

    - In that namespace, create a Gateway named `edge` with an HTTP listener on port `80`.
    - Its HTTPRoutes must send the same hosts and paths to the same Services as the Ingresses do, and route nothing else.
    - The Ingress `api` removes the prefix `/__prefix__`: for `/__prefix__/stops`, its backend receives `/stops`. Keep this behaviour.
    - When the Gateway serves both hosts, delete the Ingresses.

    To test, send requests with the `Host` header to the ClusterIP of the Service that the controller creates for the Gateway.
  zh: |
    请用 Gateway API 取代命名空间 `__ns__` 中的两个 Ingress，相应的控制器已经安装。不要修改 Service。

    - 在该命名空间中创建 Gateway `edge`，在端口 `80` 上设置 HTTP 监听器。
    - 它的 HTTPRoute 必须与这两个 Ingress 一样，把相同的主机和路径转发到相同的 Service，且不转发其他任何请求。
    - Ingress `api` 会去掉前缀 `/__prefix__`：请求 `/__prefix__/stops` 时，后端收到的是 `/stops`。请保留这一行为。
    - Gateway 能为两个主机提供服务之后，删除这两个 Ingress。

    控制器会为 Gateway 创建一个 Service，测试时可以向它的 ClusterIP 发送带 `Host` 请求头的请求。
docs:
  - url: https://gateway-api.sigs.k8s.io/guides/getting-started/migrating-from-ingress/
    en: Migrating from Ingress
    zh: 从 Ingress 迁移（英文）
  - url: https://gateway-api.sigs.k8s.io/guides/user-guides/http-redirect-rewrite/
    en: HTTP redirects and rewrites
    zh: HTTP 重定向与重写（英文）
wait: 30s
goals:
  - id: gateway
    points: 1
    assert:
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: { name: edge, namespace: __ns__ }
      spec: { listeners: [{ port: 80, protocol: HTTP }] }
      status: { conditions: [{ type: Programmed, status: 'True' }] }
    en: The Gateway `edge` has an HTTP listener on port `80`, and is `Programmed`
    zh: Gateway `edge` 在端口 `80` 上有 HTTP 监听器，且状态为 `Programmed`
  - id: site-answers
    points: 1
    request: { to: svc/edge-nginx, namespace: __ns__, port: 80, host: __site__.example.com, path: /about, body: pages }
    en: '`pages` answers `__site__.example.com/about` through the Gateway'
    zh: '`pages` 通过 Gateway 响应 `__site__.example.com/about`'
  - id: api-answers
    points: 0
    request: { to: svc/edge-nginx, namespace: __ns__, port: 80, host: api.example.com, path: /__prefix__/stops, body: 'Hostname: api-' }
    en: '`api` answers `api.example.com/__prefix__/stops` through the Gateway'
    zh: '`api` 通过 Gateway 响应 `api.example.com/__prefix__/stops`'
  - id: same-routes
    points: 2
    needs: [gateway]
    cel: >-
      missingRoutes("gateway/edge in __ns__",
      ["__site__.example.com/*=pages:__port__", "__site__.example.com/__exact__=api:80", "api.example.com/__prefix__*=api:80"]) == []
      && changes(start.allServices.filter(s, s.metadata.namespace == "__ns__"), ["metadata"]) == []
    en: Each host and path of the Ingresses goes to the same, unchanged Service
    zh: Ingress 中的每个主机和路径都转发到原来的 Service，且 Service 没有改动
  - id: nothing-else
    points: 1
    needs: [site-answers, api-answers]
    cel: 'extraRoutes("gateway/edge in __ns__", ["__site__.example.com/*", "api.example.com/__prefix__*"]) == []'
    en: The Gateway routes no other host, and on `api.example.com` only `/__prefix__` and the paths below it
    zh: Gateway 不转发其他主机的请求，在 `api.example.com` 上只转发 `/__prefix__` 及其下级路径
  - id: rewrite
    points: 2
    run: |
      ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath='{.spec.clusterIP}') || exit
      for path in /__prefix__/stops /__prefix__/lines/7; do
        echo $path: $(ssh control-plane "curl -sS -m 2 -H 'Host: api.example.com' $ip$path" | grep -oE '^GET [^ ]*|<title>[^<]*')
      done
    values:
      '/__prefix__/stops': 'GET /stops'
      '/__prefix__/lines/7': 'GET /lines/7'
    en: For `/__prefix__/stops` and `/__prefix__/lines/7`, the backend receives `/stops` and `/lines/7`
    zh: 请求 `/__prefix__/stops` 和 `/__prefix__/lines/7` 时，后端收到的是 `/stops` 和 `/lines/7`
  - id: ingresses-deleted
    points: 1
    needs: [site-answers, api-answers]
    cel: '!allIngresses.exists(i, i.metadata.namespace == "__ns__" && i.metadata.name in ["site", "api"])'
    en: The Ingresses `site` and `api` are deleted
    zh: Ingress `site` 和 `api` 已删除
explanation:
  en: |
    Read the Ingresses with `-o yaml`, because `kubectl describe` does not show the type of a path. `Prefix` becomes `PathPrefix`, and `Exact` stays `Exact`. An Ingress may name a Service's port, but `backendRefs` needs its number.

    The `hostnames` of an HTTPRoute apply to all of its rules, so hosts with different rules need a route each.

    The annotations of ingress-nginx have no effect on a route. To remove a prefix, match it as a `PathPrefix`, and add a `URLRewrite` filter whose `path` has `type: ReplacePrefixMatch` and `replacePrefixMatch: /`. No regular expression is needed.

    The Gateway has an address of its own, so you can test it while the Ingresses still serve. In production, move the DNS records before you delete them.
    See [Migrating from Ingress](https://gateway-api.sigs.k8s.io/guides/getting-started/migrating-from-ingress/).
  zh: |
    请用 `-o yaml` 查看 Ingress，因为 `kubectl describe` 不显示路径类型。`Prefix` 对应 `PathPrefix`，`Exact` 仍是 `Exact`。Ingress 可以按名称引用 Service 的端口，而 `backendRefs` 必须写端口号。

    HTTPRoute 的 `hostnames` 对它的所有规则都生效，所以规则不同的主机要各用一个路由。

    ingress-nginx 的注解对路由不起作用。要去掉前缀，先用 `PathPrefix` 匹配它，再添加 `URLRewrite` 过滤器，在其 `path` 中写上 `type: ReplacePrefixMatch` 和 `replacePrefixMatch: /`，不需要正则表达式。

    Gateway 有自己的地址，因此可以在 Ingress 继续提供服务的同时测试它。在生产环境中，要先切换 DNS 记录，再删除 Ingress。参见 [Migrating from Ingress](https://gateway-api.sigs.k8s.io/guides/getting-started/migrating-from-ingress/)。
solutions:
  a-route-for-each-host:
    - k -n __ns__ get ingresses -o yaml; k -n __ns__ get gatewayclasses,services
    - &gateway |
      k -n __ns__ apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: edge
      spec:
        gatewayClassName: nginx
        listeners:
        - {name: http, port: 80, protocol: HTTP}
      EOF
    - &routes |
      k -n __ns__ apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: site
      spec:
        parentRefs:
        - name: edge
        hostnames: [__site__.example.com]
        rules:
        - matches:
          - path: {type: Exact, value: /__exact__}
          backendRefs:
          - {name: api, port: 80}
        - backendRefs:
          - {name: pages, port: __port__}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: api
      spec:
        parentRefs:
        - name: edge
        hostnames: [api.example.com]
        rules:
        - matches:
          - path: {type: PathPrefix, value: /__prefix__}
          filters:
          - type: URLRewrite
            urlRewrite:
              path: {type: ReplacePrefixMatch, replacePrefixMatch: /}
          backendRefs:
          - {name: api, port: 80}
      EOF
    - { wait: 20s }
    - >-
      curl -H 'Host: api.example.com' $(k -n __ns__ get service edge-nginx -o jsonpath='{.spec.clusterIP}')/__prefix__/stops
    - k -n __ns__ delete ingress site api
  a-listener-for-each-host:
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec:
        gatewayClassName: nginx
        listeners:
        - {name: site, port: 80, protocol: HTTP, hostname: __site__.example.com}
        - {name: api, port: 80, protocol: HTTP, hostname: api.example.com}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: __site__}
      spec:
        parentRefs: [{name: edge, sectionName: site}]
        rules:
        - {matches: [{path: {value: /}}], backendRefs: [{name: pages, port: __port__}]}
        - {matches: [{path: {type: Exact, value: /__exact__}}], backendRefs: [{name: api, port: 80}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: api-__prefix__}
      spec:
        parentRefs: [{name: edge, sectionName: api}]
        rules:
        - matches: [{path: {value: /__prefix__/}}]
          filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]
          backendRefs: [{name: api, port: 80}]
      EOF
    - { wait: 20s }
    - k -n __ns__ delete ingresses --all
wrong:
  one-route-without-a-rewrite:
    points: 3
    run:
      - *gateway
      - |
        k -n __ns__ apply -f - <<EOF
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: all}
        spec:
          parentRefs: [{name: edge}]
          hostnames: [__site__.example.com, api.example.com]
          rules:
          - backendRefs: [{name: pages, port: __port__}]
          - matches: [{path: {type: Exact, value: /__exact__}}, {path: {value: /__prefix__}}]
            backendRefs: [{name: api, port: 80}]
        EOF
      - k -n __ns__ delete ingress site api
  prefix-for-exact-and-ingresses-kept:
    points: 5
    run:
      - *gateway
      - *routes
      - k -n __ns__ patch httproute site --type=json -p '[{"op":"replace","path":"/spec/rules/0/matches/0/path/type","value":"PathPrefix"}]'
undo:
  - k -n __ns__ delete gateway edge
