# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: visited, cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)', holdFor: '4s', en: 'The Pod `visitor` can load the page from `api`', zh: 'Pod `visitor` 能打开 `api` 的网页', enFail: '', zhFail: ''}
  - {id: runs, cel: 'deploy["api"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?http-echo(:.*)?$")) && deploy["api"].spec.replicas == 1 && deploy["api"].status.replicas == 1 && deploy["api"].status.updatedReplicas == 1 && deploy["api"].status.readyReplicas == 1', holdFor: '4s', en: '`api` runs http-echo, and is ready: `1/1`', zh: '`api` 运行 http-echo 并已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: same-visitor, about: side-effects, cel: 'changes(start.po["visitor"], ["metadata"]) == []', en: '`visitor` is unchanged', zh: '`visitor` 保持不变', enFail: '', zhFail: ''}
  - {id: same-server, about: side-effects, cel: 'podSpecOf(deploy["api"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["api"]).image.split(":")[0]) && selects(svc["api"].spec.selector, deploy["api"].spec.template) && deploy["api"].spec.replicas > 0 && podsSelectedBy(svc["api"]).all(p, podsOf(deploy["api"]).exists(own, own.metadata.uid == p.metadata.uid))', holdFor: '4s', en: 'No other application or Pod answers in place of `api`', zh: '没有别的应用或 Pod 代替 `api` 应答', enFail: '', zhFail: ''}
