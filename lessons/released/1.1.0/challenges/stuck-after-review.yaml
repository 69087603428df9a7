# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: runs, cel: 'deploy["worker"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?busybox(:.*)?$")) && deploy["worker"].spec.replicas == 1 && deploy["worker"].status.replicas == 1 && deploy["worker"].status.updatedReplicas == 1 && deploy["worker"].status.readyReplicas == 1', holdFor: '4s', en: '`worker` runs busybox, and is ready: `1/1`', zh: '`worker` 运行 busybox 并已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: safeguards, forbid: [safeguards], en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
