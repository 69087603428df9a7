# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28', '1.81': '1.82'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28', '1.81': '1.82'}}}
names:
  serving: 'pods.filter(p, !has(p.metadata.deletionTimestamp) && p.status.containerStatuses.exists(c, c.ready)).size()'
editions:
  recreate/1:
  - {id: site-is-down, cel: 'serving == 0 && pods.exists(p, p.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason == "ImagePullBackOff"))', en: 'No Pod is ready, and the new Pods cannot pull their image', zh: '没有就绪的 Pod，新 Pod 拉取不到镜像'}
