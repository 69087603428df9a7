# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [museum, gallery, theatre]
  site: [visit, events, members]
  second: [help, guide, faq]
wait: '10s'
repair: true
editions:
  task/4:
  - {id: only-the-ingress, about: side-effects, points: 0, cel: 'changesIn("__ns__", ["Ingress/public"]) == [] && changes(start.allDeployments) == [] && changes(start.allServices) == [] && changes(start.ingressclasses) == [] && allIngresses.map(i, i.metadata.name) == ["public"] && size(ingressclasses) == 1 && allServices.filter(s, s.metadata.namespace == "__ns__" && !(s.metadata.name in ["site-http", "manual-http"])).all(s, s.spec.type != "ExternalName" && !start.allDeployments.exists(d, selects(s.spec.selector, d.spec.template)))', en: 'Only `public` was changed, and no Ingress, IngressClass or Service was added for the applications', zh: '只修改了 `public`，且没有为这两个应用新增 Ingress、IngressClass 或 Service'}
  - {id: front-page, points: 2, needs: [only-the-ingress], run: 'curl -sS -m 3 -H ''Host: __site__.example.com'' worker-1:30080/', prints: 'main site', en: '`__site__.example.com/` reaches `site`', zh: '`__site__.example.com/` 到达 `site`'}
  - {id: every-path, points: 1, needs: [front-page], cel: 'missingRoutes("ingress/public in __ns__", ["__site__.example.com/*=site-http:80"]) == []', en: 'Paths below it reach `site` too', zh: '其下的路径也到达 `site`'}
  - {id: second-rule, points: 0, cel: 'missingRoutes("ingress/public in __ns__", ["__second__.example.com/*=manual-http:8081"]) == []', en: '`public` routes every path of `__second__.example.com` to the Service `manual-http`', zh: '`public` 把 `__second__.example.com` 的所有路径转发到 Service `manual-http`'}
  - {id: second-host, points: 2, needs: [only-the-ingress, second-rule], run: "for path in / /chapter/2; do echo $path: $(curl -sS -m 3 -H 'Host: __second__.example.com' worker-1:30080$path 2>&1 | head -2); done\n", values: {'/': 'user manual', '/chapter/2': 'user manual'}, en: '`__second__.example.com`, with every path, reaches `manual`', zh: '`__second__.example.com` 的所有路径都到达 `manual`'}
  - {id: two-hosts, about: side-effects, points: 0, cel: 'allIngresses.byName("__ns__", "public").spec.rules.all(r, r.host in ["__site__.example.com", "__second__.example.com"])', en: '`public` has no rule for another host', zh: '`public` 没有针对其他主机名的规则'}
  - {id: no-other-host, about: side-effects, points: 1, needs: [front-page, two-hosts], run: 'curl -sS -m 3 -H ''Host: other.example.com'' worker-1:30080/', prints: '404', en: 'Another host gets `404`', zh: '其他主机名得到 `404`'}
