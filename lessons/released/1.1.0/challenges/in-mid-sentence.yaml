# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: runs, cel: 'deploy["report"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?stress(:.*)?$")) && deploy["report"].spec.replicas == 1 && deploy["report"].status.replicas == 1 && deploy["report"].status.updatedReplicas == 1 && deploy["report"].status.readyReplicas == 1', holdFor: '4s', en: '`report` runs stress, and is ready: `1/1`', zh: '`report` 运行 stress 并已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', enFail: '', zhFail: ''}
  - {id: unedited-pods, about: cause, forbid: [edited-pod], en: 'No Pod was changed by hand, so new Pods will behave the same', zh: '没有 Pod 被手动修改，新建的 Pod 也会有同样的表现', enFail: '', zhFail: ''}
