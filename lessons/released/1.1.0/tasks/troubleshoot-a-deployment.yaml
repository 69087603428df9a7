# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
wait: '30s'
repair: true
editions:
  challenges.never-heard-of-it/1:
  - {id: runs, cel: 'deploy["web"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?nginx(:.*)?$")) && deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', en: '`web` runs nginx, and is ready: `1/1`', zh: '`web` 运行 nginx 并已就绪：`1/1`', points: 0}
  - {id: serves, request: {to: deploy/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', points: 6, needs: [runs]}
  incidents.missing-image-tag@catalog/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "catalog" || !("catalog" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "catalog").exists(d, isReady(d) && podsOf(d).all(p, containerOf(p).image == containerOf(d).image))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 1, needs: [safeguards, cause]}
  incidents.missing-config-key@cart/1:
  - safeguards
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "cart" || !("cart" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "cart").exists(d, isReady(d) && containerOf(d).env.all(e, e.name != "MEMORY_MB" || envOf(d)["MEMORY_MB"] != ""))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.scaled-to-zero@payments/1:
  - safeguards
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "payments" || !("payments" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "payments").exists(d, isReady(d))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  challenges.not-a-word/1:
  - {id: runs, cel: 'deploy["web"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?nginx(:.*)?$")) && deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', en: '`web` runs nginx, and is ready: `1/1`', zh: '`web` 运行 nginx 并已就绪：`1/1`', points: 0}
  - {id: serves, request: {to: deploy/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', points: 6, needs: [runs]}
  challenges.any-minute-now/1:
  - {id: own-safeguard, about: side-effects, cel: 'podSpecOf(deploy["web"]).initContainers.exists(c, (c.command + c.args).join(" ").matches("(nslookup|nc|getent|redis-cli) (.* )?(db|database)") || services.exists(s, (c.command + c.args).join(" ").contains("nslookup " + s.metadata.name))) && podSpecOf(deploy["web"]).initContainers.exists(c, !(c.command + c.args).join(" ").matches("[|][|] *(true|:|exit 0) *(;|$)"))', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', points: 0}
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', points: 3, needs: [own-safeguard]}
  - {id: real-database, about: cause, cel: 'isReady(deploy["database"]) && services.exists(s, selects(s.spec.selector, deploy["database"].spec.template) && (s.spec.clusterIP == "None" || s.spec.ports.exists(p, portOf(deploy["database"], p.targetPort) == 6379)) && services.exists(a, s.metadata.name in [a.metadata.name, a.spec.externalName.split(".")[0]] && podSpecOf(deploy["web"]).initContainers.exists(c, (c.command + c.args).join(" ").matches(" " + a.metadata.name + "([ .;:]|$)"))))', en: '`web` has found the real database, which listens on port 6379', zh: '`web` 找到了真正的数据库（它监听 6379 端口）', points: 3, needs: [own-safeguard, ready]}
  challenges.stuck-after-review/1:
  - {id: safeguards, forbid: [safeguards], en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', points: 0}
  - {id: runs, cel: 'deploy["worker"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?busybox(:.*)?$")) && deploy["worker"].spec.replicas == 1 && deploy["worker"].status.replicas == 1 && deploy["worker"].status.updatedReplicas == 1 && deploy["worker"].status.readyReplicas == 1', en: '`worker` runs busybox, and is ready: `1/1`', zh: '`worker` 运行 busybox 并已就绪：`1/1`', points: 6, needs: [safeguards]}
  challenges.update-does-not-arrive/1:
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', points: 0}
  - {id: updated, cel: 'deploy["web"].spec.template.spec.containers[0].image == "nginx:1.31" && deploy["web"].status.observedGeneration == deploy["web"].metadata.generation && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', en: 'Both Pods of `web` run `nginx:1.31`', zh: '`web` 的两个 Pod 都运行 `nginx:1.31`', points: 3, needs: [intact]}
  - {id: new-pods, about: cause, cel: '!("NET_ADMIN" in securityContextOf(deploy["web"]).capabilities.add)', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 3, needs: [intact, updated]}
  challenges.out-of-the-blue/1:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', points: 3, needs: []}
  - {id: knows-its-colour, about: cause, cel: 'envSourcesOf(deploy["web"])["COLOUR"].startsWith("ConfigMap/settings/") && envOf(deploy["web"])["COLOUR"] == "blue" && runningContainersOf(deploy["web"]).exists(c, c.env["COLOUR"] == "blue")', en: 'The container gets `blue` from `settings`, in the variable `COLOUR`', zh: '容器的变量 `COLOUR` 从 `settings` 得到了值 `blue`', points: 3, needs: [ready]}
