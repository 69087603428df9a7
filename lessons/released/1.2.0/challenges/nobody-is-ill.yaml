# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/4:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 3 && deploy["web"].status.replicas == 3 && deploy["web"].status.updatedReplicas == 3 && deploy["web"].status.readyReplicas == 3', holdFor: '4s', en: '`web` is ready: `3/3`', zh: '`web` 已就绪：`3/3`', enFail: '', zhFail: ''}
  - {id: safeguards, forbid: [safeguards], en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  - {id: new-pods-work, about: cause, trial: ['kubectl delete pods --all -n default'], cel: 'isReady(deploy["web"])', holdFor: '20s', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', enFail: '', zhFail: ''}
