# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', holdFor: '4s', en: 'The Pod `visitor` can load the page from `frontend`', zh: 'Pod `visitor` 能打开 `frontend` 的网页', enFail: '', zhFail: ''}
  - {id: two-servers, about: cause, cel: 'isReady(deploy["web"], 2) && containerOf(deploy["web"]).image.split(":")[0] == "nginx" && podsSelectedBy(svc["frontend"]).all(p, podsOf(deploy["web"]).exists(w, w.metadata.uid == p.metadata.uid)) && (!isReady(po["visitor"]) || services.exists(s, selects(s.spec.selector, deploy["web"].spec.template) && s.metadata.name in ["frontend", svc["frontend"].spec.externalName.split(".")[0]]))', en: 'The Deployment `web` has two ready nginx Pods. No other Pod answers in their place, and replacing them would break nothing', zh: 'Deployment `web` 有两个就绪的 nginx Pod，没有别的 Pod 代替它们应答，替换它们也不会造成故障', enFail: '', zhFail: ''}
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', enFail: '', zhFail: ''}
