# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  port: [8000, 8080, 9000]
wait: '15s'
editions:
  task/1:
  - {id: class, points: 1, assert: {kind: Ingress, metadata: {name: __app__}, spec: {ingressClassName: nginx}}, en: 'The Ingress `__app__` has the class `nginx`', zh: 'Ingress `__app__` 的类是 `nginx`'}
  - {id: rule, points: 1, cel: 'ing["__app__"].spec.rules.exists(r, r.host == "__app__.example.com" && r.http.paths.exists(p, p.path in ["", "/"] && p.pathType != "Exact" && p.backend.service.name == "__app__" && (p.backend.service.port.number == __port__ || p.backend.service.port.name == "http")))', en: 'It sends the prefix `/` of `__app__.example.com` to `__app__:__port__`', zh: '它把 `__app__.example.com` 的前缀 `/` 转发到 `__app__:__port__`'}
  task/2:
  - {id: class, points: 1, cel: 'ing["__app__"].spec.ingressClassName == "nginx" || ing["__app__"].metadata.annotations["kubernetes.io/ingress.class"] == "nginx"', en: 'The Ingress `__app__` has the class `nginx`', zh: 'Ingress `__app__` 的类是 `nginx`'}
  - {id: rule, points: 1, cel: 'ing["__app__"].spec.rules.exists(r, r.host == "__app__.example.com") && missingRoutes("ingress/__app__ in default", ["__app__.example.com/*=__app__:__port__"]) == [] && extraRoutes("ingress/__app__ in default", ["__app__.example.com/*=__app__:__port__"]) == []', en: 'It routes only the host `__app__.example.com`, and sends all its paths to `__app__:__port__`', zh: '它只转发主机名 `__app__.example.com`，并把其所有路径发往 `__app__:__port__`'}
