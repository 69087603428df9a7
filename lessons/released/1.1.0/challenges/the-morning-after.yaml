# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', holdFor: '4s', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: nobody-forgotten, about: cause, cel: 'size(nodes) == 3 && nodes.all(n, !n.spec.unschedulable && isReady(n)) && changes(start.nodes, ["metadata", "spec.unschedulable"]) == []', en: 'Every node is back to normal', zh: '所有节点都恢复正常', enFail: '', zhFail: ''}
