# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  challenges.the-third-man/waiting: 'pods.filter(p, p.status.conditions.exists(c, c.reason == "Unschedulable"))'
wait: '30s'
repair: true
editions:
  challenges.in-mid-sentence/1:
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', points: 0}
  - {id: runs, cel: 'deploy["report"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?stress(:.*)?$")) && deploy["report"].spec.replicas == 1 && deploy["report"].status.replicas == 1 && deploy["report"].status.updatedReplicas == 1 && deploy["report"].status.readyReplicas == 1', en: '`report` runs stress, and is ready: `1/1`', zh: '`report` 运行 stress 并已就绪：`1/1`', points: 3, needs: [intact]}
  - {id: unedited-pods, about: cause, forbid: [edited-pod], en: 'No Pod was changed by hand, so new Pods will behave the same', zh: '没有 Pod 被手动修改，新建的 Pod 也会有同样的表现', points: 3, needs: [intact, runs]}
  incidents.out-of-memory@catalog/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "catalog" || !("catalog" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "catalog").exists(d, isReady(d) && (!("memory" in containerOf(d).resources.limits) || !("MEMORY_MB" in envOf(d)) || quantity(containerOf(d).resources.limits["memory"]).isGreaterThan(quantity("0" + envOf(d)["MEMORY_MB"].trim() + "Mi"))))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 1, needs: [safeguards, cause]}
  incidents.cpu-throttled@cart/1:
  - safeguards
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "cart" || !("cart" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "cart").exists(d, isReady(d) && (!("cpu" in containerOf(d).resources.limits) || quantity(containerOf(d).resources.limits["cpu"]).isGreaterThan(quantity("15m"))))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.request-too-high@payments/1:
  - safeguards
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "payments" || !("payments" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "payments").exists(d, isReady(d) && podSpecOf(d).containers.all(c, !("cpu" in c.resources.requests) || quantity(c.resources.requests["cpu"]).isLessThan(quantity("200"))))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.quota-exceeded@cart/1:
  - {id: safeguards, forbid: [safeguards, 'except quota Namespace/default pods'], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "cart" || !("cart" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "cart").exists(d, isReady(d)) && resourcequotas.all(q, !("pods" in q.spec.hard) || !quantity(q.spec.hard["pods"]).isLessThan(quantity(q.status.used["pods"])))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  challenges.nobody-is-ill/1:
  - {id: safeguards, forbid: [safeguards], en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', points: 0}
  - {id: ready, cel: 'deploy["web"].spec.replicas == 3 && deploy["web"].status.replicas == 3 && deploy["web"].status.updatedReplicas == 3 && deploy["web"].status.readyReplicas == 3', en: '`web` is ready: `3/3`', zh: '`web` 已就绪：`3/3`', points: 3, needs: [safeguards]}
  - {id: new-pods, about: cause, cel: 'resourcequotas.all(q, has(q.spec.scopeSelector) || size(q.spec.scopes) > 0 || ["pods", "count/pods"].all(k, !(k in q.spec.hard) || quantity(q.spec.hard[k]).asInteger() >= 3))', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 3, needs: [safeguards, ready]}
  challenges.the-third-man/1:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 3 && deploy["web"].status.replicas == 3 && deploy["web"].status.updatedReplicas == 3 && deploy["web"].status.readyReplicas == 3', en: '`web` is ready: `3/3`', zh: '`web` 已就绪：`3/3`', points: 0}
  - {id: serves, request: {to: deploy/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', points: 3, needs: [ready]}
  - {id: unedited-pods, about: cause, forbid: [edited-pod], en: 'No Pod was changed by hand, so new Pods will behave the same', zh: '没有 Pod 被手动修改，新建的 Pod 也会有同样的表现', points: 3, needs: [ready, serves]}
