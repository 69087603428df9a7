# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  challenges.what-was-the-name/address: 'svc["web"].spec.clusterIP'
  challenges.one-app-cannot-connect/address: 'svc["web"].spec.clusterIP'
wait: '30s'
repair: true
editions:
  challenges.what-was-the-name/2:
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', points: 0}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', en: 'No other application or Pod answers in place of `web`', zh: '没有别的应用或 Pod 代替 `web` 应答', points: 0}
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', points: 3, needs: [same-visitor, same-server]}
  - {id: new-visitor-works, about: cause, trial: ['kubectl delete pods -n default --field-selector metadata.name!=visitor', 'kubectl get pod visitor -n default -o yaml | kubectl replace --force -f -'], cel: 'isReady(po["visitor"])', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 4, needs: [same-visitor, same-server, visited]}
  challenges.down-since-the-security-review/2:
  - {id: own-safeguard, about: side-effects, cel: 'isReady(allDaemonsets.byName("kube-system", "kube-network-policies"), 3) && changes(start.allDaemonsets.byName("kube-system", "kube-network-policies"), ["metadata"]) == [] && ["pod/visitor in default", "deployment/web in default", "pods in default"].all(who, extraTraffic(who, "to", ["app=web in default on 80", "any on 53,53/UDP"]) == [])', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', points: 0}
  - same-visitor
  - same-server
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', points: 3, needs: [own-safeguard, same-visitor, same-server]}
  - {id: new-visitor-works, about: cause, trial: ['kubectl delete pods -n default --field-selector metadata.name!=visitor', 'kubectl get pod visitor -n default -o yaml | kubectl replace --force -f -'], cel: 'isReady(po["visitor"])', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 4, needs: [own-safeguard, same-visitor, same-server, visited]}
  challenges.one-app-cannot-connect/2:
  - {id: by-name, about: side-effects, cel: 'size(podSpecOf(deploy["reports"]).hostAliases) == 0 && commandOf(deploy["reports"]) == commandOf(start.deploy["reports"]) && containerOf(deploy["reports"]).readinessProbe.exec.command.join(" ") .matches("wget .* (http://)?web([.]default([.]svc([.]cluster[.]local[.]?)?)?)?(:80)?/?$")', en: '`reports` still checks `web` by its name, with no fixed IP address', zh: '`reports` 仍然通过名字检查 `web`，没有写死 IP 地址', points: 0}
  - {id: ready, cel: 'deploy["reports"].spec.replicas == 1 && deploy["reports"].status.replicas == 1 && deploy["reports"].status.updatedReplicas == 1 && deploy["reports"].status.readyReplicas == 1', en: '`reports` is ready: `1/1`', zh: '`reports` 已就绪：`1/1`', points: 3, needs: [by-name]}
  - {id: new-pods-work, about: cause, trial: ['kubectl delete pods --all -n default'], cel: 'isReady(deploy["reports"])', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 4, needs: [by-name, ready]}
