# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/2:
  - {id: all-report, cel: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))', en: 'All three nodes are `Ready`', zh: '三个节点都是 `Ready`', enFail: '', zhFail: ''}
  - {id: the-same-one, about: side-effects, cel: 'no["worker-1"].metadata.uid == start.no["worker-1"].metadata.uid', en: 'The node `worker-1` was never deleted', zh: '节点 `worker-1` 没有被删除过', enFail: '', zhFail: ''}
  - {id: schedulable, forbid: [cordoned], en: 'No node is left cordoned', zh: '没有节点仍处于封锁状态', enFail: '', zhFail: ''}
