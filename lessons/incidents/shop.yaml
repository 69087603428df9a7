# The healthy shop, and what all incidents have in common. See FORMAT.md.
version: 1.37
random: by-purpose
minutes: 10
objects:
  - kind: ConfigMap
    metadata: {name: settings}
    data:
      upstreams: /products=http://catalog,/cart=http://cart,/checkout=http://payments
      catalog-cache-mb: '48'
      cart-cache-mb: '40'
      payments-cache-mb: '36'
  - {kind: Secret, metadata: {name: web}, stringData: {token: blue-whale-42}}
  - {kind: Secret, metadata: {name: payments}, stringData: {token: blue-whale-42}}
  - kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      template:
        spec:
          containers:
            - name: web
              image: kubarium/shop:1.2
              ports: [{containerPort: 8080}]
              env:
                - {name: NAME, value: web}
                - {name: UPSTREAMS, valueFrom: {configMapKeyRef: {name: settings, key: upstreams}}}
                - {name: UPSTREAM_TOKEN, valueFrom: {secretKeyRef: {name: web, key: token}}}
              resources: &resources {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
              readinessProbe: &probe {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5}
              lifecycle: {preStop: {sleep: {seconds: 5}}}
  - kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: 8080}]}
  - kind: Deployment
    metadata: {name: catalog}
    spec:
      strategy: {type: Recreate}
      template:
        spec:
          nodeSelector: {pool: storage}
          containers:
            - name: catalog
              image: kubarium/shop:1.2
              ports: [{containerPort: 8080}]
              env:
                - {name: NAME, value: catalog}
                - {name: WORK_MS, value: '15'}
                - {name: DATA_DIR, value: /tmp}
                - {name: MEMORY_MB, valueFrom: {configMapKeyRef: {name: settings, key: catalog-cache-mb}}}
              resources: *resources
              readinessProbe: *probe
  - kind: Service
    metadata: {name: catalog}
    spec: {selector: {app: catalog}, ports: [{name: http, port: 80, targetPort: 8080}]}
  - kind: Deployment
    metadata: {name: cart}
    spec:
      strategy: {type: Recreate}
      template:
        spec:
          containers:
            - name: cart
              image: kubarium/shop:1.2
              ports: [{containerPort: 8080}]
              env:
                - {name: NAME, value: cart}
                - {name: WORK_MS, value: '15'}
                - {name: DATA_DIR, value: /tmp}
                - {name: MEMORY_MB, valueFrom: {configMapKeyRef: {name: settings, key: cart-cache-mb}}}
              resources: *resources
              readinessProbe: *probe
  - kind: Service
    metadata: {name: cart}
    spec: {selector: {app: cart}, ports: [{name: http, port: 80, targetPort: 8080}]}
  - kind: Deployment
    metadata: {name: payments}
    spec:
      strategy: {type: Recreate}
      template:
        spec:
          nodeSelector: {pool: secure}
          containers:
            - name: payments
              image: kubarium/shop:1.2
              ports: [{containerPort: 8080}]
              env:
                - {name: NAME, value: payments}
                - {name: WORK_MS, value: '15'}
                - {name: DATA_DIR, value: /tmp}
                - {name: MEMORY_MB, valueFrom: {configMapKeyRef: {name: settings, key: payments-cache-mb}}}
                - {name: TOKEN, valueFrom: {secretKeyRef: {name: payments, key: token}}}
              resources: *resources
              readinessProbe: *probe
  - kind: Service
    metadata: {name: payments}
    spec: {selector: {app: payments}, ports: [{name: http, port: 80, targetPort: 8080}]}
  - kind: Ingress
    metadata: {name: shop}
    spec:
      ingressClassName: nginx
      rules:
        - host: shop.example.com
          http:
            paths:
              - {path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}
setup:
  run:
    - kubectl label node worker-1 pool=storage
    - kubectl label node worker-2 pool=secure
    - kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/main/install.yaml
    - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml
    - >-
      kubectl patch service ingress-nginx-controller -n ingress-nginx -p '{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'
    - echo 192.168.56.10 shop.example.com | sudo tee -a /etc/hosts
    - kubectl rollout status deployment ingress-nginx-controller -n ingress-nginx
    - {wait: 2s}
    # The warnings of the first start would mislead the learner.
    - kubectl delete events --all --wait=false
    - kubectl annotate ingress shop team=shop
  until: '"team" in ing["shop"].metadata.annotations && allDeployments.all(d, isReady(d))'
# With an even number of paths, round robin would send each path to only one Pod of web.
visitors: {to: ingress/shop, rate: 5, host: shop.example.com, paths: [/, /products, /, /cart, /checkout]}
healthy: 20s
alert: 'visitors.recent.failed > 0'
wait: 3m
places:
  web: {path: /, peer: payments, replicas: '2'}
  catalog: {path: /products, node: worker-1, pool: storage, typo: catalogue, replicas: '1'}
  cart: {path: /cart, typo: carts, replicas: '1'}
  payments: {path: /checkout, node: worker-2, pool: secure, typo: payment, peer: web, replicas: '1'}
goals:
  - id: served
    cel: 'visitors.secondsWithoutFailure >= 20 && visitors.recent.versions.all(v, v.contains("kubarium/shop"))'
    en: The shop serves every visitor for 20 seconds
    zh: 商店连续 20 秒正常响应每位访客
  - id: uses-catalog
    request: {to: ingress/shop, host: shop.example.com, path: /products, body: uses catalog}
    en: Then `/products` answers `uses catalog`
    zh: 且 `/products` 的响应包含 `uses catalog`
  - id: uses-cart
    request: {to: ingress/shop, host: shop.example.com, path: /cart, body: uses cart}
    en: Then `/cart` answers `uses cart`
    zh: 且 `/cart` 的响应包含 `uses cart`
  - id: uses-payments
    request: {to: ingress/shop, host: shop.example.com, path: /checkout, body: uses payments}
    en: Then `/checkout` answers `uses payments`
    zh: 且 `/checkout` 的响应包含 `uses payments`
causeGoal:
  en: The cause is fixed
  zh: 故障原因已消除
safeguardGoal:
  en: The shop keeps its safeguards
  zh: 商店原有的防护措施都还在
# Each is a list: the original object, or its possible replacements once it has been deleted.
expressions:
  deployment: >-
    deployments.filter(x, x.metadata.name == "__place__" || !("__place__" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "__place__")
  web: >-
    deployments.filter(x, x.metadata.name == "web" || !("web" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "web")
  payments: >-
    deployments.filter(x, x.metadata.name == "payments" || !("payments" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "payments")
  service: >-
    services.filter(x, !("__place__" in svc) || x.metadata.name == "__place__")
title:
  en: Incident
  zh: 故障
about:
  en: Visitors of the shop get errors. Find the cause and fix it.
  zh: 商店的访客遇到了错误。请找出原因并修复。
task:
  en: |-
    You are on call, and visitors of the shop get errors. Find the cause and fix it.
    The Ingress `shop` sends all requests to `web`, which calls `catalog` for `/products`, `cart` for `/cart`, and `payments` for `/checkout`. You have `kubectl`, and `ssh` to the nodes. Try each page like this:
  zh: |-
    你正在值班，商店的访客遇到了错误。请找出原因并修复。
    Ingress `shop` 把所有请求交给 `web`。`web` 处理 `/products`、`/cart` 和 `/checkout` 时，分别调用 `catalog`、`cart` 和 `payments`。你可以使用 `kubectl`，也可以用 `ssh` 登录节点。像这样试试每个页面：
  look: curl -m 5 shop.example.com:30080/cart
twoCauses:
  en: This time there are two causes. Fix both.
  zh: 这次故障有两个原因，两个都要修复。
otherCause:
  en: The remaining hints are about the other cause.
  zh: 接下来的提示针对另一个原因。
done:
  en: Visitors get their pages again.
  zh: 访客又能正常打开页面了。
