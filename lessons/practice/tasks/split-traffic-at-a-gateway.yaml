minutes: 8
lesson: gateway-api
bullets: [A5.4]
version: 1.37
random: by-purpose
vary:
  ns: [retail, market, outlet]
  app: [cart, wishlist, basket]
  weight: [{ old: '80', new: '20' }, { old: '70', new: '30' }, { old: '75', new: '25' }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__-v1, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: ['-text=v1'] }] } } }
  - kind: Deployment
    metadata: { name: __app__-v2, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: ['-text=v2'] }] } } }
run:
  - kubectl -n __ns__ expose deployment __app__-v1 --port=80 --target-port=5678
  - kubectl -n __ns__ expose deployment __app__-v2 --port=8080 --target-port=5678
  - kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.1/standard-install.yaml
  - kubectl apply --server-side -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/crds.yaml
  - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/nodeport/deploy.yaml
until: 'custom["GatewayClass"].exists(c, c.status.conditions.exists(s, s.type == "Accepted" && s.status == "True"))'
title: { en: Split traffic at a Gateway, zh: 在 Gateway 上拆分流量 }
text:
  en: |
    The namespace `__ns__` has the Services `__app__-v1` and `__app__-v2`. A Gateway API controller is installed.

    - In that namespace, create a Gateway named `edge` for this controller, with an HTTP listener on port `80`.
    - Attach an HTTPRoute named `__app__`, in the same namespace. It must serve only the host `__app__.example.com`, and only `/api` and the paths below it.
    - It must send __weight.old__% of these requests to `__app__-v1`, and __weight.new__% to `__app__-v2`. Both must answer through the Gateway.
  zh: |
    命名空间 `__ns__` 中有 Service `__app__-v1` 和 `__app__-v2`。集群已安装 Gateway API 控制器。

    - 在该命名空间中创建由此控制器管理的 Gateway `edge`，在端口 `80` 上设置 HTTP 监听器。
    - 在同一命名空间中创建 HTTPRoute `__app__` 并挂接到它。该路由只处理主机 `__app__.example.com`，且只处理 `/api` 及其下级路径。
    - 把这些请求的 __weight.old__% 发给 `__app__-v1`，__weight.new__% 发给 `__app__-v2`。两者都必须能通过 Gateway 响应。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/gateway/
    en: Gateway API
    zh: Gateway API
  - url: https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/
    en: HTTP traffic splitting
    zh: HTTP 流量拆分（英文）
wait: 30s
goals:
  - id: gateway
    points: 2
    assert:
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: { name: edge, namespace: __ns__ }
      spec: { listeners: [{ port: 80, protocol: HTTP }] }
      status: { conditions: [{ type: Programmed, status: 'True' }] }
    en: The Gateway `edge` has an HTTP listener on port `80`, and is `Programmed`
    zh: Gateway `edge` 在端口 `80` 上有 HTTP 监听器，且状态为 `Programmed`
  - id: weights
    points: 2
    cel: >-
      custom["HTTPRoute"].exists(r, r.metadata.namespace == "__ns__" && r.metadata.name == "__app__" && r.spec.rules.all(u,
      size(u.backendRefs) == 2 && u.backendRefs.exists(a, a.name == "__app__-v1" && a.weight > 0
      && u.backendRefs.exists(b, b.name == "__app__-v2" && a.weight * __weight.new__ == b.weight * __weight.old__))))
    en: The HTTPRoute `__app__` weights `__app__-v1` and `__app__-v2` as __weight.old__ to __weight.new__, within one rule
    zh: HTTPRoute `__app__` 在同一条规则中把 `__app__-v1` 和 `__app__-v2` 的权重设为 __weight.old__ 比 __weight.new__
  - id: both-answer
    points: 2
    needs: [gateway]
    run: >-
      ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath='{.spec.clusterIP}') &&
      ssh control-plane "curl -sS -m 2 -H 'Host: __app__.example.com' 'http://$ip/api/items?n=[1-50]'" | sort -u
    prints: '^v1\s+v2$'
    en: Requests for `__app__.example.com/api/items` are answered by both versions, without errors
    zh: 对 `__app__.example.com/api/items` 的请求由两个版本共同响应，且没有错误
  - id: nothing-else
    points: 2
    needs: [gateway]
    cel: >-
      missingRoutes("httproute/__app__ in __ns__", ["__app__.example.com/api*"]) == []
      && extraRoutes("httproute/__app__ in __ns__", ["__app__.example.com/api*"]) == []
      && custom["HTTPRoute"].byName("__ns__", "__app__").spec.parentRefs.exists(p, p.name == "edge")
      && custom["HTTPRoute"].byName("__ns__", "__app__").spec.rules.exists(r, r.matches.exists(m, !has(m.method)))
    en: The route is attached to `edge`, and matches only `/api` and the paths below it on `__app__.example.com`, with any method
    zh: 路由已挂接到 `edge`，且只匹配 `__app__.example.com` 上的 `/api` 及其下级路径，不限请求方法
explanation:
  en: |
    `kubectl get gatewayclass` shows the class that a Gateway must name.
    Weights are compared within one rule, so both Services belong in the same `backendRefs`; with two rules, the first gets all requests.
    A backend's `port` is the port of its Service, and the two Services here have different ports.
    The conditions in `kubectl describe httproute` show whether the route was accepted.
    See [HTTP traffic splitting](https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/).
  zh: |
    `kubectl get gatewayclass` 会显示 Gateway 应当引用的类。权重只在同一条规则内比较，所以两个 Service 要写在同一个 `backendRefs` 中；写成两条规则时，所有请求都会交给第一条。后端的 `port` 是 Service 的端口，而这里两个 Service 的端口不同。`kubectl describe httproute` 中的状况会说明路由是否被接受。参见 [HTTP traffic splitting](https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/)。
solutions:
  manifest:
    - k -n __ns__ get gatewayclasses,services
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: edge
      spec:
        gatewayClassName: nginx
        listeners:
        - name: http
          port: 80
          protocol: HTTP
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: __app__
      spec:
        parentRefs:
        - name: edge
        hostnames: [__app__.example.com]
        rules:
        - matches:
          - path:
              type: PathPrefix
              value: /api
          backendRefs:
          - name: __app__-v1
            port: 80
            weight: __weight.old__
          - name: __app__-v2
            port: 8080
            weight: __weight.new__
      EOF
  host-on-the-listener:
    - &gateway >-
      echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"Gateway","metadata":{"name":"edge"},
      "spec":{"gatewayClassName":"nginx","listeners":[{"name":"web","port":80,"protocol":"HTTP","hostname":"__app__.example.com"}]}}' | k -n __ns__ create -f -
    - >-
      echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"__app__"},"spec":{"parentRefs":[{"name":"edge","sectionName":"web"}],
      "rules":[{"matches":[{"path":{"value":"/api"}}],"backendRefs":[{"name":"__app__-v2","port":8080,"weight":__weight.new__0},{"name":"__app__-v1","port":80,"weight":__weight.old__0}]}]}}' | k -n __ns__ create -f -
wrong:
  same-port:
    points: 6
    run:
      - *gateway
      - >-
        echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"__app__"},"spec":{"parentRefs":[{"name":"edge"}],
        "rules":[{"matches":[{"path":{"value":"/api"}}],"backendRefs":[{"name":"__app__-v1","port":80,"weight":__weight.old__},{"name":"__app__-v2","port":80,"weight":__weight.new__}]}]}}' | k -n __ns__ create -f -
  two-rules:
    points: 2
    run:
      - *gateway
      - >-
        echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"__app__"},"spec":{"parentRefs":[{"name":"edge"}],
        "rules":[{"backendRefs":[{"name":"__app__-v1","port":80,"weight":__weight.old__}]},{"backendRefs":[{"name":"__app__-v2","port":8080,"weight":__weight.new__}]}]}}' | k -n __ns__ create -f -
undo:
  - k -n __ns__ delete httproute/__app__ gateway/edge
