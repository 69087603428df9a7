# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', holdFor: '4s', en: 'The Pod `visitor` can load the page from `web`', zh: 'Pod `visitor` 能打开 `web` 的网页', enFail: '', zhFail: ''}
  mend/2:
  - visited
  - {id: same-client-and-server, cel: 'changes(start.po["visitor"], ["metadata"]) == [] && podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["web"]).image.split(":")[0]) && selects(svc["web"].spec.selector, deploy["web"].spec.template) && deploy["web"].spec.replicas > 0 && podsSelectedBy(svc["web"]).all(p, podsOf(deploy["web"]).exists(own, own.metadata.uid == p.metadata.uid))', holdFor: '4s', en: '`visitor` is unchanged, and no other application or Pod answers in place of `web`', zh: '`visitor` 保持不变，也没有别的应用或 Pod 代替 `web` 应答', enFail: '', zhFail: ''}
  - {id: full-name, request: {to: 'http://web.default.svc.cluster.local', from: pod/visitor}, en: '`visitor` can also load `http://web.default.svc.cluster.local`', zh: '`visitor` 也能打开 `http://web.default.svc.cluster.local`', enFail: '', zhFail: ''}
