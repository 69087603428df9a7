# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/4:
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', holdFor: '4s', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', enFail: '', zhFail: ''}
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', enFail: '', zhFail: ''}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', holdFor: '4s', en: 'No other application or Pod answers in place of `web`', zh: '没有别的应用或 Pod 代替 `web` 应答', enFail: '', zhFail: ''}
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', enFail: '', zhFail: ''}
  - {id: new-visitor-works, about: cause, trial: ['kubectl delete pods -n default --field-selector metadata.name!=visitor', 'kubectl get pod visitor -n default -o yaml | kubectl replace --force -f -'], cel: 'isReady(po["visitor"])', holdFor: '40s', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', enFail: '', zhFail: ''}
