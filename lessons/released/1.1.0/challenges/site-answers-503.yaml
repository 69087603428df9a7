# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: page-loads, cel: 'requests.exists(r, r.host == "shop.example.com" && r.ingress != "" && r.body.contains("Welcome to nginx"))', en: 'You have loaded the page at `shop.example.com:30080`, with `curl` or the browser', zh: '已用 `curl` 或浏览器打开 `shop.example.com:30080` 的网页', enFail: '', zhFail: ''}
  - {id: same-shop, about: side-effects, cel: 'deploy["shop"].spec.replicas > 0 && services.exists(s, selects(s.spec.selector, deploy["shop"].spec.template) && ingresses.exists(i, i.spec.defaultBackend.service.name == s.metadata.name || i.spec.rules.exists(r, r.http.paths.exists(p, p.backend.service.name == s.metadata.name && p.pathType != "Exact"))))', en: 'The whole site still belongs to the Deployment `shop`', zh: '整个网站仍然由 Deployment `shop` 负责', enFail: '', zhFail: ''}
