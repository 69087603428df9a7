# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: runs, cel: 'deploy["db"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?postgres(:.*)?$")) && deploy["db"].spec.replicas == 1 && deploy["db"].status.replicas == 1 && deploy["db"].status.updatedReplicas == 1 && deploy["db"].status.readyReplicas == 1', holdFor: '4s', en: '`db` runs postgres, and is ready: `1/1`', zh: '`db` 运行 postgres 并已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', enFail: '', zhFail: ''}
