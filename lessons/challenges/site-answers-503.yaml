minutes: 7
version: 1.37
random: by-purpose
topic: networking
difficulty: intermediate
requires: [ingress]
bullets: [D5.3, A5.5, A2.5]
apply:
  - kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 2
      template:
        spec:
          containers:
            - {image: 'nginx:1.30'}
  - kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports:
        - {name: web, port: 8080, targetPort: 80}
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: shop}
    spec:
      ingressClassName: nginx
      rules:
        - host: shop.example.com
          http:
            paths:
              - path: /
                pathType: Prefix
                backend: {service: {name: shop, port: {name: http}}}
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml
  - >-
    kubectl patch service ingress-nginx-controller -n ingress-nginx -p '{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'
  - echo 192.168.56.11 shop.example.com | sudo tee -a /etc/hosts
symptom: 'size(allDeployments) == 3 && allDeployments.all(d, d.status.readyReplicas == d.spec.replicas)'
wait: 8s
goals:
  - id: page-loads
    cel: 'requests.exists(r, r.host == "shop.example.com" && r.ingress != "" && r.body.contains("Welcome to nginx"))'
    en: You have loaded the page at `shop.example.com:30080`, with `curl` or the browser
    zh: 已用 `curl` 或浏览器打开 `shop.example.com:30080` 的网页
  - id: same-shop
    about: side-effects
    cel: >-
      deploy["shop"].spec.replicas > 0 && services.exists(s, selects(s.spec.selector, deploy["shop"].spec.template)
      && ingresses.exists(i, i.spec.defaultBackend.service.name == s.metadata.name
      || i.spec.rules.exists(r, r.http.paths.exists(p, p.backend.service.name == s.metadata.name && p.pathType != "Exact"))))
    en: The whole site still belongs to the Deployment `shop`
    zh: 整个网站仍然由 Deployment `shop` 负责
repairs:
  - - >-
      kubectl patch ingress shop --type=json
      -p '[{"op": "replace", "path": "/spec/rules/0/http/paths/0/backend/service/port/name", "value": "web"}]'
    - {wait: 4s}
    - curl shop.example.com:30080
  - - >-
      kubectl patch service shop -p '{"spec":{"ports":[{"port":8080,"name":"http"}]}}'
    - {wait: 4s}
    - curl shop.example.com:30080
wrong:
  restarted: {run: ['kubectl rollout restart deployment shop', {wait: 4s}, 'curl shop.example.com:30080'], misses: [page-loads]}
  more-of-them: {run: ['kubectl scale deployment shop --replicas=3', {wait: 4s}, 'curl shop.example.com:30080'], misses: [page-loads]}
title:
  en: The website answers 503
  zh: 网站返回 503
complaint:
  en: “We tidied up our manifests yesterday. Now `shop.example.com:30080` answers only `503`, although both `shop` Pods are ready.”
  zh: “我们昨天整理了一下清单。现在 `shop.example.com:30080` 只返回 `503`，可两个 `shop` Pod 都是就绪的。”
hints:
  - en: The `503` comes from the Ingress controller. A rule matched, but it led to no Pod. Follow the rule to its backend.
    zh: 这个 `503` 来自 Ingress 控制器：规则匹配上了，却没有找到 Pod。请顺着规则查看它的后端。
    look: kubectl describe ingress shop
  - en: A backend names a Service and one of its ports, by number or by name. Which ports does the Service have?
    zh: 后端要指明一个 Service 和它的某个端口，端口可以写端口号，也可以写名字。这个 Service 有哪些端口？
    look: kubectl describe service shop
  - en: The Ingress asks for the port named `http`, but the Service's port is named `web`. Change one of them, then load the page.
    zh: Ingress 要的是名为 `http` 的端口，而 Service 的端口名叫 `web`。修改其中一处，再打开网页。
    look: kubectl edit ingress shop
mended:
  en: >-
    The **Ingress** referred to a port name that its **Service** did not have. The API server does not compare the
    two objects, so both were accepted.

    A `503` from ingress-nginx means that a rule matched but has no **endpoints**. Check the Service's name, then its
    port, then its ready Pods.

    Read more: [Ingress](https://kubernetes.io/docs/concepts/services-networking/ingress/)
  zh: |-
    **Ingress** 引用的端口名在 **Service** 里并不存在。API 服务器不会比对这两个对象，所以两者都被接受了。
    ingress-nginx 返回 `503`，说明规则匹配了，却没有**端点**。请依次检查 Service 的名字、端口和就绪的 Pod。
    延伸阅读：[Ingress](https://kubernetes.io/zh-cn/docs/concepts/services-networking/ingress/)
