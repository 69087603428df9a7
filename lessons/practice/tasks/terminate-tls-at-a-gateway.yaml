minutes: 11
lesson: gateway-api
bullets: [A5.4]
version: 1.37
random: by-purpose
vary:
  ns: [clinic, school, hotel]
  app: [booking, portal, reception]
  store: [certificates, pki, security]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: Namespace, metadata: { name: __store__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: [-text=__app__] }] } } }
run:
  - kubectl -n __ns__ expose deployment __app__ --port=80 --target-port=5678
  - kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.1/standard-install.yaml
  - kubectl apply --server-side -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/crds.yaml
  - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/nodeport/deploy.yaml
  - >-
    for site in payroll __app__; do openssl req -x509 -newkey rsa:2048 -nodes -keyout site.key -out site.crt
    -subj /CN=$site.example.com -addext subjectAltName=DNS:$site.example.com &&
    kubectl -n __store__ create secret tls $site-tls --cert=site.crt --key=site.key; done
  - scp site.crt control-plane:/opt/site.crt && rm site.crt site.key
  - >-
    echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"Gateway","metadata":{"name":"edge"},
    "spec":{"gatewayClassName":"nginx","listeners":[{"name":"http","port":80,"protocol":"HTTP"}]}}' | kubectl -n __ns__ apply -f -
  - >-
    echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"__app__"},"spec":{"parentRefs":[{"name":"edge"}],
    "hostnames":["__app__.example.com"],"rules":[{"backendRefs":[{"name":"__app__","port":80}]}]}}' | kubectl -n __ns__ apply -f -
until: 'isReady(allDeployments.byName("__ns__", "edge-nginx"))'
title: { en: Terminate TLS at a Gateway, zh: 在 Gateway 上终止 TLS }
text:
  en: |
    The Gateway `edge` in the namespace `__ns__` serves `__app__.example.com` over HTTP. Move the site to HTTPS.

    - The Gateway must serve the whole site on port `443`, with the Secret `__app__-tls` in the namespace `__store__`. Refer to that Secret, not to a copy, and do not change it.
    - `__store__` must allow references only to that Secret, and only from Gateways in `__ns__`.
    - On port `80`, every request for the site must get a `301` redirect to the same host and path over HTTPS.

    To test, use `curl --cacert /opt/site.crt --resolve __app__.example.com:443:IP`, with the ClusterIP of the Service `edge-nginx`.
  zh: |
    命名空间 `__ns__` 中的 Gateway `edge` 通过 HTTP 提供网站 `__app__.example.com`。请把该网站改为 HTTPS。

    - Gateway 必须在端口 `443` 上提供整个网站，并使用命名空间 `__store__` 中的 Secret `__app__-tls`。请直接引用这个 Secret，不要使用副本，也不要修改它。
    - `__store__` 只能允许引用这一个 Secret，且引用方只能是 `__ns__` 中的 Gateway。
    - 在端口 `80` 上，对该网站的所有请求都必须以 `301` 重定向到 HTTPS，主机和路径不变。

    测试时可以使用 `curl --cacert /opt/site.crt --resolve __app__.example.com:443:IP`，地址填 Service `edge-nginx` 的 ClusterIP。
docs:
  - url: https://gateway-api.sigs.k8s.io/guides/user-guides/tls/
    en: TLS configuration
    zh: TLS 配置（英文）
  - url: https://gateway-api.sigs.k8s.io/guides/user-guides/http-redirect-rewrite/
    en: HTTP redirects and rewrites
    zh: HTTP 重定向与重写（英文）
wait: 30s
goals:
  - id: listener
    points: 1
    cel: >-
      custom["Gateway"].byName("__ns__", "edge").spec.listeners.exists(l, l.port == 443 && l.protocol == "HTTPS"
      && l.tls.certificateRefs.exists(c, c.name == "__app__-tls" && c.namespace == "__store__"))
      && changes(start.allSecrets.byName("__store__", "__app__-tls"), ["metadata"]) == []
    en: The Gateway `edge` has an HTTPS listener on port `443`, with the unchanged Secret `__app__-tls` in `__store__`
    zh: Gateway `edge` 在端口 `443` 上有 HTTPS 监听器，引用了 `__store__` 中未经修改的 Secret `__app__-tls`
  - id: grant
    points: 2
    cel: >-
      custom["ReferenceGrant"].exists(g, g.metadata.namespace == "__store__"
      && g.spec.from.exists(f, f.group == "gateway.networking.k8s.io") && g.spec.to.exists(t, t.group in ["", "core"]))
      && custom["ReferenceGrant"].filter(g, g.metadata.namespace == "__store__").all(g,
      g.spec.from.all(f, f.kind == "Gateway" && f.namespace == "__ns__")
      && g.spec.to.all(t, t.kind == "Secret" && has(t.name) && t.name == "__app__-tls"))
    en: The ReferenceGrants in `__store__` let Gateways in `__ns__` use the Secret `__app__-tls`, and allow nothing else
    zh: '`__store__` 中的 ReferenceGrant 允许 `__ns__` 中的 Gateway 使用 Secret `__app__-tls`，且不允许其他任何引用'
  - id: https
    points: 3
    needs: [listener]
    run: >-
      ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath='{.spec.clusterIP}') &&
      for path in / /rooms/7; do kubectl -n __store__ get secret __app__-tls -o jsonpath='{.data.tls\.crt}' | base64 -d |
      ssh control-plane "cat > /run/site.crt; curl -sS -m 3 --cacert /run/site.crt --resolve __app__.example.com:443:$ip https://__app__.example.com$path"; done
    prints: '^__app__\s+__app__$'
    en: The site answers `/` and `/rooms/7` over HTTPS, with that certificate
    zh: 网站使用该证书，通过 HTTPS 响应 `/` 和 `/rooms/7`
  - id: redirect
    points: 2
    run: |
      ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath='{.spec.clusterIP}') || exit
      send() { echo $1 $2: $(ssh control-plane "curl -sS -m 3 -o /dev/null -w '%{http_code} %{redirect_url}' -H 'Host: __app__.example.com' -X $1 $ip$2"); }
      send GET /; send POST /rooms/7
    values:
      GET /: '301 https://__app__\.example\.com(|:443)/'
      POST /rooms/7: '301 https://__app__\.example\.com(|:443)/rooms/7'
    en: HTTP requests get a `301` redirect to the same host and path over HTTPS
    zh: HTTP 请求以 `301` 重定向到 HTTPS，主机和路径不变
explanation:
  en: |
    A certificate belongs to a listener, not to a route: add a listener with `protocol: HTTPS` and `tls.certificateRefs`. The Gateway decrypts the requests, so the backend keeps its HTTP port.

    A Secret in another namespace needs a ReferenceGrant in the Secret's namespace. Until then, `kubectl describe gateway` shows `RefNotPermitted`. Without a `name` under `to`, the grant would also cover `payroll-tls`.

    A redirect is a rule with a `RequestRedirect` filter and no backend. Set `scheme` and `statusCode`, whose default is 302. Give both routes a `sectionName`, because a route without one attaches to every listener that allows it. When two routes match equally well, the older one wins, so the site would still answer over HTTP.
    See [TLS configuration](https://gateway-api.sigs.k8s.io/guides/user-guides/tls/).
  zh: |
    证书配置在监听器上，而不是路由上：添加一个带有 `protocol: HTTPS` 和 `tls.certificateRefs` 的监听器即可。请求由 Gateway 解密，所以后端仍使用原来的 HTTP 端口。

    引用其他命名空间的 Secret，需要在 Secret 所在的命名空间中创建 ReferenceGrant；在此之前，`kubectl describe gateway` 会显示 `RefNotPermitted`。如果 `to` 下不写 `name`，授权范围还会包括 `payroll-tls`。

    重定向是一条带有 `RequestRedirect` 过滤器、没有后端的规则，需要设置 `scheme` 和 `statusCode`（默认为 302）。两个路由都要写 `sectionName`，否则路由会挂接到所有允许它的监听器。两个路由的匹配程度相同时，先创建的优先，网站就仍会通过 HTTP 响应。参见 [TLS configuration](https://gateway-api.sigs.k8s.io/guides/user-guides/tls/)。
solutions:
  new-route-redirects:
    - k -n __ns__ get gateway,httproute,service
    - &listener |
      k -n __ns__ patch gateway edge --type=merge -p '
      spec:
        listeners:
        - name: http
          port: 80
          protocol: HTTP
        - name: https
          port: 443
          protocol: HTTPS
          tls:
            certificateRefs:
            - name: __app__-tls
              namespace: __store__'
    - &grant |
      k -n __store__ apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata:
        name: edge
      spec:
        from:
        - group: gateway.networking.k8s.io
          kind: Gateway
          namespace: __ns__
        to:
        - group: ""
          kind: Secret
          name: __app__-tls
      EOF
    - &https-only >-
      k -n __ns__ patch httproute __app__ --type=merge -p '{"spec":{"parentRefs":[{"name":"edge","sectionName":"https"}]}}'
    - &redirect |
      k -n __ns__ apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: to-https
      spec:
        parentRefs:
        - name: edge
          sectionName: http
        hostnames: [__app__.example.com]
        rules:
        - filters:
          - type: RequestRedirect
            requestRedirect:
              scheme: https
              statusCode: 301
      EOF
  create-everything-again:
    - k -n __ns__ delete gateway/edge httproute/__app__
    - |
      k apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: ReferenceGrant
      metadata: {name: certificate, namespace: __store__}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: __ns__}]
        to: [{group: "", kind: Secret, name: __app__-tls}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: __ns__}
      spec:
        gatewayClassName: nginx
        listeners:
        - name: secure
          port: 443
          protocol: HTTPS
          hostname: __app__.example.com
          tls: {mode: Terminate, certificateRefs: [{kind: Secret, name: __app__-tls, namespace: __store__}]}
        - {name: plain, port: 80, protocol: HTTP}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: secure, namespace: __ns__}
      spec:
        parentRefs: [{name: edge, sectionName: secure}]
        rules: [{backendRefs: [{name: __app__, port: 80}]}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: plain, namespace: __ns__}
      spec:
        parentRefs: [{name: edge, sectionName: plain}]
        rules: [{filters: [{type: RequestRedirect, requestRedirect: {scheme: https, port: 443, statusCode: 301}}]}]
      EOF
wrong:
  no-grant:
    points: 3
    run: [*listener, *https-only, *redirect]
  every-secret-and-both-listeners:
    points: 4
    run:
      - *listener
      - *grant
      - k -n __store__ patch referencegrant edge --type=json -p '[{"op":"remove","path":"/spec/to/0/name"}]'
      - *redirect
undo:
  - k -n __store__ delete referencegrant edge
  - k -n __ns__ delete httproute to-https
  - k -n __ns__ patch gateway edge --type=json -p '[{"op":"remove","path":"/spec/listeners/1"}]'
