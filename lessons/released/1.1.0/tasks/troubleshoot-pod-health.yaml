# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
wait: '30s'
repair: true
editions:
  challenges.left-outside/1:
  - {id: safeguards, forbid: [safeguards], en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', points: 0}
  - {id: ready, cel: 'deploy["web"].spec.replicas == 2 && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', en: '`web` is ready: `2/2`', zh: '`web` 已就绪：`2/2`', points: 0}
  - {id: serves, request: {to: svc/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', points: 3, needs: [safeguards, ready]}
  - {id: newcomers, about: cause, cel: 'changes(start.deploy["web"], ["**.metadata", "spec.replicas", "**.ports", "**.initialDelaySeconds", "**.periodSeconds", "**.timeoutSeconds", "**.failureThreshold"]) != [] && podsOf(deploy["web"]).exists(p, !(p.metadata.name in start.po) && isReady(p))', en: 'Newly created Pods become ready, too', zh: '新建的 Pod 也能就绪', points: 3, needs: [safeguards, ready, serves]}
  incidents.wrong-readiness-path@cart/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "cart" || !("cart" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "cart").exists(d, isReady(d))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 1, needs: [safeguards, cause]}
  incidents.early-liveness-probe@catalog/1:
  - {id: safeguards, forbid: [safeguards, 'except probe Deployment/catalog livenessProbe'], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "catalog" || !("catalog" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "catalog").exists(d, isReady(d))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.hung-process@payments/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "payments" || !("payments" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "payments").exists(d, isReady(d))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.loopback-address@cart/1:
  - safeguards
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "cart" || !("cart" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "cart").exists(d, isReady(d) && !("BIND" in envOf(d) && envOf(d)["BIND"].matches("^(127[.]|localhost)")))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  challenges.no-morning-person/1:
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', points: 0}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', en: 'No other application or Pod answers in place of `web`', zh: '没有别的应用或 Pod 代替 `web` 应答', points: 0}
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', points: 0}
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', points: 3, needs: [same-visitor, same-server, intact]}
  - {id: new-pods, about: cause, cel: 'isReady(po["visitor"]) && podSpecOf(deploy["web"]).containers.all(c, !has(c.livenessProbe) || has(c.startupProbe) && c.startupProbe.initialDelaySeconds + c.startupProbe.periodSeconds * c.startupProbe.failureThreshold >= 60 || (has(c.startupProbe) ? c.startupProbe.initialDelaySeconds : 0) + c.livenessProbe.initialDelaySeconds + c.livenessProbe.periodSeconds * c.livenessProbe.failureThreshold >= 60)', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 3, needs: [same-visitor, same-server, intact, visited]}
