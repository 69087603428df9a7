# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: ready, cel: 'deploy["db"].spec.replicas == 1 && deploy["db"].status.replicas == 1 && deploy["db"].status.updatedReplicas == 1 && deploy["db"].status.readyReplicas == 1', holdFor: '4s', en: '`db` is ready: `1/1`', zh: '`db` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: got-its-wish, about: side-effects, cel: 'podsOf(deploy["db"]).all(p, p.spec.nodeName in ["", "worker-2"]) && !allowsNode(deploy["db"], no["worker-1"])', en: '`db` cannot run on a node without a fast disk', zh: '`db` 不会运行在没有高速磁盘的节点上', enFail: '', zhFail: ''}
  - {id: programs, forbid: [program, arguments], en: 'The existing containers keep their programs and arguments', zh: '原有容器的程序和参数保持不变', enFail: '', zhFail: ''}
