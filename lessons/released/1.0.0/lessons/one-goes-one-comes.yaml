# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  three-please/1:
  - {id: three-run, assert: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}, en: 'Three Pods are ready', zh: '三个 Pod 已就绪'}
  one-has-to-go/1:
  - {id: three-again, cel: 'size(pods) == 3 && pods.exists(p, !(p.metadata.name in start.po)) && pods.all(p, p.status.containerStatuses.exists(c, c.ready))', en: 'Three Pods are ready again', zh: '又有三个 Pod 就绪'}
  only-the-program/1:
  - {id: started-again, cel: 'size(pods) == 3 && pods.exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0 && c.ready))', en: 'The container runs again', zh: '容器重新运行'}
  who-counts/1:
  - {id: counted-again, cel: 'size(pods) == 3 && pods.all(p, !(p.metadata.name in start.po) && p.status.containerStatuses.exists(c, c.ready))', en: 'Three new Pods are ready', zh: '三个新的 Pod 已就绪'}
