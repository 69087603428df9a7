# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [{a: press, b: radio}, {a: sports, b: culture}, {a: campus, b: alumni}]
  class: [public, edge, external]
  site: [{plain: news, old: photos, closed: drafts}, {plain: events, old: archive, closed: reports}, {plain: videos, old: wiki, closed: archive}]
wait: '15s'
editions:
  task/1:
  - {id: class, points: 1, assert: {kind: IngressClass, metadata: {name: __class__}, spec: {controller: traefik.io/ingress-controller}}, en: 'The IngressClass `__class__` names the controller `traefik.io/ingress-controller`', zh: 'IngressClass `__class__` 指定了控制器 `traefik.io/ingress-controller`'}
  - {id: default, points: 1, cel: 'ingressclasses.filter(c, "ingressclass.kubernetes.io/is-default-class" in c.metadata.annotations && c.metadata.annotations["ingressclass.kubernetes.io/is-default-class"] == "true").map(c, c.metadata.name) == ["__class__"]', en: '`__class__` is the only default IngressClass', zh: '`__class__` 是唯一的默认 IngressClass'}
  - {id: first-moved, points: 0, cel: 'allIngresses.byName("__ns.a__", "__site.plain__").spec.ingressClassName == "__class__" && changes(start.allIngresses.byName("__ns.a__", "__site.plain__"), ["metadata", "spec.ingressClassName"]) == []', en: 'The Ingress `__site.plain__` in `__ns.a__` has the class `__class__`, and the same rules', zh: '`__ns.a__` 中的 Ingress `__site.plain__` 使用 `__class__` 类，规则不变'}
  - {id: first-answers, points: 1, needs: [first-moved], request: {to: svc/traefik, namespace: traefik, port: 80, host: __site.plain__.example.com, body: __ns.a__}, en: 'Traefik serves `__site.plain__.example.com`', zh: '`__site.plain__.example.com` 能通过 Traefik 响应'}
  - {id: second-moved, points: 0, cel: 'allIngresses.byName("__ns.b__", "__site.old__").spec.ingressClassName == "__class__" && changes(start.allIngresses.byName("__ns.b__", "__site.old__"), ["metadata", "spec.ingressClassName"]) == []', en: 'The Ingress `__site.old__` in `__ns.b__` has the class `__class__`, and the same rules', zh: '`__ns.b__` 中的 Ingress `__site.old__` 使用 `__class__` 类，规则不变'}
  - {id: second-answers, points: 2, needs: [second-moved], request: {to: svc/traefik, namespace: traefik, port: 80, host: __site.old__.example.com, body: __ns.b__}, en: 'Traefik serves `__site.old__.example.com`', zh: '`__site.old__.example.com` 能通过 Traefik 响应'}
  - {id: restricted-kept, points: 0, about: side-effects, cel: 'changes(start.allIngresses.byName("__ns.b__", "__site.closed__")) == []', en: 'The Ingress `__site.closed__` in `__ns.b__` is unchanged', zh: '`__ns.b__` 中的 Ingress `__site.closed__` 没有改动'}
  - {id: still-restricted, points: 1, needs: [first-answers, restricted-kept], request: {to: svc/ingress-nginx-controller, namespace: ingress-nginx, port: 80, host: __site.closed__.example.com, status: 403}, en: 'After the move, ingress-nginx still serves `__site.closed__.example.com`, and answers `403` to addresses that are not allowed', zh: '迁移之后，`__site.closed__.example.com` 仍由 ingress-nginx 处理，未获允许的地址会得到 `403`'}
