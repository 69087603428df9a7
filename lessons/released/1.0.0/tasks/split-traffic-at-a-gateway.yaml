# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [retail, market, outlet]
  app: [cart, wishlist, basket]
  weight: [{old: '80', new: '20'}, {old: '70', new: '30'}, {old: '75', new: '25'}]
wait: '30s'
editions:
  task/1:
  - {id: gateway, points: 2, assert: {apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: edge, namespace: __ns__}, spec: {listeners: [{port: 80, protocol: HTTP}]}, status: {conditions: [{type: Programmed, status: 'True'}]}}, en: 'The Gateway `edge` has an HTTP listener on port `80`, and is `Programmed`', zh: 'Gateway `edge` 在端口 `80` 上有 HTTP 监听器，且状态为 `Programmed`'}
  - {id: weights, points: 2, cel: 'custom["HTTPRoute"].exists(r, r.metadata.namespace == "__ns__" && r.metadata.name == "__app__" && r.spec.rules.all(u, size(u.backendRefs) == 2 && u.backendRefs.exists(a, a.name == "__app__-v1" && a.weight > 0 && u.backendRefs.exists(b, b.name == "__app__-v2" && a.weight * __weight.new__ == b.weight * __weight.old__))))', en: 'The HTTPRoute `__app__` weights `__app__-v1` and `__app__-v2` as __weight.old__ to __weight.new__, within one rule', zh: 'HTTPRoute `__app__` 在同一条规则中把 `__app__-v1` 和 `__app__-v2` 的权重设为 __weight.old__ 比 __weight.new__'}
  - {id: both-answer, points: 2, needs: [gateway], run: 'ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath=''{.spec.clusterIP}'') && ssh control-plane "curl -sS -m 2 -H ''Host: __app__.example.com'' ''http://$ip/api/items?n=[1-50]''" | sort -u', prints: '^v1\s+v2$', en: 'Requests for `__app__.example.com/api/items` are answered by both versions, without errors', zh: '对 `__app__.example.com/api/items` 的请求由两个版本共同响应，且没有错误'}
  - {id: nothing-else, points: 2, needs: [gateway], run: 'ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath=''{.spec.clusterIP}'') && for url in __app__.example.com/api __app__.example.com/ other.example.com/api; do ssh control-plane "curl -s -m 2 -o /dev/null -w ''$url %{http_code}\n'' -H ''Host: ${url%%/*}'' http://$ip/${url#*/}"; done', prints: '^\S+ (200|500)\s+\S+ 404\s+\S+ 404$', en: 'The route matches `/api` on `__app__.example.com`; other paths and other hosts get `404`', zh: '路由匹配 `__app__.example.com` 上的 `/api`，其他路径和其他主机返回 `404`'}
  task/2:
  - gateway
  - weights
  - both-answer
  - {id: nothing-else, points: 2, needs: [gateway], cel: 'missingRoutes("httproute/__app__ in __ns__", ["__app__.example.com/api*"]) == [] && extraRoutes("httproute/__app__ in __ns__", ["__app__.example.com/api*"]) == [] && custom["HTTPRoute"].byName("__ns__", "__app__").spec.parentRefs.exists(p, p.name == "edge") && custom["HTTPRoute"].byName("__ns__", "__app__").spec.rules.exists(r, r.matches.exists(m, !has(m.method)))', en: 'The route is attached to `edge`, and matches only `/api` and the paths below it on `__app__.example.com`, with any method', zh: '路由已挂接到 `edge`，且只匹配 `__app__.example.com` 上的 `/api` 及其下级路径，不限请求方法'}
