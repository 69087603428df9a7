# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
wait: '45s'
editions:
  task/1:
  - {id: scheduler, points: 1, cel: 'allPods.exists(p, p.metadata.name == "kube-scheduler-control-plane" && p.status.containerStatuses.exists(c, c.ready))', en: 'The component that assigns Pods to nodes is ready', zh: '负责把 Pod 分配到节点的组件已就绪'}
  task/2:
  - {id: scheduler, points: 1, cel: 'isReady(allPods.byName("kube-system", "kube-scheduler-control-plane")) && !pods.exists(p, p.metadata.name == "__app__" && p.spec.nodeName == "")', en: 'The component that assigns Pods to nodes is ready, and `__app__` no longer waits for it', zh: '负责把 Pod 分配到节点的组件已就绪，`__app__` 不再等待分配'}
