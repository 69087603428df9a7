# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  node: [worker-1, worker-2]
wait: '20s'
editions:
  task/1:
  - {id: cordoned, points: 1, assert: {kind: Node, metadata: {name: __node__}, spec: {unschedulable: true}}, en: '`__node__` is cordoned', zh: '`__node__` 已被标记为不可调度'}
  - {id: moved, points: 1, cel: 'size(pods.filter(p, p.metadata.labels.app == "__app__" && p.spec.nodeName != "__node__" && p.status.phase == "Running")) == 2', en: 'Both Pods of `__app__` run on other nodes', zh: '`__app__` 的两个 Pod 都运行在其他节点上'}
  task/2:
  - {id: cordoned, points: 1, cel: 'no["__node__"].spec.unschedulable || no["__node__"].spec.taints.exists(t, t.effect != "PreferNoSchedule" && !t.key.startsWith("node.kubernetes.io/"))', en: '`__node__` is cordoned, or has a taint that keeps new Pods off it', zh: '`__node__` 已被标记为不可调度，或带有阻止新 Pod 调度的污点'}
  - {id: moved, points: 1, cel: 'isReady(deploy["__app__"], 2) && podsOf(deploy["__app__"]).all(p, p.spec.nodeName != "__node__")', en: 'Both Pods of `__app__` run on other nodes', zh: '`__app__` 的两个 Pod 都运行在其他节点上'}
