minutes: 2
lesson: gateway-api
bullets: [A5.4]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  gateway: [edge, public]
  port: [8000, 8080, 9000]
apply:
  - kind: Service
    metadata: {name: __app__}
    spec:
      selector: {app: __app__}
      ports: [{port: __port__, targetPort: 80}]
run:
  - kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.1/standard-install.yaml
  - kubectl wait --for=condition=Established crd/gateways.gateway.networking.k8s.io
  - echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"GatewayClass","metadata":{"name":"nginx"},"spec":{"controllerName":"gateway.nginx.org/nginx-gateway-controller"}}' | kubectl create -f -
  - echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"Gateway","metadata":{"name":"__gateway__"},"spec":{"gatewayClassName":"nginx","listeners":[{"name":"http","port":80,"protocol":"HTTP"}]}}' | kubectl create -f -
title:
  en: Create an HTTPRoute
  zh: 创建 HTTPRoute
text:
  en: Create an HTTPRoute `__app__` for the Gateway `__gateway__` that sends all paths of `__app__.example.com` to port `__port__` of the Service `__app__`. It must route no other host. The controller will be installed later.
  zh: 为 Gateway `__gateway__` 创建名为 `__app__` 的 HTTPRoute，把 `__app__.example.com` 的所有路径转发到 Service `__app__` 的 `__port__` 端口。不要转发其他主机名的请求。控制器稍后才会安装。
wait: 15s
goals:
  - id: parent
    points: 1
    cel: >-
      custom["HTTPRoute"].byName("default", "__app__").spec.parentRefs.exists(p,
      p.kind == "Gateway" && p.name == "__gateway__" && (!has(p.namespace) || p.namespace == "default"))
    en: The HTTPRoute `__app__` names the Gateway `__gateway__` as its parent
    zh: HTTPRoute `__app__` 的父资源是 Gateway `__gateway__`
  - id: rule
    points: 1
    cel: >-
      missingRoutes("httproute/__app__ in default", ["__app__.example.com/*=__app__:__port__"]) == [] &&
      extraRoutes("httproute/__app__ in default", ["__app__.example.com/*=__app__:__port__"]) == []
    en: It routes only the host `__app__.example.com`, and sends all its paths to `__app__:__port__`
    zh: 它只转发主机名 `__app__.example.com`，并把其所有路径发往 `__app__:__port__`
explanation:
  en: '`parentRefs` names the Gateway, `hostnames` the hosts, and `backendRefs` the Service with its port. A rule without `matches` applies to all paths. `kubectl explain httproute.spec` lists the fields.'
  zh: '`parentRefs` 指定 Gateway，`hostnames` 指定主机名，`backendRefs` 指定 Service 及其端口。没有 `matches` 的规则匹配所有路径。`kubectl explain httproute.spec` 会列出这些字段。'
solutions:
  manifest:
    - |
      kubectl apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: __app__
      spec:
        parentRefs:
        - name: __gateway__
        hostnames: [__app__.example.com]
        rules:
        - backendRefs:
          - name: __app__
            port: __port__
      EOF
  with-prefix:
    - echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"__app__"},"spec":{"parentRefs":[{"name":"__gateway__","namespace":"default"}],"hostnames":["__app__.example.com"],"rules":[{"matches":[{"path":{"value":"/"}}],"backendRefs":[{"name":"__app__","port":__port__}]}]}}' | kubectl create -f -
wrong:
  every-host:
    points: 1
    run:
      - echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"__app__"},"spec":{"parentRefs":[{"name":"__gateway__"}],"rules":[{"backendRefs":[{"name":"__app__","port":__port__}]}]}}' | kubectl create -f -
undo:
  - kubectl delete httproute __app__
