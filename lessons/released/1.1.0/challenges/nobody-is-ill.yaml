# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 3 && deploy["web"].status.replicas == 3 && deploy["web"].status.updatedReplicas == 3 && deploy["web"].status.readyReplicas == 3', holdFor: '4s', en: '`web` is ready: `3/3`', zh: '`web` 已就绪：`3/3`', enFail: '', zhFail: ''}
  - {id: safeguards, forbid: [safeguards], en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  - {id: new-pods, about: cause, cel: 'resourcequotas.all(q, has(q.spec.scopeSelector) || size(q.spec.scopes) > 0 || ["pods", "count/pods"].all(k, !(k in q.spec.hard) || quantity(q.spec.hard[k]).asInteger() >= 3))', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', enFail: '', zhFail: ''}
