# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
editions:
  mend/4:
  - {id: updated, cel: 'deploy["web"].spec.template.spec.containers[0].image == "nginx:1.31" && deploy["web"].status.observedGeneration == deploy["web"].metadata.generation && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', en: 'Both Pods of `web` run `nginx:1.31`', zh: '`web` 的两个 Pod 都运行 `nginx:1.31`', enFail: '', zhFail: ''}
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', enFail: '', zhFail: ''}
  - {id: new-pods-work, about: cause, trial: ['kubectl delete pods --all -n default'], cel: 'isReady(deploy["web"])', holdFor: '20s', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', enFail: '', zhFail: ''}
