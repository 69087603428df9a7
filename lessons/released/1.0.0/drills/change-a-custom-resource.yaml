# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  n: {from: 2, to: 5}
  api: [{kind: Cache, plural: caches}, {kind: Queue, plural: queues}]
wait: '15s'
editions:
  task/1:
  - {id: size, points: 1, assert: {apiVersion: example.com/v1, kind: __api.kind__, metadata: {name: __app__}, spec: {size: __n__}}, en: 'The __api.kind__ `__app__` has the size __n__', zh: '__api.kind__ `__app__` 的 size 是 __n__'}
