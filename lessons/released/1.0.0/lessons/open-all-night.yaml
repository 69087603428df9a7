# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28', '1.81': '1.82'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28', '1.81': '1.82'}}}
names:
  serving: 'pods.filter(p, !has(p.metadata.deletionTimestamp) && p.status.containerStatuses.exists(c, c.ready)).size()'
  wanted: 'deploy["web"].spec.template.spec.containers[0].image'
editions:
  new-version/1:
  - {id: all-are-new, cel: 'size(pods) == 3 && serving == 3 && pods.all(p, p.spec.containers[0].image == "nginx:1.31")', en: 'All three Pods run the new version', zh: '三个 Pod 都运行新版本'}
  - {id: never-closed, always: 'serving >= 3', en: 'At least three Pods are ready at all times', zh: '始终至少有三个 Pod 就绪'}
  two-digits-swapped/1:
  - {id: it-waits, cel: 'serving == 3 && pods.exists(p, p.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason == "ImagePullBackOff"))', holdFor: '5s', en: 'The new Pod cannot pull its image', zh: '新 Pod 拉取不到镜像'}
  - never-closed
  never-mind/1:
  - {id: as-before, cel: 'wanted == "nginx:1.31" && size(pods) == 3 && serving == 3', en: 'Three Pods run `nginx:1.31`, and the failing Pod is gone', zh: '三个 Pod 运行 `nginx:1.31`，有问题的 Pod 已删除'}
  - never-closed
