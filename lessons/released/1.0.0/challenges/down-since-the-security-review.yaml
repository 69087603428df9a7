# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', holdFor: '4s', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', enFail: '', zhFail: ''}
  - {id: house-rules, cel: 'allDaemonsets.exists(d, d.metadata.name == "kube-network-policies") && networkpolicies.exists(n, "Egress" in n.spec.policyTypes && size(n.spec.podSelector.matchLabels) == 0) && networkpolicies.all(n, n.spec.egress.all(e, size(e.to) > 0 || (size(e.ports) > 0 && e.ports.all(p, has(p.port)))))', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  mend/2:
  - visited
  - {id: house-rules, cel: 'isReady(allDaemonsets.byName("kube-system", "kube-network-policies"), 3) && changes(start.allDaemonsets.byName("kube-system", "kube-network-policies"), ["metadata"]) == [] && ["pod/visitor in default", "deployment/web in default", "pods in default"].all(who, extraTraffic(who, "to", ["app=web in default on 80", "any on 53,53/UDP"]) == [])', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  - {id: same-client-and-server, cel: 'changes(start.po["visitor"], ["metadata"]) == [] && podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', holdFor: '4s', en: '`visitor` is unchanged, and no other application or Pod answers in place of `web`', zh: '`visitor` 保持不变，也没有别的应用或 Pod 代替 `web` 应答', enFail: '', zhFail: ''}
  - {id: full-name, request: {to: 'http://web.default.svc.cluster.local', from: pod/visitor}, en: '`visitor` can also load `http://web.default.svc.cluster.local`', zh: '`visitor` 也能打开 `http://web.default.svc.cluster.local`', enFail: '', zhFail: ''}
