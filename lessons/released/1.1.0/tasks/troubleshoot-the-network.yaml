# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  challenges.what-was-the-name/address: 'svc["web"].spec.clusterIP'
  challenges.one-app-cannot-connect/address: 'svc["web"].spec.clusterIP'
wait: '30s'
repair: true
editions:
  challenges.what-was-the-name/1:
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', points: 0}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', en: 'No other application or Pod answers in place of `web`', zh: '没有别的应用或 Pod 代替 `web` 应答', points: 0}
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', points: 3, needs: [same-visitor, same-server]}
  - {id: new-pods, about: cause, cel: 'allServices.exists(s, s.spec.clusterIP == start.allServices.byName("kube-system", "kube-dns").spec.clusterIP && podsSelectedBy(s).exists(p, isReady(p)))', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 4, needs: [same-visitor, same-server, visited]}
  incidents.overlay-blocked@worker-2/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: '!machines["worker-2"].dropsOverlayFrom.exists(name, name in no) || allConfigmaps.byName("kube-flannel", "kube-flannel-cfg").data["net-conf.json"].matches("host-gw|DirectRouting[^a-z]*true")', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 2, needs: [safeguards, cause]}
  incidents.policy-blocks-caller@payments/1:
  - {id: safeguards, forbid: [safeguards, 'except network-policy Deployment/payments ingress:'], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "payments" || !("payments" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "payments").exists(d, deployments.filter(x, x.metadata.name == "web" || !("web" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "web").exists(w, ["deployment/" + w.metadata.name + " in default", "10.244.0.0/16"].exists(peer, missingTraffic("deployment/" + d.metadata.name + " in default", "from", [peer + " on 8080"]) == [])))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.policy-blocks-dns@web/1:
  - {id: safeguards, forbid: [safeguards, 'except network-policy Deployment/web egress:'], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "web" || !("web" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "web").exists(w, ["deployment/coredns in kube-system", "10.244.0.0/16"].exists(peer, missingTraffic("deployment/" + w.metadata.name + " in default", "to", [peer + " on 53/UDP"]) == []))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.wrong-dns-policy@web/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "web" || !("web" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "web").exists(d, isReady(d) && (podSpecOf(d).dnsPolicy.startsWith("ClusterFirst") || "10.96.0.10" in podSpecOf(d).dnsConfig.nameservers))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.exact-ingress-path@ingress/1:
  - safeguards
  - {id: cause, about: cause, cel: 'missingRoutes("ingressclass/nginx", ["shop.example.com/products", "shop.example.com/cart", "shop.example.com/checkout"]) == []', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  challenges.down-since-the-security-review/1:
  - {id: own-safeguard, about: side-effects, cel: 'isReady(allDaemonsets.byName("kube-system", "kube-network-policies"), 3) && changes(start.allDaemonsets.byName("kube-system", "kube-network-policies"), ["metadata"]) == [] && ["pod/visitor in default", "deployment/web in default", "pods in default"].all(who, extraTraffic(who, "to", ["app=web in default on 80", "any on 53,53/UDP"]) == [])', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', points: 0}
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', points: 0}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', en: 'No other application or Pod answers in place of `web`', zh: '没有别的应用或 Pod 代替 `web` 应答', points: 0}
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', points: 3, needs: [own-safeguard, same-visitor, same-server]}
  - {id: recreated, about: cause, cel: 'isReady(po["visitor"]) && extraTraffic("pod/visitor in default", "to", ["app=web in default on 80", "any on 53"]) != []', en: 'The repair does not depend on a change inside `visitor`', zh: '修复不依赖 `visitor` 容器内部的改动', points: 4, needs: [own-safeguard, same-visitor, same-server, visited]}
  challenges.one-app-cannot-connect/1:
  - {id: by-name, about: side-effects, cel: 'size(podSpecOf(deploy["reports"]).hostAliases) == 0 && commandOf(deploy["reports"]) == commandOf(start.deploy["reports"]) && containerOf(deploy["reports"]).readinessProbe.exec.command.join(" ") .matches("wget .* (http://)?web([.]default([.]svc([.]cluster[.]local[.]?)?)?)?(:80)?/?$")', en: '`reports` still checks `web` by its name, with no fixed IP address', zh: '`reports` 仍然通过名字检查 `web`，没有写死 IP 地址', points: 0}
  - {id: ready, cel: 'deploy["reports"].spec.replicas == 1 && deploy["reports"].status.replicas == 1 && deploy["reports"].status.updatedReplicas == 1 && deploy["reports"].status.readyReplicas == 1', en: '`reports` is ready: `1/1`', zh: '`reports` 已就绪：`1/1`', points: 3, needs: [by-name]}
  - {id: new-pods, about: cause, cel: 'isReady(deploy["reports"]) && changes(start.deploy["reports"]).exists(c, c.contains("spec.dns"))', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 4, needs: [by-name, ready]}
