# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [travel, rental, ferry]
  app: [trips, offers, seats]
  header: [{name: X-Track, value: preview}, {name: X-Team, value: qa}, {name: X-Channel, value: beta}]
  path: [pay, checkout, refunds]
  share: [{stable: '85', canary: '15'}, {stable: '80', canary: '20'}, {stable: '75', canary: '25'}]
wait: '20s'
editions:
  task/1:
  - {id: services-kept, points: 0, about: side-effects, cel: 'changes(start.allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name in ["stable", "canary"]), ["metadata"]) == []', en: 'The Services `stable` and `canary` are unchanged', zh: 'Service `stable` 和 `canary` 没有改动'}
  - {id: both-answer, points: 0, run: 'ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath=''{.spec.clusterIP}'') && ssh control-plane "curl -sS -m 2 -H ''Host: __app__.example.com'' -H ''__header.name__: no-__header.value__'' ''http://$ip/__path__-help?n=[1-80]''" | sort -u', prints: '^canary\s+stable$', en: 'Both versions answer requests for `/__path__-help` that have another value in `__header.name__`', zh: '`__header.name__` 为其他值时，对 `/__path__-help` 的请求由两个版本共同响应'}
  - {id: fixed-path, points: 2, needs: [services-kept], cel: 'missingRoutes("gateway/edge in __ns__", ["__app__.example.com/__path__*=stable:80"]) == []', en: '`/__path__` and the paths below it go only to `stable`, with any headers', zh: '无论带有什么请求头，`/__path__` 及其下级路径都只转发到 `stable`'}
  - {id: testers, points: 2, needs: [services-kept, both-answer], run: 'ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath=''{.spec.clusterIP}'') && for request in "''http://$ip/?n=[1-20]''" "-X POST ''http://$ip/items/[1-20]''"; do ssh control-plane "curl -sS -m 2 -H ''Host: __app__.example.com'' -H ''__header.name__: __header.value__'' $request"; done | sort -u', prints: '^canary$', en: 'On other paths, only `canary` answers requests with `__header.name__: __header.value__`', zh: '在其他路径上，带有 `__header.name__: __header.value__` 的请求只由 `canary` 响应'}
  - {id: share, points: 2, needs: [services-kept, both-answer], cel: '[custom["HTTPRoute"].byName("__ns__", "__app__").spec.rules.filter(r, size(r.matches) == 0 || r.matches.exists(m, m.path.type == "PathPrefix" && m.path.value == "/" && (!has(m.headers) || size(m.headers) == 0) && !has(m.method)))[0]] .all(r, size(r.backendRefs.filter(b, b.weight > 0)) == 2 && r.backendRefs.exists(a, a.name == "stable" && a.weight > 0 && r.backendRefs.exists(b, b.name == "canary" && a.weight * __share.canary__ == b.weight * __share.stable__)))', en: 'The rule for the remaining requests weights `stable` and `canary` as __share.stable__ to __share.canary__', zh: '处理剩余请求的规则把 `stable` 和 `canary` 的权重设为 __share.stable__ 比 __share.canary__'}
