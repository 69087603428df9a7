format: 1
id: gateway-api
minutes: 15
topic: networking
difficulty: intermediate
requires: [ingress]
teaches: [gateway.class, gateway.listeners, gateway.routes, gateway.weights, gateway.reference-grant]
curriculum: {CKAD: [application-deployment], CKA: [services-and-networking]}
bullets: [A5.4, D2.1]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [ingress.yaml]
  run:
    - 'kubectl create deployment shop --image=hashicorp/http-echo -- /http-echo -text="Welcome to the shop"'
    - 'kubectl expose deployment shop --port=80 --target-port=5678'
    - 'kubectl create deployment api --image=hashicorp/http-echo -- /http-echo -text="No orders yet"'
    - 'kubectl expose deployment api --port=80 --target-port=5678'
    - 'echo 192.168.56.11 shop.example.com blog.example.com forms.example.com | sudo tee -a /etc/hosts'
  until: 'size(deployments) == 2 && deployments.all(d, d.status.readyReplicas == 1)'
steps:
  - id: install
    subject: {show: routes, of: [svc/shop, svc/api], fields: [class]}
    reveal: [nginx-gateway]
    goals:
      - id: class-is-accepted
        cel: 'custom["GatewayClass"].exists(c, c.status.conditions.exists(s, s.type == "Accepted" && s.status == "True")) && size(custom["NginxProxy"]) > 0'
    hints:
      - {id: in-this-order}
      - id: kinds-are-missing
        when: 'allPods.exists(p, p.metadata.namespace == "nginx-gateway" && p.status.containerStatuses.exists(c, c.ready || c.restartCount > 0)) && (size(custom["GatewayClass"]) == 0 || size(custom["NginxProxy"]) == 0)'
    wait: 15s
  - id: first-route
    subject: {show: routes, of: [svc/shop, svc/api], fields: [status]}
    setup:
      files: [gateway.yaml, shop.yaml]
      run:
        - >-
          kubectl patch nginxproxy nginx-gateway-proxy-config -n nginx-gateway --type=merge
          -p '{"spec":{"kubernetes":{"service":{"type":"NodePort","externalTrafficPolicy":"Cluster","nodePorts":[{"listenerPort":80,"port":30080}]}}}}'
    open: shop.yaml
    diagram: {show: request-path}
    goals:
      - id: shop-answers
        cel: 'requests.exists(r, r.pod.startsWith("web-nginx-") && r.host == "shop.example.com" && r.path == "/" && r.body.contains("Welcome to the shop"))'
      - id: api-answers
        cel: 'requests.exists(r, r.pod.startsWith("web-nginx-") && r.host == "shop.example.com" && r.path == "/api/orders" && r.body.contains("No orders yet"))'
    hints:
      - {id: copy-the-rule}
    camera:
      - {cue: proxy-starts, when: '"web-nginx" in deploy', speed: 3}
    wait: 3s
  - id: another-namespace
    subject: {show: routes, of: svc/blog -n blog, fields: [], laterFields: [status]}
    diagnosis: on-request
    setup:
      files: [blog.yaml]
      run:
        - 'kubectl create namespace blog'
        - 'kubectl create deployment blog -n blog --image=hashicorp/http-echo -- /http-echo -text="Latest posts"'
        - 'kubectl expose deployment blog -n blog --port=80 --target-port=5678'
      until: 'allDeployments.exists(d, d.metadata.name == "blog" && d.status.readyReplicas == 1)'
    open: blog.yaml
    predict:
      id: does-it-work
      done: 'requests.exists(r, r.host == "blog.example.com") && custom["HTTPRoute"].exists(r, r.metadata.namespace == "blog")'
      options:
        the-blog: 'requests.exists(r, r.body.contains("Latest posts"))'
        rejected: '!custom["HTTPRoute"].exists(r, r.metadata.namespace == "blog")'
        not-found: 'custom["HTTPRoute"].exists(r, r.metadata.namespace == "blog") && !requests.exists(r, r.body.contains("Latest posts"))'
      answer: not-found
    goals:
      - {id: route-was-sent, cel: 'custom["HTTPRoute"].exists(r, r.metadata.namespace == "blog")'}
      - {id: page-requested, cel: 'requests.exists(r, r.pod.startsWith("web-nginx-") && r.host == "blog.example.com")'}
    hints:
      - {id: apply-then-request}
    wait: 3s
  - id: allow-the-route
    subject: {show: routes, of: svc/blog -n blog, fields: [status, allowed], numbers: []}
    open: gateway.yaml
    diagram: {show: request-path}
    goals:
      - id: blog-answers
        cel: 'requests.exists(r, r.pod.startsWith("web-nginx-") && r.host == "blog.example.com" && r.body.contains("Latest posts"))'
      - id: shop-is-accepted
        cel: 'custom["HTTPRoute"].exists(r, r.metadata.namespace == "default" && r.status.parents.exists(p, p.conditions.exists(c, c.type == "Accepted" && c.status == "True")))'
    hints:
      - {id: inside-the-listener}
      - id: selector-misses-the-shop
        when: 'custom["Gateway"].exists(g, g.spec.listeners.exists(l, l.allowedRoutes.namespaces.from == "Selector")) && custom["HTTPRoute"].exists(r, r.metadata.namespace == "default" && r.status.parents.exists(p, p.conditions.exists(c, c.type == "Accepted" && c.status == "False")))'
    wait: 3s
  - id: split-traffic
    subject: {show: routes, of: [svc/shop, svc/shop-v2], fields: [status, count]}
    setup:
      run:
        - 'kubectl create deployment shop-v2 --image=hashicorp/http-echo -- /http-echo -text="The new shop"'
        - 'kubectl expose deployment shop-v2 --port=80 --target-port=5678'
      until: 'deploy["shop-v2"].status.readyReplicas == 1'
    open: shop.yaml
    goals:
      - id: ninety-to-ten
        cel: 'custom["HTTPRoute"].exists(r, r.spec.rules.exists(u, size(u.backendRefs) == 2 && u.backendRefs.exists(a, a.name == "shop" && a.weight > 0 && u.backendRefs.exists(b, b.name == "shop-v2" && a.weight == 9 * b.weight))))'
      - id: both-answer
        cel: '["Welcome to the shop", "The new shop"].all(t, requests.exists(r, r.pod.startsWith("web-nginx-") && r.host == "shop.example.com" && r.path.matches("^/([?].*)?$") && r.body.contains(t)))'
    hints:
      - {id: two-backends}
      - id: separate-rules
        when: 'custom["HTTPRoute"].exists(r, r.spec.rules.exists(u, size(u.backendRefs) == 1 && u.backendRefs[0].name == "shop-v2"))'
    wait: 3s
  - id: your-turn
    subject: {show: routes, of: svc/forms -n tools, fields: [status, grants]}
    setup:
      run:
        - 'kubectl create namespace tools'
        - 'kubectl create deployment forms -n tools --image=hashicorp/http-echo -- /http-echo -text="Write to us"'
        - 'kubectl expose deployment forms -n tools --port=8080 --target-port=5678'
      until: 'allDeployments.exists(d, d.metadata.name == "forms" && d.status.readyReplicas == 1)'
    open: forms.yaml
    diagram: {show: request-path}
    goals:
      - id: route-is-valid
        cel: >-
          custom["HTTPRoute"].exists(r, r.metadata.namespace == "blog" && r.spec.hostnames == ["forms.example.com"]
          && r.status.parents.exists(p, p.conditions.all(c, c.status == "True"))
          && missingRoutes("httproute/" + r.metadata.name + " in blog", ["forms.example.com/*=tools/forms:8080"]) == [])
          && changes(start.custom["HTTPRoute"], ["metadata"]) == []
      - id: only-that-service
        cel: >-
          custom["ReferenceGrant"].exists(g, g.metadata.namespace == "tools") && custom["ReferenceGrant"].all(g, g.metadata.namespace != "tools"
          || g.spec.to.all(t, t.kind == "Service" && has(t.name) && t.name == "forms") && g.spec.from.all(f, f.namespace == "blog"))
      - id: forms-answers
        cel: 'requests.exists(r, r.pod.startsWith("web-nginx-") && r.host == "forms.example.com" && r.body.contains("Write to us"))'
    hints:
      - {id: start-from-the-blog, for: [route-is-valid]}
      - {id: read-the-conditions}
      - id: other-hostname
        when: 'custom["HTTPRoute"].exists(r, r.status.parents.exists(p, p.conditions.exists(c, c.reason == "NoMatchingListenerHostname")))'
      - id: no-parent
        when: 'custom["HTTPRoute"].exists(r, r.metadata.namespace == "blog" && r.spec.parentRefs.all(p, !has(p.namespace)))'
      - id: backend-not-found
        when: 'custom["HTTPRoute"].exists(r, r.status.parents.exists(p, p.conditions.exists(c, c.reason == "BackendNotFound")))'
      - id: not-permitted
        when: 'requests.exists(r, r.status == 500) && custom["HTTPRoute"].exists(r, r.status.parents.exists(p, p.conditions.exists(c, c.reason == "RefNotPermitted")))'
    wait: 3s
solutions:
  with-manifests:
    install: &install
      - 'kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.1/standard-install.yaml'
      - 'kubectl apply --server-side -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/crds.yaml'
      - 'kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/nodeport/deploy.yaml'
    first-route: &first-route
      - {write: shop.yaml, from: solutions/paths.yaml}
      - 'kubectl apply -f gateway.yaml -f shop.yaml'
      - {wait: 1s}
      - 'kubectl rollout status deployment web-nginx'
      - {wait: 2s}
      - 'curl shop.example.com:30080 shop.example.com:30080/api/orders'
    another-namespace: &another-namespace ['kubectl apply -f blog.yaml', {wait: 1s}, 'curl blog.example.com:30080']
    allow-the-route:
      - {write: gateway.yaml, from: solutions/all.yaml}
      - 'kubectl apply -f gateway.yaml'
      - {wait: 1s}
      - 'curl blog.example.com:30080'
    split-traffic: &split
      - {write: shop.yaml, from: solutions/split.yaml}
      - 'kubectl apply -f shop.yaml'
      - {wait: 1s}
      - "curl -s 'shop.example.com:30080/?n=[1-100]' | sort | uniq -c"
    your-turn: &your-turn
      - {write: forms.yaml, from: solutions/forms.yaml}
      - {write: grant.yaml, from: solutions/grant.yaml}
      - 'kubectl apply -f grant.yaml -f forms.yaml'
      - {wait: 1s}
      - 'curl forms.example.com:30080'
  with-a-selector:
    install: *install
    first-route: *first-route
    another-namespace: *another-namespace
    allow-the-route:
      - >-
        kubectl patch gateway web --type=json -p '[{"op":"replace","path":"/spec/listeners/0/allowedRoutes/namespaces",
        "value":{"from":"Selector","selector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"In","values":["default","blog"]}]}}}]'
      - {wait: 1s}
      - 'curl blog.example.com:30080'
    split-traffic: *split
    your-turn: *your-turn
rejects:
  no-kinds:
    install:
      run: ['kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/nodeport/deploy.yaml']
      fails: [class-is-accepted]
      hint: kinds-are-missing
  only-the-blog:
    allow-the-route:
      run:
        - >-
          kubectl patch gateway web --type=json -p '[{"op":"replace","path":"/spec/listeners/0/allowedRoutes/namespaces",
          "value":{"from":"Selector","selector":{"matchLabels":{"kubernetes.io/metadata.name":"blog"}}}}]'
        - {wait: 1s}
        - 'curl blog.example.com:30080'
      fails: [shop-is-accepted]
      hint: selector-misses-the-shop
  separate-rules:
    split-traffic:
      run:
        - >-
          kubectl patch httproute shop --type=json
          -p '[{"op":"add","path":"/spec/rules/-","value":{"backendRefs":[{"name":"shop-v2","port":80,"weight":10}]}}]'
      fails: [ninety-to-ten, both-answer]
      hint: separate-rules
  other-hostname:
    your-turn:
      run:
        - {write: forms.yaml, from: solutions/forms.yaml}
        - 'sed s/example.com/example.org/ forms.yaml | kubectl apply -f -'
      fails: [route-is-valid, only-that-service, forms-answers]
      hint: other-hostname
  no-parent:
    your-turn:
      run:
        - {write: forms.yaml, from: solutions/forms.yaml}
        - "sed 's/, namespace: default//' forms.yaml | kubectl apply -f -"
      fails: [route-is-valid, only-that-service, forms-answers]
      hint: no-parent
  backend-not-found:
    your-turn:
      run:
        - {write: forms.yaml, from: solutions/forms.yaml}
        - "sed 's/, namespace: tools//' forms.yaml | kubectl apply -f -"
      fails: [route-is-valid, only-that-service, forms-answers]
      hint: backend-not-found
  grant-beside-the-route:
    your-turn:
      run:
        - {write: forms.yaml, from: solutions/forms.yaml}
        - {write: grant.yaml, from: solutions/grant.yaml}
        - 'sed s/tools/blog/ grant.yaml | kubectl apply -f - -f forms.yaml'
        - {wait: 1s}
        - 'curl forms.example.com:30080'
      fails: [route-is-valid, only-that-service, forms-answers]
      hint: not-permitted
