minutes: 7
lesson: ingress
bullets: [D5.3]
version: 1.37
random: by-purpose
vary:
  ns: [museum, gallery, theatre]
  site: [visit, events, members]
  second: [help, guide, faq]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: site, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'hashicorp/http-echo:1.0', args: [-text=main site] }] } } }
  - kind: Deployment
    metadata: { name: manual, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'hashicorp/http-echo:1.0', args: [-text=user manual] }] } } }
  - kind: Service
    metadata: { name: site-http, namespace: __ns__ }
    spec: { selector: { app: site }, ports: [{ name: web, port: 80, targetPort: 5678 }] }
  - kind: Service
    metadata: { name: manual-http, namespace: __ns__ }
    spec: { selector: { app: manual }, ports: [{ name: web, port: 8081, targetPort: 5678 }] }
  - kind: Ingress
    metadata: { name: public, namespace: __ns__ }
    spec:
      ingressClassName: traefik
      rules:
        - host: __site__.example.com
          http:
            paths: [{ path: /, pathType: Exact, backend: { service: { name: site, port: { number: 80 } } } }]
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml
  - kubectl -n ingress-nginx patch service ingress-nginx-controller -p '{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'
  - ssh control-plane 'echo 192.168.56.11 __site__.example.com __second__.example.com >> /etc/hosts'
  - kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller
  - sleep 2
until: 'allDeployments.all(d, d.status.readyReplicas == d.spec.replicas)'
wait: 10s
title: { en: Serve two hosts through an Ingress, zh: 通过 Ingress 提供两个站点 }
text:
  en: |
    The Ingress `public` in the namespace `__ns__` does not work. The cluster's Ingress controller listens on port `30080` of every node. Change only the Ingress, and create nothing else.

    - `http://__site__.example.com:30080/`, and every path below it, must reach the Deployment `site`.
    - `http://__second__.example.com:30080/`, and every path below it, must reach the Deployment `manual`.
    - Requests for any other host must reach neither.
  zh: |
    命名空间 `__ns__` 中的 Ingress `public` 不起作用。集群的 Ingress 控制器监听每个节点的 `30080` 端口。只能修改该 Ingress，不要创建其他对象。

    - `http://__site__.example.com:30080/` 及其下的所有路径必须到达 Deployment `site`。
    - `http://__second__.example.com:30080/` 及其下的所有路径必须到达 Deployment `manual`。
    - 发往其他主机名的请求不得到达这两个应用。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/ingress/
    en: Ingress
    zh: Ingress
repair: true
goals:
  - id: only-the-ingress
    about: side-effects
    points: 0
    cel: >-
      changesIn("__ns__", ["Ingress/public"]) == [] &&
      changes(start.allDeployments) == [] && changes(start.allServices) == [] && changes(start.ingressclasses) == [] &&
      allIngresses.map(i, i.metadata.name) == ["public"] && size(ingressclasses) == 1 &&
      allServices.filter(s, s.metadata.namespace == "__ns__" && !(s.metadata.name in ["site-http", "manual-http"])).all(s,
      s.spec.type != "ExternalName" && !start.allDeployments.exists(d, selects(s.spec.selector, d.spec.template)))
    en: Only `public` was changed, and no Ingress, IngressClass or Service was added for the applications
    zh: 只修改了 `public`，且没有为这两个应用新增 Ingress、IngressClass 或 Service
  - id: front-page
    points: 2
    needs: [only-the-ingress]
    run: "curl -sS -m 3 -H 'Host: __site__.example.com' worker-1:30080/"
    prints: main site
    en: '`__site__.example.com/` reaches `site`'
    zh: '`__site__.example.com/` 到达 `site`'
  - id: every-path
    points: 1
    needs: [front-page]
    cel: missingRoutes("ingress/public in __ns__", ["__site__.example.com/*=site-http:80"]) == []
    en: Paths below it reach `site` too
    zh: 其下的路径也到达 `site`
  - id: second-rule
    points: 0
    cel: missingRoutes("ingress/public in __ns__", ["__second__.example.com/*=manual-http:8081"]) == []
    en: '`public` routes every path of `__second__.example.com` to the Service `manual-http`'
    zh: '`public` 把 `__second__.example.com` 的所有路径转发到 Service `manual-http`'
  - id: second-host
    points: 2
    needs: [only-the-ingress, second-rule]
    run: |
      for path in / /chapter/2; do echo $path: $(curl -sS -m 3 -H 'Host: __second__.example.com' worker-1:30080$path 2>&1 | head -2); done
    values:
      '/': 'user manual'
      '/chapter/2': 'user manual'
    en: '`__second__.example.com`, with every path, reaches `manual`'
    zh: '`__second__.example.com` 的所有路径都到达 `manual`'
  - id: two-hosts
    about: side-effects
    points: 0
    cel: allIngresses.byName("__ns__", "public").spec.rules.all(r, r.host in ["__site__.example.com", "__second__.example.com"])
    en: '`public` has no rule for another host'
    zh: '`public` 没有针对其他主机名的规则'
  - id: no-other-host
    about: side-effects
    points: 1
    needs: [front-page, two-hosts]
    run: "curl -sS -m 3 -H 'Host: other.example.com' worker-1:30080/"
    prints: '404'
    en: Another host gets `404`
    zh: 其他主机名得到 `404`
explanation:
  en: |
    The Ingress had three faults: a class that no controller serves, a backend with the Deployment's name instead of the Service's, and the path type `Exact`, which matches only `/`. A `404` from the controller means that no rule matched, and a `503` that the backend has no endpoints. A backend's port is the Service's port, which is 8081 for `manual-http`. A rule without a host would answer for every host. In `kubectl edit`, fix the first rule, and then copy it for the second host (`V`, `y` and `p` in vim). See [Ingress](https://kubernetes.io/docs/concepts/services-networking/ingress/).
  zh: |
    这个 Ingress 有三处错误：它的类没有控制器处理；后端写的是 Deployment 的名称，而不是 Service 的名称；路径类型 `Exact` 只匹配 `/`。控制器返回 `404` 表示没有规则匹配，返回 `503` 表示后端没有端点。后端的端口是 Service 的端口，`manual-http` 的端口是 8081。不带主机名的规则会响应所有主机名。在 `kubectl edit` 中先改正第一条规则，再复制一份给第二个主机名（vim 中用 `V`、`y` 和 `p`）。参阅 [Ingress](https://kubernetes.io/zh-cn/docs/concepts/services-networking/ingress/)。
solutions:
  manifest:
    - k -n __ns__ describe ingress public
    - k -n __ns__ get ingressclasses,services
    - |
      k apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: public
        namespace: __ns__
      spec:
        ingressClassName: nginx
        rules:
        - host: __site__.example.com
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service: {name: site-http, port: {number: 80}}
        - host: __second__.example.com
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service: {name: manual-http, port: {number: 8081}}
      EOF
  create-again:
    - k -n __ns__ delete ingress public
    - k -n __ns__ create ingress public --class=nginx --rule='__site__.example.com/*=site-http:web' --rule='__second__.example.com/*=manual-http:web'
wrong:
  exact-and-no-host:
    points: 4
    run:
      - k -n __ns__ delete ingress public
      - k -n __ns__ create ingress public --class=nginx --rule='__site__.example.com/=site-http:80' --rule='/*=manual-http:8081'
  another-service:
    points: 0
    run:
      - k -n __ns__ expose deployment site --port=80 --target-port=5678
      - k -n __ns__ patch ingress public -p '{"spec":{"ingressClassName":"nginx"}}'
undo:
  - k -n __ns__ patch ingress public -p '{"spec":{"ingressClassName":"traefik"}}'
