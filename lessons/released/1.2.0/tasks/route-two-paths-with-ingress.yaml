# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [library, museum, archive]
  app: [books, loans, members]
  host: [city.example.com, campus.example.com, town.example.com]
  port: [8080, 8000, 3000]
wait: '15s'
editions:
  task/3:
  - {id: host, points: 1, cel: 'allIngresses.filter(i, i.metadata.namespace == "__ns__" && i.metadata.name == "public")[0].spec.rules[0].host == "__host__" && allIngresses.filter(i, i.metadata.namespace == "__ns__" && i.metadata.name == "public")[0].spec.rules.all(r, r.host == "__host__")', en: 'The Ingress `public` has rules for `__host__` only', zh: 'Ingress `public` 只有针对 `__host__` 的规则'}
  - {id: prefix-rule, points: 0, cel: 'missingRoutes("ingress/public in __ns__", ["__host__/__app__*=__app__:__port__"]) == []', en: '`public` routes `/__app__` and every path below it to the Service `__app__`', zh: '`public` 把 `/__app__` 及其下的所有路径转发到 Service `__app__`'}
  - {id: prefix, points: 3, needs: [prefix-rule], run: "for path in /__app__ /__app__/7/details; do echo $path: $(curl -sS -m 3 -H 'Host: __host__' worker-1:30080$path 2>&1 | head -2); done\n", values: {'/__app__': '__app__-api', '/__app__/7/details': '__app__-api'}, en: '`/__app__` and `/__app__/7/details` reach the Service `__app__`', zh: '`/__app__` 和 `/__app__/7/details` 到达 Service `__app__`'}
  - {id: nothing-else, points: 0, run: "for path in / /__app__-old /status/disk; do curl -s -m 3 -o /dev/null -w \"$path: %{http_code}\\n\" -H 'Host: __host__' worker-1:30080$path; done\n", values: {'/': '404', '/__app__-old': '404', '/status/disk': '404'}, en: '`/`, `/__app__-old` and `/status/disk` get the status 404', zh: '`/`、`/__app__-old` 和 `/status/disk` 返回状态码 404'}
  - {id: exact-rule, points: 0, cel: 'missingRoutes("ingress/public in __ns__", ["__host__/status=monitor:80"]) == [] && extraRoutes("ingress/public in __ns__", ["/__app__*", "/status"]) == []', en: '`public` routes `/status` to the Service `monitor`, and no path that was not asked for', zh: '`public` 把 `/status` 转发到 Service `monitor`，且不转发题目之外的路径'}
  - {id: exact, points: 3, needs: [nothing-else, exact-rule], run: 'curl -sS -m 3 -H ''Host: __host__'' worker-1:30080/status', prints: all-systems-up, en: '`/status` reaches the Service `monitor`', zh: '`/status` 到达 Service `monitor`'}
