# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  delete-the-deployment/1:
  - {id: all-gone, cel: '!("web" in deploy) && size(pods) == 0', en: 'The Deployment and its Pods are gone', zh: 'Deployment 和它的 Pod 都已删除'}
