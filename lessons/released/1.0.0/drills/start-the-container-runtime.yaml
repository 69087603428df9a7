# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [worker-1, worker-2]
wait: '30s'
editions:
  task/1:
  - {id: ready, points: 1, cel: 'no["__node__"].status.conditions.filter(c, c.type == "Ready")[0].status == "True"', en: 'The node `__node__` is `Ready`', zh: '节点 `__node__` 处于 `Ready` 状态'}
