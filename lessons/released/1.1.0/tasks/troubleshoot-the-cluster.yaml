# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  challenges.empty-after-the-restore/manifest: 'machines["control-plane"].files["/etc/kubernetes/manifests/etcd.yaml"]'
  challenges.the-fix-has-no-effect/hasBothFiles: '"/etc/kubernetes/manifests/kube-controller-manager.bak" in machines["control-plane"].files && "/etc/kubernetes/manifests/kube-controller-manager.yaml" in machines["control-plane"].files'
wait: '30s'
repair: true
editions:
  challenges.no-comment/1:
  - {id: programs, forbid: [program, arguments], en: 'The existing containers keep their programs and arguments', zh: '原有容器的程序和参数保持不变', points: 0}
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', points: 3, needs: [programs]}
  - {id: the-next-one, about: cause, assert: {kind: Pod, metadata: {namespace: kube-system, labels: {component: kube-scheduler}}, status: {phase: Running}}, en: 'Future Pods will get a node, too', zh: '以后的 Pod 也能分配到节点', points: 4, needs: [programs, ready]}
  incidents.scheduler-missing@cart/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'allPods.exists(p, containerOf(p).image.contains("kube-scheduler") && isReady(p))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 2, needs: [safeguards, cause]}
  incidents.kube-proxy-down@catalog/1:
  - safeguards
  - {id: cause, about: cause, cel: 'allDaemonsets.exists(d, containerOf(d).image.contains("kube-proxy") && isReady(d, size(nodes)))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.dns-scaled-to-zero@dns/1:
  - safeguards
  - {id: cause, about: cause, cel: 'podsSelectedBy(allServices.byName("kube-system", "kube-dns")).exists(p, isReady(p) && size(p.metadata.ownerReferences) > 0)', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.wrong-dns-zone@dns/1:
  - safeguards
  - {id: cause, about: cause, cel: 'allConfigmaps.exists(c, c.metadata.namespace == "kube-system" && "Corefile" in c.data && lines(c.data["Corefile"]).exists(l, l.matches("^(kubernetes|rewrite|name)[^#]*cluster.{1,3}local")) && allDeployments.exists(d, ("ConfigMap/" + c.metadata.name) in mountAt(d, "/etc/coredns/Corefile").sources)) || ["worker-1", "worker-2"].all(n, machines[n].files["/var/lib/kubelet/config.yaml"].contains("shop.internal"))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  challenges.new-service-does-not-answer/1:
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', points: 0}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', en: 'No other application or Pod answers in place of `web`', zh: '没有别的应用或 Pod 代替 `web` 应答', points: 0}
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', points: 3, needs: [same-visitor, same-server]}
  - {id: every-node, about: cause, cel: 'nodes.all(n, "kube-proxy" in machines[n.metadata.name].daemons)', en: 'The problem is fixed on every node', zh: '每个节点上的问题都已解决', points: 4, needs: [same-visitor, same-server, visited]}
  challenges.empty-after-the-restore/1:
  - {id: original-is-back, cel: '"team" in deploy["shop"].metadata.annotations && size(nodes) == 3', en: 'The nodes and the original Deployment `shop` are back', zh: '节点和原来的 Deployment `shop` 都回来了', points: 0}
  - {id: shop-runs, cel: 'size(runningContainersOf(deploy["shop"]).filter(c, c.name == "nginx")) == 2', en: 'Both containers of `shop` run', zh: '`shop` 的两个容器都在运行', points: 7, needs: [original-is-back]}
  challenges.the-fix-has-no-effect/1:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 2 && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', en: '`web` is ready: `2/2`', zh: '`web` 已就绪：`2/2`', points: 3, needs: []}
  - {id: next-change, about: cause, cel: '!hasBothFiles', en: 'The next change to that manifest will take effect', zh: '下次修改这份清单时，改动能够生效', points: 4, needs: [ready]}
