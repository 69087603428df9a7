# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  name: [cache, queue, store]
  last: [{ordinal: 1, replicas: 2}, {ordinal: 2, replicas: 3}]
wait: '15s'
editions:
  task/1:
  - {id: replicas, points: 1, assert: {kind: StatefulSet, metadata: {name: __name__}, spec: {replicas: __last.replicas__}}, en: 'The StatefulSet `__name__` has __last.replicas__ replicas', zh: 'StatefulSet `__name__` 有 __last.replicas__ 个副本'}
  task/2:
  - {id: replicas, points: 1, cel: 'isReady(sts["__name__"], __last.replicas__) && "__name__-0" in po', en: 'The StatefulSet `__name__` has __last.replicas__ ready Pods, numbered from 0', zh: 'StatefulSet `__name__` 有 __last.replicas__ 个就绪的 Pod，序号从 0 开始'}
