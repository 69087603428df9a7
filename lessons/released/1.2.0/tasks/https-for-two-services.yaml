# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [library, museum, cinema]
  site: [tickets, members, events]
  path: [api, data, rpc]
wait: '20s'
editions:
  task/3:
  - {id: secret, points: 1, lesson: secrets, cel: 'allSecrets.byName("__ns__", "__site__-tls").type == "kubernetes.io/tls" && fromBase64(allSecrets.byName("__ns__", "__site__-tls").data["tls.crt"]).trim() == start.machines["control-plane"].files["/opt/tls/site.crt"].trim() && fromBase64(allSecrets.byName("__ns__", "__site__-tls").data["tls.key"]).trim() == start.machines["control-plane"].files["/opt/tls/site.key"].trim()', en: 'The TLS Secret `__site__-tls` in `__ns__` has the given certificate and key', zh: '`__ns__` 中的 TLS Secret `__site__-tls` 保存着给定的证书和私钥'}
  - {id: ingress, points: 1, cel: 'size(allIngresses.byName("__ns__", "site").spec.rules) > 0 && allIngresses.byName("__ns__", "site").spec.rules.all(r, r.host == "__site__.example.com")', en: 'The rules of the Ingress `site` are for `__site__.example.com`, and for no other host', zh: 'Ingress `site` 的规则只针对 `__site__.example.com`'}
  - {id: all-paths, points: 0, cel: 'missingRoutes("ingress/site in __ns__", ["__site__.example.com/*=frontend:80", "__site__.example.com/__path__*=backend:8080"]) == []', en: 'The Ingress `site` sends `/__path__` and all paths below it to `backend`, and all others to `frontend`', zh: 'Ingress `site` 把 `/__path__` 及其下的所有路径转发到 `backend`，其他路径转发到 `frontend`'}
  - {id: routes, points: 3, needs: [all-paths], run: "for path in / /__path__-docs /__path__ /__path__/v1; do\n  echo $path: $(curl -sk -m 3 --resolve __site__.example.com:30443:192.168.56.11 https://__site__.example.com:30443$path | head -2)\ndone\n", values: {'/': frontend, '/__path__-docs': frontend, '/__path__': backend, '/__path__/v1': backend}, en: '`frontend` answers `/` and `/__path__-docs`; `backend` answers `/__path__` and `/__path__/v1`', zh: '`/` 和 `/__path__-docs` 由 `frontend` 响应，`/__path__` 和 `/__path__/v1` 由 `backend` 响应'}
  - {id: uses-secret, points: 0, assert: {kind: Ingress, metadata: {name: site, namespace: __ns__}, spec: {tls: [{secretName: __site__-tls}]}}, en: 'The Ingress `site` refers to the Secret `__site__-tls`', zh: 'Ingress `site` 引用了 Secret `__site__-tls`'}
  - {id: certificate, points: 2, needs: [uses-secret], run: 'ssh control-plane curl -sS -m 3 -o /dev/null --cacert /opt/tls/site.crt https://__site__.example.com:30443/', en: 'The site presents the certificate `/opt/tls/site.crt`', zh: '网站出示的是证书 `/opt/tls/site.crt`'}
