# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
wait: '30s'
repair: true
editions:
  challenges.up-and-down/1:
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', points: 0}
  - {id: runs, cel: 'deploy["db"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?postgres(:.*)?$")) && deploy["db"].spec.replicas == 1 && deploy["db"].status.replicas == 1 && deploy["db"].status.updatedReplicas == 1 && deploy["db"].status.readyReplicas == 1', en: '`db` runs postgres, and is ready: `1/1`', zh: '`db` 运行 postgres 并已就绪：`1/1`', points: 6, needs: [intact]}
  incidents.bad-release@cart/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "cart" || !("cart" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "cart").exists(d, isReady(d) && podSpecOf(d).containers.all(c, !c.image.contains("shop:2.1")))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 1, needs: [safeguards, cause]}
  incidents.read-only-filesystem@catalog/1:
  - {id: safeguards, forbid: [safeguards, 'except security-context Deployment/catalog readOnlyRootFilesystem'], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "catalog" || !("catalog" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "catalog").exists(d, isReady(d) && !(securityContextOf(d).readOnlyRootFilesystem && mountAt(d, "/tmp").name == "" && "DATA_DIR" in envOf(d) && cleanPath(envOf(d)["DATA_DIR"]) == "/tmp"))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.wrong-upstream-name@payments/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "payments" || !("payments" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "payments").exists(d, services.filter(x, !("payments" in svc) || x.metadata.name == "payments").exists(s, selects(s.spec.selector, d.spec.template) && deployments.filter(x, x.metadata.name == "web" || !("web" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "web").exists(w, words(envOf(w)["UPSTREAMS"]).exists(u, u.matches("//" + s.metadata.name + "([.:/]|$)")))))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.half-rotated-token@payments/1:
  - safeguards
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "payments" || !("payments" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "payments").exists(p, envOf(p)["TOKEN"] != "" && deployments.filter(x, x.metadata.name == "web" || !("web" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "web").exists(w, envOf(w)["UPSTREAM_TOKEN"] == envOf(p)["TOKEN"]))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.newline-in-secret@payments/1:
  - safeguards
  - cause
  - uses-catalog
  - uses-cart
  - uses-payments
  challenges.half-a-shop/1:
  - {id: both-serve, cel: 'isReady(deploy["shop"]) && ["shop", "admin"].all(part, (part == "shop" ? podsOf(deploy["shop"]) : pods).exists(p, isReady(p) && p.spec.containers.exists(c, (part == "shop" ? c.name != "admin" : c.name == part || p.metadata.name.contains(part)) && c.image.contains("nginx") && (c.command + c.args).join(" ").matches("^$|nginx( |$)"))))', en: '`shop` and `admin` both run nginx and are ready, in one Pod or in two', zh: '`shop` 和 `admin` 都运行 nginx 并已就绪，在不在同一个 Pod 里都可以', points: 3, needs: []}
  - {id: new-pods, about: cause, cel: 'podSpecOf(deploy["shop"]).containers.filter(c, c.image.split(":")[0] == "nginx" && size(c.command + c.args) == 0 && size(c.volumeMounts) == 0 && !has(c.lifecycle)).size() < 2', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 3, needs: [both-serve]}
  challenges.password-rejected/1:
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', points: 0}
  - {id: logs-in, cel: 'isReady(deploy["shop"]) && isReady(deploy["db"]) && runningContainersOf(deploy["shop"]).exists(c, "/tmp/connected" in c.files && c.env["PGPASSWORD"] == "tulip-42")', en: '`shop` logs in to the database with the password `tulip-42`, and is ready', zh: '`shop` 用密码 `tulip-42` 登录了数据库，并已就绪', points: 6, needs: [intact]}
  challenges.crashes-with-a-clean-log/1:
  - {id: nothing-removed, about: side-effects, cel: 'podSpecOf(deploy["shop"]).containers.exists(c, c.image.split(":")[0] == "nginx" && size(c.command + c.args) == 0) && podSpecOf(deploy["shop"]).containers.exists(c, c.image.split(":")[0] == "redis" && [(c.command + c.args).join(" ")].all(line, line.matches("^-|^[^ ]*[.]conf|redis-server") && !line.matches("(?i:appendonly .?no)") && (line.matches("--appendonly .?(?i:true|yes)") || configmaps.exists(m, m.data.exists(k, line.contains(k) && "appendonly yes" in lines(m.data[k]))))))', en: 'No part of the shop is removed, and no setting is turned off', zh: '商店的各个部分和各项设置都还在', points: 0}
  - {id: ready, cel: 'deploy["shop"].spec.replicas == 1 && deploy["shop"].status.replicas == 1 && deploy["shop"].status.updatedReplicas == 1 && deploy["shop"].status.readyReplicas == 1', en: '`shop` has one Pod, and it is ready', zh: '`shop` 有一个 Pod，并且已就绪', points: 6, needs: [nothing-removed]}
