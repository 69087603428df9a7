# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
wait: '25s'
editions:
  task/1:
  - {id: bound, points: 1, assert: {kind: PersistentVolumeClaim, metadata: {name: __app__}, spec: {volumeName: disk-1}, status: {phase: Bound}}, en: 'The claim `__app__` is bound to `disk-1`', zh: '申领 `__app__` 已绑定到 `disk-1`'}
