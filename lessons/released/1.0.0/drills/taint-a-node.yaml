# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [worker-1, worker-2]
  team: [finance, search, data]
wait: '15s'
editions:
  task/1:
  - {id: taint, points: 1, assert: {kind: Node, metadata: {name: __node__}, spec: {taints: [{key: team, value: __team__, effect: NoSchedule}]}}, en: '`__node__` has the taint `team=__team__:NoSchedule`', zh: '`__node__` 带有污点 `team=__team__:NoSchedule`'}
  task/2:
  - {id: no-more, points: 0, cel: 'no["__node__"].spec.taints.all(t, t.effect != "NoExecute") && nodes.filter(n, n.metadata.name != "__node__").all(n, n.spec.taints.all(t, t.key != "team"))', en: '`__node__` has no taint that evicts Pods, and no other node has the taint `team`', zh: '`__node__` 没有会驱逐 Pod 的污点，其他节点也没有 `team` 污点'}
  - {id: taint, points: 1, needs: [no-more], assert: {kind: Node, metadata: {name: __node__}, spec: {taints: [{key: team, value: __team__, effect: NoSchedule}]}}, en: '`__node__` has the taint `team=__team__:NoSchedule`', zh: '`__node__` 带有污点 `team=__team__:NoSchedule`'}
