format: 1
id: dns-and-ingress-demo
kind: demo
minutes: 12
topic: networking
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [client.yaml]
  run:
    - 'kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml'
    - >-
      kubectl patch service ingress-nginx-controller -n ingress-nginx -p '{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'
    - 'kubectl create deployment shop --image=hashicorp/http-echo --replicas=2 -- /http-echo -text="Welcome to the shop"'
    - 'kubectl expose deployment shop --port=80 --target-port=5678'
    - 'kubectl create namespace backend'
    - 'kubectl create deployment api -n backend --image=hashicorp/http-echo -- /http-echo -text="Hello from the API"'
    - 'kubectl expose deployment api -n backend --port=80 --target-port=5678'
    - 'echo 192.168.56.11 shop.example.com | sudo tee -a /etc/hosts'
    - 'kubectl rollout status -n ingress-nginx deployment/ingress-nginx-controller'
    - {wait: 2s}
  until: 'allDeployments.all(d, d.status.readyReplicas == d.spec.replicas) && po["client"].status.phase == "Running"'
steps:
  - id: call-by-name
    subject: {show: dns, of: [pod/client, svc/shop]}
    diagram: {show: request-path, of: pod/client}
    goals:
      - {id: shop-answers, cel: 'requests.exists(r, r.from == "client" && r.service == "shop" && r.status == 200)'}
    wait: 5s
  - id: another-namespace
    subject: {show: dns, of: [pod/client, svc/api -n backend], laterFields: [search]}
    diagram: {show: request-path, of: pod/client}
    predict:
      id: which-name
      done: 'requests.exists(r, r.host == "api.backend")'
      options:
        both: 'requests.exists(r, r.host == "api" && r.status == 200)'
        with-namespace: 'requests.all(r, r.host != "api") && requests.exists(r, r.status == 200)'
        neither: 'requests.all(r, r.status != 200)'
      answer: with-namespace
    goals:
      - {id: api-answers, cel: 'requests.exists(r, r.host == "api.backend" && r.status == 200)'}
    wait: 5s
  - id: from-outside
    subject: {show: routes, of: [svc/shop, svc/api -n backend]}
    diagram: {show: request-path}
    goals:
      - {id: controller-answers, cel: 'requests.exists(r, r.from == "laptop" && r.status == 404)'}
    wait: 5s
  - id: add-an-ingress
    subject: {show: routes, of: [svc/shop, svc/api -n backend]}
    diagram: {show: request-path}
    goals:
      - {id: shop-is-public, cel: 'requests.exists(r, r.ingress == "shop" && r.body.contains("Welcome to the shop"))'}
    wait: 5s
  - id: add-a-path
    subject: {show: routes, of: [svc/shop, svc/api -n backend]}
    diagram: {show: request-path}
    goals:
      - {id: api-is-public, cel: 'requests.exists(r, r.ingress == "api" && r.body.contains("Hello from the API"))'}
    wait: 5s
  - id: stop-the-api
    subject: {show: routes, of: [svc/shop, svc/api -n backend]}
    diagram: {show: request-path}
    predict:
      id: what-visitors-get
      done: 'requests.exists(r, r.from == "laptop" && r.path == "/api")'
      options:
        the-shop: 'requests.exists(r, r.body.contains("Welcome to the shop"))'
        not-found: 'requests.exists(r, r.status == 404)'
        unavailable: 'requests.exists(r, r.status == 503)'
      answer: unavailable
    goals:
      - {id: api-is-down, cel: 'requests.exists(r, r.ingress == "api" && r.status >= 400)'}
    wait: 5s
solutions:
  shown:
    call-by-name: ['kubectl exec client -- curl -sS shop']
    another-namespace: ['kubectl exec client -- curl -sS api', {wait: 5s}, 'kubectl exec client -- curl -sS api.backend']
    from-outside: ['curl shop.example.com:30080']
    add-an-ingress:
      - "kubectl create ingress shop --class=nginx --rule='shop.example.com/*=shop:80'"
      - {wait: 4s}
      - 'curl shop.example.com:30080'
    add-a-path:
      - "kubectl create ingress api -n backend --class=nginx --rule='shop.example.com/api*=api:80'"
      - {wait: 4s}
      - 'curl shop.example.com:30080/api'
    stop-the-api:
      - 'kubectl scale deployment api -n backend --replicas=0'
      - {wait: 6s}
      - 'curl shop.example.com:30080/api'
