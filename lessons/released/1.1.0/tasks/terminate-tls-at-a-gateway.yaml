# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [clinic, school, hotel]
  app: [booking, portal, reception]
  store: [certificates, pki, security]
wait: '30s'
editions:
  task/1:
  - {id: listener, points: 1, cel: 'custom["Gateway"].byName("__ns__", "edge").spec.listeners.exists(l, l.port == 443 && l.protocol == "HTTPS" && l.tls.certificateRefs.exists(c, c.name == "__app__-tls" && c.namespace == "__store__")) && changes(start.allSecrets.byName("__store__", "__app__-tls"), ["metadata"]) == []', en: 'The Gateway `edge` has an HTTPS listener on port `443`, with the unchanged Secret `__app__-tls` in `__store__`', zh: 'Gateway `edge` 在端口 `443` 上有 HTTPS 监听器，引用了 `__store__` 中未经修改的 Secret `__app__-tls`'}
  - {id: grant, points: 2, cel: 'custom["ReferenceGrant"].exists(g, g.metadata.namespace == "__store__" && g.spec.from.exists(f, f.group == "gateway.networking.k8s.io") && g.spec.to.exists(t, t.group in ["", "core"])) && custom["ReferenceGrant"].filter(g, g.metadata.namespace == "__store__").all(g, g.spec.from.all(f, f.kind == "Gateway" && f.namespace == "__ns__") && g.spec.to.all(t, t.kind == "Secret" && has(t.name) && t.name == "__app__-tls"))', en: 'The ReferenceGrants in `__store__` let Gateways in `__ns__` use the Secret `__app__-tls`, and allow nothing else', zh: '`__store__` 中的 ReferenceGrant 允许 `__ns__` 中的 Gateway 使用 Secret `__app__-tls`，且不允许其他任何引用'}
  - {id: https, points: 3, needs: [listener], run: 'ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath=''{.spec.clusterIP}'') && for path in / /rooms/7; do kubectl -n __store__ get secret __app__-tls -o jsonpath=''{.data.tls\.crt}'' | base64 -d | ssh control-plane "cat > /run/site.crt; curl -sS -m 3 --cacert /run/site.crt --resolve __app__.example.com:443:$ip https://__app__.example.com$path"; done', prints: '^__app__\s+__app__$', en: 'The site answers `/` and `/rooms/7` over HTTPS, with that certificate', zh: '网站使用该证书，通过 HTTPS 响应 `/` 和 `/rooms/7`'}
  - {id: redirect, points: 2, run: 'ip=$(kubectl -n __ns__ get service edge-nginx -o jsonpath=''{.spec.clusterIP}'') && for request in "$ip/" "-X POST $ip/rooms/7"; do ssh control-plane "curl -sS -m 3 -o /dev/null -w ''%{http_code} %{redirect_url}\n'' -H ''Host: __app__.example.com'' $request"; done', prints: '^301 https://__app__\.example\.com(:443)?/\n301 https://__app__\.example\.com(:443)?/rooms/7$', en: 'HTTP requests get a `301` redirect to the same host and path over HTTPS', zh: 'HTTP 请求以 `301` 重定向到 HTTPS，主机和路径不变'}
