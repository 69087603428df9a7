# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  challenges.not-ready-after-a-reboot/allReady: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))'
wait: '30s'
repair: true
editions:
  challenges.a-ghost/1:
  - {id: the-same-one, about: side-effects, cel: 'no["worker-1"].metadata.uid == start.no["worker-1"].metadata.uid', en: 'The node `worker-1` was never deleted', zh: '节点 `worker-1` 没有被删除过', points: 0}
  - {id: schedulable, forbid: [cordoned], en: 'No node is left cordoned', zh: '没有节点仍处于封锁状态', points: 0}
  - {id: all-report, cel: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))', en: 'All three nodes are `Ready`', zh: '三个节点都是 `Ready`', points: 7, needs: [the-same-one, schedulable]}
  incidents.kubelet-stopped@payments/1:
  - {id: safeguards, forbid: [safeguards], en: 'The shop keeps its safeguards', zh: '商店原有的防护措施都还在', points: 0}
  - {id: cause, about: cause, cel: 'isReady(no["worker-2"])', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - {id: uses-catalog, request: {to: ingress/shop, host: shop.example.com, path: '/products', body: 'uses catalog'}, en: 'Then `/products` answers `uses catalog`', zh: '且 `/products` 的响应包含 `uses catalog`', points: 1, needs: [safeguards, cause]}
  - {id: uses-cart, request: {to: ingress/shop, host: shop.example.com, path: '/cart', body: 'uses cart'}, en: 'Then `/cart` answers `uses cart`', zh: '且 `/cart` 的响应包含 `uses cart`', points: 1, needs: [safeguards, cause]}
  - {id: uses-payments, request: {to: ingress/shop, host: shop.example.com, path: '/checkout', body: 'uses payments'}, en: 'Then `/checkout` answers `uses payments`', zh: '且 `/checkout` 的响应包含 `uses payments`', points: 2, needs: [safeguards, cause]}
  incidents.node-left-cordoned@catalog/1:
  - safeguards
  - {id: cause, about: cause, cel: '!no["worker-1"].spec.unschedulable', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  incidents.untolerated-taint@payments/1:
  - safeguards
  - {id: cause, about: cause, cel: 'deployments.filter(x, x.metadata.name == "payments" || !("payments" in deploy) && "NAME" in envOf(x) && envOf(x)["NAME"] == "payments").exists(d, isReady(d) && no["worker-2"].spec.taints.all(t, t.key != "dedicated" || t.effect == "PreferNoSchedule" || tolerates(d, t.key + "=" + t.value + ":" + t.effect)))', en: 'The cause is fixed', zh: '故障原因已消除', points: 3, needs: [safeguards]}
  - uses-catalog
  - uses-cart
  - uses-payments
  challenges.the-morning-after/1:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', points: 3, needs: []}
  - {id: nobody-forgotten, about: cause, cel: 'size(nodes) == 3 && nodes.all(n, !n.spec.unschedulable && isReady(n)) && changes(start.nodes, ["metadata", "spec.unschedulable"]) == []', en: 'Every node is back to normal', zh: '所有节点都恢复正常', points: 4, needs: [ready]}
  challenges.two-empty-machines/1:
  - {id: control-plane-reserved, about: side-effects, cel: 'no["control-plane"].spec.taints.exists(t, t.key == "node-role.kubernetes.io/control-plane" && t.effect == "NoSchedule") && podsOf(deploy["web"]).all(p, p.spec.nodeName != "control-plane")', en: 'The node `control-plane` stays reserved for the cluster''s own components', zh: '节点 `control-plane` 仍然只供集群自身的组件使用', points: 0}
  - {id: ready, cel: 'deploy["web"].spec.replicas == 2 && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', en: '`web` is ready: `2/2`', zh: '`web` 已就绪：`2/2`', points: 0}
  - {id: serves, request: {to: deploy/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', points: 3, needs: [control-plane-reserved, ready]}
  - {id: scheduled, about: cause, cel: 'podSpecOf(deploy["web"]).nodeName == "" && (podsOf(deploy["web"]).all(p, p.spec.nodeName in ["", "control-plane"]) || ["worker-1", "worker-2"].exists(n, no[n].spec.taints.all(t, t.effect == "PreferNoSchedule" || tolerates(deploy["web"], t.key + "=" + t.value + ":" + t.effect))))', en: 'The scheduler still chooses the nodes for `web`, and new Pods need no manual change', zh: '`web` 的节点仍由调度器选择，新建的 Pod 也无需手动修改', points: 4, needs: [control-plane-reserved, ready, serves]}
  challenges.a-picky-database/1:
  - {id: got-its-wish, about: side-effects, cel: 'podsOf(deploy["db"]).all(p, p.spec.nodeName in ["", "worker-2"]) && !allowsNode(deploy["db"], no["worker-1"])', en: '`db` cannot run on a node without a fast disk', zh: '`db` 不会运行在没有高速磁盘的节点上', points: 0}
  - {id: programs, forbid: [program, arguments], en: 'The existing containers keep their programs and arguments', zh: '原有容器的程序和参数保持不变', points: 0}
  - {id: ready, cel: 'deploy["db"].spec.replicas == 1 && deploy["db"].status.replicas == 1 && deploy["db"].status.updatedReplicas == 1 && deploy["db"].status.readyReplicas == 1', en: '`db` is ready: `1/1`', zh: '`db` 已就绪：`1/1`', points: 7, needs: [got-its-wish, programs]}
  challenges.not-ready-after-a-reboot/1:
  - {id: all-ready, cel: allReady, en: 'All three nodes are `Ready`', zh: '三个节点都是 `Ready`', points: 3, needs: []}
  - {id: lasts, about: cause, cel: 'allReady && (lines(machines["worker-2"].files["/etc/fstab"]).all(l, !l.startsWith("/swap") || l.contains("noauto")) || !("/swap.img" in machines["worker-2"].files) || fromYaml(machines["worker-2"].files["/var/lib/kubelet/config.yaml"]).exists(c, c.failSwapOn == false) || lines(machines["worker-2"].files["/etc/default/kubelet"]).exists(l, l.matches("^[^#]*--fail-swap-on=false")) || lines(machines["worker-2"].files["/var/lib/kubelet/kubeadm-flags.env"]).exists(l, l.matches("^[^#]*--fail-swap-on=false")))', en: 'The repair will survive the next reboot', zh: '下次重启后，修复依然有效', points: 4, needs: [all-ready]}
