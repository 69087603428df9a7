# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
wait: '30s'
repair: true
editions:
  challenges.nobody-is-ill/2:
  - {id: safeguards, forbid: [safeguards], en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', points: 0}
  - {id: ready, cel: 'deploy["web"].spec.replicas == 3 && deploy["web"].status.replicas == 3 && deploy["web"].status.updatedReplicas == 3 && deploy["web"].status.readyReplicas == 3', en: '`web` is ready: `3/3`', zh: '`web` 已就绪：`3/3`', points: 3, needs: [safeguards]}
  - {id: new-pods-work, about: cause, trial: ['kubectl delete pods --all -n default'], cel: 'isReady(deploy["web"])', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 3, needs: [safeguards, ready]}
