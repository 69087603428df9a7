minutes: 7
lesson: gateway-api
bullets: [A5.4]
version: 1.37
random: by-purpose
vary:
  ns: [travel, rental, ferry]
  app: [trips, offers, seats]
  header: [{ name: X-Track, value: preview }, { name: X-Team, value: qa }, { name: X-Channel, value: beta }]
  path: [pay, checkout, refunds]
  share: [{ stable: '85', canary: '15' }, { stable: '80', canary: '20' }, { stable: '75', canary: '25' }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: stable, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: [-text=stable] }] } } }
  - kind: Deployment
    metadata: { name: canary, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: [-text=canary] }] } } }
run:
  - kubectl -n __ns__ expose deployment stable --port=80 --target-port=5678
  - kubectl -n __ns__ expose deployment canary --port=80 --target-port=5678
  - kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.1/standard-install.yaml
  - kubectl apply --server-side -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/crds.yaml
  - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/nodeport/deploy.yaml
  - >-
    echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"Gateway","metadata":{"name":"edge"},
    "spec":{"gatewayClassName":"nginx","listeners":[{"name":"http","port":80,"protocol":"HTTP"}]}}' | kubectl -n __ns__ apply -f -
  - >-
    echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"__app__"},"spec":{"parentRefs":[{"name":"edge"}],
    "hostnames":["__app__.example.com"],"rules":[{"backendRefs":[{"name":"stable","port":80},{"name":"canary","port":80}]}]}}' | kubectl -n __ns__ apply -f -
until: 'isReady(allDeployments.byName("__ns__", "edge-nginx"))'
title: { en: 'Split traffic by path, header and weight', zh: 按路径、请求头和权重拆分流量 }
text:
  en: |
    The HTTPRoute `__app__` in the namespace `__ns__` divides the requests for `__app__.example.com` equally between the Services `stable` and `canary`. Change its rules as follows, and leave those Services as they are.

    - `/__path__` and every path below it always go to `stable`, whatever headers the request has.
    - On all other paths, requests with the header `__header.name__: __header.value__` always go to `canary`.
    - Of the remaining requests, `canary` gets __share.canary__%, and `stable` the rest.

    To test, send requests with the `Host` header to the ClusterIP of the Service `edge-nginx`.
  zh: |
    命名空间 `__ns__` 中的 HTTPRoute `__app__` 把对 `__app__.example.com` 的请求平均分给 Service `stable` 和 `canary`。请按以下要求修改它的规则，不要改动这两个 Service。

    - `/__path__` 及其下的所有路径始终转发到 `stable`，无论请求带有什么请求头。
    - 在其他所有路径上，带有请求头 `__header.name__: __header.value__` 的请求始终转发到 `canary`。
    - 剩下的请求中，__share.canary__% 发给 `canary`，其余发给 `stable`。

    测试时可以向 Service `edge-nginx` 的 ClusterIP 发送带 `Host` 请求头的请求。
docs:
  - url: https://gateway-api.sigs.k8s.io/guides/user-guides/http-routing/
    en: HTTP routing
    zh: HTTP 路由（英文）
  - url: https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/
    en: HTTP traffic splitting
    zh: HTTP 流量拆分（英文）
wait: 20s
goals:
  - id: services-kept
    points: 0
    about: side-effects
    cel: 'changes(start.allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name in ["stable", "canary"]), ["metadata"]) == []'
    en: The Services `stable` and `canary` are unchanged
    zh: Service `stable` 和 `canary` 没有改动
  - id: both-answer
    points: 0
    run: >-
      ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath='{.spec.clusterIP}') &&
      ssh control-plane "curl -sS -m 2 -H 'Host: __app__.example.com' -H '__header.name__: no-__header.value__' 'http://$ip/__path__-help?n=[1-80]'" | sort -u
    prints: '^canary\s+stable$'
    en: Both versions answer requests for `/__path__-help` that have another value in `__header.name__`
    zh: '`__header.name__` 为其他值时，对 `/__path__-help` 的请求由两个版本共同响应'
  - id: fixed-path
    points: 2
    needs: [services-kept]
    cel: 'missingRoutes("gateway/edge in __ns__", ["__app__.example.com/__path__*=stable:80"]) == []'
    en: '`/__path__` and the paths below it go only to `stable`, with any headers'
    zh: 无论带有什么请求头，`/__path__` 及其下级路径都只转发到 `stable`
  - id: testers
    points: 2
    needs: [services-kept, both-answer]
    run: >-
      ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath='{.spec.clusterIP}') &&
      for request in "'http://$ip/?n=[1-20]'" "-X POST 'http://$ip/items/[1-20]'"; do
      ssh control-plane "curl -sS -m 2 -H 'Host: __app__.example.com' -H '__header.name__: __header.value__' $request"; done | sort -u
    prints: '^canary$'
    en: 'On other paths, only `canary` answers requests with `__header.name__: __header.value__`'
    zh: '在其他路径上，带有 `__header.name__: __header.value__` 的请求只由 `canary` 响应'
  - id: share
    points: 2
    needs: [services-kept, both-answer]
    # Of several rules that match every request, only the first is used.
    cel: >-
      [custom["HTTPRoute"].byName("__ns__", "__app__").spec.rules.filter(r, size(r.matches) == 0 || r.matches.exists(m,
      m.path.type == "PathPrefix" && m.path.value == "/" && (!has(m.headers) || size(m.headers) == 0) && !has(m.method)))[0]]
      .all(r, size(r.backendRefs.filter(b, b.weight > 0)) == 2 && r.backendRefs.exists(a, a.name == "stable" && a.weight > 0
      && r.backendRefs.exists(b, b.name == "canary" && a.weight * __share.canary__ == b.weight * __share.stable__)))
    en: The rule for the remaining requests weights `stable` and `canary` as __share.stable__ to __share.canary__
    zh: 处理剩余请求的规则把 `stable` 和 `canary` 的权重设为 __share.stable__ 比 __share.canary__
explanation:
  en: |
    The route needs three rules, and each request is handled by one of them. An exact path wins first, then the longest prefix, then a match of the method, then the most headers. So `/__path__` wins over the testers' rule, whose prefix is `/`. The order of the rules only decides between equal matches.

    A header is matched under `matches`, with `headers`, a `name` and a `value`. All conditions of one entry must hold, but separate entries are alternatives. If `path` and `headers` each start with a dash, the path alone is enough, and the rule matches everyone.

    Weights are proportions, not percentages: a backend without a `weight` has 1, not the rest of 100.
    See [HTTP traffic splitting](https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/).
  zh: |
    这个路由需要三条规则，每个请求只由其中一条处理。优先级依次是：精确路径、最长的前缀、匹配请求方法、匹配的请求头最多。测试人员那条规则的前缀是 `/`，所以 `/__path__` 优先于它。只有匹配程度相同时，规则的先后顺序才起作用。

    匹配请求头时，在 `matches` 下写 `headers`，并给出 `name` 和 `value`。同一个条目中的条件必须全部满足，不同条目之间则满足一个即可。如果 `path` 和 `headers` 各以一个短横线开头，那么只要路径匹配就够了，这条规则会匹配所有人。

    权重是比例，不是百分比：没有写 `weight` 的后端权重为 1，而不是 100 中剩下的部分。参见 [HTTP traffic splitting](https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/)。
solutions:
  three-rules:
    - k -n __ns__ get httproute __app__ -o yaml
    - |
      k -n __ns__ patch httproute __app__ --type=merge -p '
      spec:
        rules:
        - matches:
          - path: {type: PathPrefix, value: /__path__}
          backendRefs:
          - {name: stable, port: 80}
        - matches:
          - headers:
            - {name: __header.name__, value: __header.value__}
          backendRefs:
          - {name: canary, port: 80}
        - backendRefs:
          - {name: stable, port: 80, weight: __share.stable__}
          - {name: canary, port: 80, weight: __share.canary__}'
  another-order:
    - k -n __ns__ delete httproute __app__
    - |
      k -n __ns__ create -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: __app__}
      spec:
        parentRefs: [{name: edge, sectionName: http}]
        hostnames: [__app__.example.com]
        rules:
        - backendRefs: [{name: canary, port: 80, weight: __share.canary__0}, {name: stable, port: 80, weight: __share.stable__0}]
        - matches: [{path: {value: /}, headers: [{type: Exact, name: __header.name__, value: __header.value__}]}]
          backendRefs: [{name: stable, port: 80, weight: 0}, {name: canary, port: 80}]
        - matches: [{path: {value: /__path__/}}]
          backendRefs: [{name: stable, port: 80}, {name: canary, port: 80, weight: 0}]
      EOF
wrong:
  path-or-header:
    points: 2
    run:
      - |
        k -n __ns__ patch httproute __app__ --type=merge -p '
        spec:
          rules:
          - matches: [{path: {value: /__path__}}]
            backendRefs: [{name: stable, port: 80}]
          - matches: [{path: {value: /}}, {headers: [{name: __header.name__, value: __header.value__}]}]
            backendRefs: [{name: canary, port: 80}]
          - backendRefs: [{name: stable, port: 80, weight: __share.stable__}, {name: canary, port: 80, weight: __share.canary__}]'
  exact-path-and-old-rule-first:
    points: 2
    run:
      - |
        k -n __ns__ patch httproute __app__ --type=merge -p '
        spec:
          rules:
          - backendRefs: [{name: stable, port: 80}, {name: canary, port: 80}]
          - matches: [{path: {type: Exact, value: /__path__}}]
            backendRefs: [{name: stable, port: 80}]
          - matches: [{headers: [{name: __header.name__, value: __header.value__}]}]
            backendRefs: [{name: canary, port: 80}]
          - backendRefs: [{name: stable, port: 80, weight: __share.stable__}, {name: canary, port: 80, weight: __share.canary__}]'
  another-selector:
    points: 0
    run:
      - k -n __ns__ set selector service stable app=canary
undo:
  - >-
    k -n __ns__ patch httproute __app__ --type=merge -p '{"spec":{"rules":[{"backendRefs":[{"name":"stable","port":80},{"name":"canary","port":80}]}]}}'
