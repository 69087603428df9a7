# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'cloud@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: runs, cel: 'isReady(sts["orders"], 1)', en: '`orders` is ready: `1/1`', zh: '`orders` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: old-data, cel: 'runningContainersOf(sts["orders"]).exists(c, c.files["/data/dump.rdb"].contains("4711")) && pvc["data-orders-0"].metadata.uid == start.pvc["data-orders-0"].metadata.uid', en: 'It still has its data', zh: '它的数据还在', enFail: '', zhFail: ''}
