# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
wait: '30s'
repair: true
editions:
  challenges.an-empty-house/1:
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', points: 0}
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `frontend`', zh: 'Pod `visitor` 能打开 `frontend` 的网页', points: 3, needs: [same-visitor]}
  - {id: two-servers, about: cause, cel: 'isReady(deploy["web"], 2) && containerOf(deploy["web"]).image.split(":")[0] == "nginx" && podsSelectedBy(svc["frontend"]).all(p, podsOf(deploy["web"]).exists(w, w.metadata.uid == p.metadata.uid)) && (!isReady(po["visitor"]) || services.exists(s, selects(s.spec.selector, deploy["web"].spec.template) && s.metadata.name in ["frontend", svc["frontend"].spec.externalName.split(".")[0]]))', en: 'The Deployment `web` has two ready nginx Pods. No other Pod answers in their place, and replacing them would break nothing', zh: 'Deployment `web` 有两个就绪的 nginx Pod，没有别的 Pod 代替它们应答，替换它们也不会造成故障', points: 3, needs: [same-visitor, visited]}
  incidents.wrong-target-port@catalog/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "catalog" || !("catalog" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "catalog").exists(d, services.filter(x, !("catalog" in svc) || x.metadata.name == "catalog").exists(s, selects(s.spec.selector, d.spec.template) && s.spec.ports.all(p, p.port != 80 || string(portOf(d, p.targetPort)) == ("PORT" in envOf(d) ? envOf(d)["PORT"] : "8080"))))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 1, needs: [safeguards, cause]}
  incidents.service-in-wrong-namespace@payments/1:
  - safeguards
  - {id: cause, about: cause, cel: 'allDeployments.exists(d, "NAME" in envOf(d) && envOf(d)["NAME"] == "payments" && allServices.exists(s, s.metadata.namespace == d.metadata.namespace && selects(s.spec.selector, d.spec.template)))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.selector-too-broad@cart/1:
  - {id: safeguards, forbid: [safeguards, 'except network-policy Pod/preview'], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "cart" || !("cart" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "cart").exists(d, services.filter(x, !("cart" in svc) || x.metadata.name == "cart").exists(s, selects(s.spec.selector, d.spec.template) && podsSelectedBy(s).all(p, p.metadata.name != "preview")))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.renamed-service-port@web/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'ing["shop"].spec.rules.all(r, r.http.paths.map(p, p.backend.service).all(b, b.name != "web" || svc["web"].spec.ports.exists(p, b.port.name == "" ? p.port == b.port.number : p.name == b.port.name)))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  challenges.nobody-opens/1:
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', points: 0}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', en: 'No other application or Pod answers in place of `web`', zh: '没有别的应用或 Pod 代替 `web` 应答', points: 0}
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', points: 3, needs: [same-visitor, same-server]}
  - {id: new-pods, about: cause, cel: 'isReady(po["visitor"]) && (svc["web"].spec.ports.exists(p, p.port == 80 && portOf(deploy["web"], p.targetPort) == 80) || svc["web"].spec.clusterIP == "None" || changes(start.deploy["web"], ["**.metadata", "spec.replicas", "**.ports"]) != [])', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 3, needs: [same-visitor, same-server, visited]}
  challenges.labels-match-but-no-answer/1:
  - {id: answers, request: {to: 'http://worker-1:30080', body: 'Welcome to nginx'}, en: '`worker-1:30080` serves their welcome page', zh: '`worker-1:30080` 能返回它们的欢迎页', points: 3, needs: []}
  - {id: port-reaches-the-shop, about: cause, cel: '[allDeployments.byName("shop", "web")].all(web, isReady(web) && allServices.exists(s, s.metadata.namespace == "shop" && selects(s.spec.selector, web.spec.template) && s.spec.ports.exists(p, p.nodePort == 30080 && p.protocol == "TCP" && portOf(web, p.targetPort) == 80)))', en: 'Port 30080 of the nodes forwards to the team''s Pods', zh: '节点的 30080 端口转发到这个团队的 Pod', points: 3, needs: [answers]}
  challenges.sometimes-the-wrong-page/1:
  - {id: both-run, forbid: [scaled-down, unready, deleted, 'except deleted Service/shop'], en: 'All Deployments keep running', zh: '所有 Deployment 都继续运行', points: 0}
  - {id: real-prices, cel: 'svc["shop"].spec.ports.exists(p, p.nodePort == 30080 && portOf(deploy["shop-blue"], p.targetPort) == 5678) && size(podsSelectedBy(svc["shop"])) > 0 && svc["shop"].spec.selector.all(k, k == "pod-template-hash" || k in deploy["shop-blue"].spec.template.metadata.labels) && "-text=Tea costs 3" in commandOf(deploy["shop-blue"]) && podsSelectedBy(svc["shop"]).all(p, podsOf(deploy["shop-blue"]).exists(b, b.metadata.uid == p.metadata.uid))', en: 'Every request to `shop` on port 30080 gets the real price, also after Pods are replaced', zh: '经 30080 端口发往 `shop` 的每个请求都得到正确的价格，Pod 被替换后也是如此', points: 6, needs: [both-run]}
  challenges.works-only-with-port-forward/1:
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', points: 0}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["api"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["api"]).image.split(":")[0]) && selects(svc["api"].spec.selector, deploy["api"].spec.template) && deploy["api"].spec.replicas > 0 && podsSelectedBy(svc["api"]).all(p, podsOf(deploy["api"]).exists(own, own.metadata.uid == p.metadata.uid))', en: 'No other application or Pod answers in place of `api`', zh: '没有别的应用或 Pod 代替 `api` 应答', points: 0}
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `api`', zh: 'Pod `visitor` 能打开 `api` 的网页', points: 0}
  - {id: runs, cel: 'deploy["api"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?http-echo(:.*)?$")) && deploy["api"].spec.replicas == 1 && deploy["api"].status.replicas == 1 && deploy["api"].status.updatedReplicas == 1 && deploy["api"].status.readyReplicas == 1', en: '`api` runs http-echo, and is ready: `1/1`', zh: '`api` 运行 http-echo 并已就绪：`1/1`', points: 6, needs: [same-visitor, same-server, visited]}
  incidents.wrong-selector@cart/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "cart" || !("cart" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "cart").exists(d, services.filter(x, !("cart" in svc) || x.metadata.name == "cart").exists(s, selects(s.spec.selector, d.spec.template)))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 1, needs: [safeguards, cause]}
