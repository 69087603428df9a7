# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [weather, transit, parking]
  site: [maps, city, live]
  exact: [status, uptime, health]
  prefix: [v1, v2, public]
  port: [8080, 8000, 3000]
wait: '30s'
editions:
  task/2:
  - {id: gateway, points: 1, assert: {apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: edge, namespace: __ns__}, spec: {listeners: [{port: 80, protocol: HTTP}]}, status: {conditions: [{type: Programmed, status: 'True'}]}}, en: 'The Gateway `edge` has an HTTP listener on port `80`, and is `Programmed`', zh: 'Gateway `edge` 在端口 `80` 上有 HTTP 监听器，且状态为 `Programmed`'}
  - {id: site-answers, points: 1, request: {to: svc/edge-nginx, namespace: __ns__, port: 80, host: __site__.example.com, path: '/about', body: pages}, en: '`pages` answers `__site__.example.com/about` through the Gateway', zh: '`pages` 通过 Gateway 响应 `__site__.example.com/about`'}
  - {id: api-answers, points: 0, request: {to: svc/edge-nginx, namespace: __ns__, port: 80, host: api.example.com, path: '/__prefix__/stops', body: 'Hostname: api-'}, en: '`api` answers `api.example.com/__prefix__/stops` through the Gateway', zh: '`api` 通过 Gateway 响应 `api.example.com/__prefix__/stops`'}
  - {id: same-routes, points: 2, needs: [gateway], cel: 'missingRoutes("gateway/edge in __ns__", ["__site__.example.com/*=pages:__port__", "__site__.example.com/__exact__=api:80", "api.example.com/__prefix__*=api:80"]) == [] && changes(start.allServices.filter(s, s.metadata.namespace == "__ns__"), ["metadata"]) == []', en: 'Each host and path of the Ingresses goes to the same, unchanged Service', zh: 'Ingress 中的每个主机和路径都转发到原来的 Service，且 Service 没有改动'}
  - {id: nothing-else, points: 1, needs: [site-answers, api-answers], cel: 'extraRoutes("gateway/edge in __ns__", ["__site__.example.com/*", "api.example.com/__prefix__*"]) == []', en: 'The Gateway routes no other host, and on `api.example.com` only `/__prefix__` and the paths below it', zh: 'Gateway 不转发其他主机的请求，在 `api.example.com` 上只转发 `/__prefix__` 及其下级路径'}
  - {id: rewrite, points: 2, run: "ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath='{.spec.clusterIP}') || exit\nfor path in /__prefix__/stops /__prefix__/lines/7; do\n  echo $path: $(ssh control-plane \"curl -sS -m 2 -H 'Host: api.example.com' $ip$path\" | grep -oE '^GET [^ ]*|<title>[^<]*')\ndone\n", values: {'/__prefix__/stops': 'GET /stops', '/__prefix__/lines/7': 'GET /lines/7'}, en: 'For `/__prefix__/stops` and `/__prefix__/lines/7`, the backend receives `/stops` and `/lines/7`', zh: '请求 `/__prefix__/stops` 和 `/__prefix__/lines/7` 时，后端收到的是 `/stops` 和 `/lines/7`'}
  - {id: ingresses-deleted, points: 1, needs: [site-answers, api-answers], cel: '!allIngresses.exists(i, i.metadata.namespace == "__ns__" && i.metadata.name in ["site", "api"])', en: 'The Ingresses `site` and `api` are deleted', zh: 'Ingress `site` 和 `api` 已删除'}
