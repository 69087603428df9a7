# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [worker-1, worker-2]
wait: '20s'
editions:
  task/1:
  - {id: ready, points: 1, cel: 'no["__node__"].status.conditions.filter(c, c.type == "Ready")[0].status == "True"', en: 'Every node is `Ready`', zh: '所有节点都处于 `Ready` 状态'}
  - {id: enabled, points: 1, run: 'ssh __node__ systemctl is-enabled kubelet', prints: '^enabled$', en: 'The node''s kubelet starts at boot', zh: '该节点的 kubelet 会在开机时启动'}
  task/2:
  - {id: ready, points: 1, cel: 'isReady(no["__node__"]) && nodes.all(n, isReady(n))', en: 'Every node is `Ready`', zh: '所有节点都处于 `Ready` 状态'}
  - enabled
