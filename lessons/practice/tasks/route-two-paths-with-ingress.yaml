minutes: 6
lesson: ingress
bullets: [D5.3]
version: 1.37
random: by-purpose
vary:
  ns: [library, museum, archive]
  app: [books, loans, members]
  host: [city.example.com, campus.example.com, town.example.com]
  port: [8080, 8000, 3000]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml
  - kubectl -n ingress-nginx patch service ingress-nginx-controller -p '{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'
  - kubectl -n __ns__ create deployment __app__ --image=hashicorp/http-echo -- /http-echo -text=__app__-api
  - kubectl -n __ns__ expose deployment __app__ --port=__port__ --target-port=5678
  - kubectl -n __ns__ create deployment monitor --image=hashicorp/http-echo -- /http-echo -text=all-systems-up
  - kubectl -n __ns__ expose deployment monitor --port=80 --target-port=5678
  - kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller
  - sleep 2
wait: 15s
title: { en: Route requests by path, zh: 按路径转发请求 }
text:
  en: |
    The cluster's Ingress controller accepts HTTP on the node port `30080`. In the namespace `__ns__`, create an Ingress `public` that this controller serves, for the host `__host__` only.

    - `/__app__` and every path below it go to the Service `__app__`.
    - `/status`, but no path below it, goes to the Service `monitor`.
    - No other path is routed.
  zh: |
    集群的 Ingress 控制器在节点端口 `30080` 上接收 HTTP 请求。在命名空间 `__ns__` 中创建由该控制器处理的 Ingress `public`，它只用于主机 `__host__`。

    - `/__app__` 及其下的所有路径转发到 Service `__app__`。
    - `/status` 转发到 Service `monitor`，但它下面的路径不转发。
    - 其他路径都不转发。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/ingress/
    en: Ingress
    zh: Ingress
goals:
  - id: host
    points: 1
    cel: >-
      allIngresses.filter(i, i.metadata.namespace == "__ns__" && i.metadata.name == "public")[0].spec.rules[0].host == "__host__" &&
      allIngresses.filter(i, i.metadata.namespace == "__ns__" && i.metadata.name == "public")[0].spec.rules.all(r, r.host == "__host__")
    en: The Ingress `public` has rules for `__host__` only
    zh: Ingress `public` 只有针对 `__host__` 的规则
  - id: prefix-rule
    points: 0
    cel: missingRoutes("ingress/public in __ns__", ["__host__/__app__*=__app__:__port__"]) == []
    en: '`public` routes `/__app__` and every path below it to the Service `__app__`'
    zh: '`public` 把 `/__app__` 及其下的所有路径转发到 Service `__app__`'
  - id: prefix
    points: 3
    needs: [prefix-rule]
    run: |
      for path in /__app__ /__app__/7/details; do echo $path: $(curl -sS -m 3 -H 'Host: __host__' worker-1:30080$path 2>&1 | head -2); done
    values:
      '/__app__': '__app__-api'
      '/__app__/7/details': '__app__-api'
    en: '`/__app__` and `/__app__/7/details` reach the Service `__app__`'
    zh: '`/__app__` 和 `/__app__/7/details` 到达 Service `__app__`'
  - id: nothing-else
    points: 0
    run: |
      for path in / /__app__-old /status/disk; do curl -s -m 3 -o /dev/null -w "$path: %{http_code}\n" -H 'Host: __host__' worker-1:30080$path; done
    values:
      '/': '404'
      '/__app__-old': '404'
      '/status/disk': '404'
    en: '`/`, `/__app__-old` and `/status/disk` get the status 404'
    zh: '`/`、`/__app__-old` 和 `/status/disk` 返回状态码 404'
  - id: exact-rule
    points: 0
    cel: >-
      missingRoutes("ingress/public in __ns__", ["__host__/status=monitor:80"]) == [] &&
      extraRoutes("ingress/public in __ns__", ["/__app__*", "/status"]) == []
    en: '`public` routes `/status` to the Service `monitor`, and no path that was not asked for'
    zh: '`public` 把 `/status` 转发到 Service `monitor`，且不转发题目之外的路径'
  - id: exact
    points: 3
    needs: [nothing-else, exact-rule]
    run: "curl -sS -m 3 -H 'Host: __host__' worker-1:30080/status"
    prints: all-systems-up
    en: '`/status` reaches the Service `monitor`'
    zh: '`/status` 到达 Service `monitor`'
explanation:
  en: |
    The IngressClass `nginx` is not the default, so the controller ignores an Ingress that does not name it. The path type `Prefix` also matches the paths below, and `Exact` does not. A backend names the Service's port, here `__port__` and `80`, not the container's. In `kubectl create ingress`, a path that ends with `*` is a prefix, and any other is exact. Write `/__app__*`, not `/__app__/*`: with a final slash, this controller does not forward `/__app__` itself. See [Ingress](https://kubernetes.io/docs/concepts/services-networking/ingress/#path-types).
  zh: |
    IngressClass `nginx` 不是默认的类，所以控制器会忽略没有指定它的 Ingress。路径类型 `Prefix` 也匹配下级路径，`Exact` 则不匹配。后端要填写 Service 的端口，这里是 `__port__` 和 `80`，而不是容器的端口。在 `kubectl create ingress` 中，以 `*` 结尾的路径是前缀匹配，其他路径是精确匹配。要写成 `/__app__*`，而不是 `/__app__/*`：路径以斜杠结尾时，这个控制器不会转发 `/__app__` 本身。参见 [Ingress](https://kubernetes.io/zh-cn/docs/concepts/services-networking/ingress/#path-types)。
solutions:
  command:
    - k -n __ns__ get ingressclasses,services
    - k -n __ns__ create ingress public --class=nginx --rule='__host__/__app__*=__app__:__port__' --rule='__host__/status=monitor:80'
    - { wait: 5s }
    - "curl -H 'Host: __host__' worker-1:30080/__app__/7 worker-1:30080/status"
  manifest:
    - |
      k apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: public, namespace: __ns__}
      spec:
        ingressClassName: nginx
        rules:
        - host: __host__
          http:
            paths:
            - {path: /status, pathType: Exact, backend: {service: {name: monitor, port: {number: 80}}}}
            - {path: /__app__, pathType: Prefix, backend: {service: {name: __app__, port: {number: __port__}}}}
      EOF
wrong:
  no-class:
    points: 1
    run: ["k -n __ns__ create ingress public --rule='__host__/__app__*=__app__:__port__' --rule='__host__/status=monitor:80'"]
  two-prefixes:
    points: 4
    run:
      - k -n __ns__ create ingress public --class=nginx --rule='__host__/__app__*=__app__:__port__' --rule='__host__/status*=monitor:80'
undo:
  - k -n __ns__ delete ingress public
