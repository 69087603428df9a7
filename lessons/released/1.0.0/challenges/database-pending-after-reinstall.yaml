# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: ready, cel: 'deploy["db"].spec.replicas == 1 && deploy["db"].status.replicas == 1 && deploy["db"].status.updatedReplicas == 1 && deploy["db"].status.readyReplicas == 1', holdFor: '4s', en: '`db` is ready: `1/1`', zh: '`db` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: old-data, cel: 'containers.exists(c, c.labels["app"] == "db" && c.files["/data/dump.rdb"].contains("4711") && po[c.pod].spec.volumes.exists(v, has(v.persistentVolumeClaim)))', en: '`db` has its old data again, through a claim', zh: '`db` 通过申领重新拿到了原来的数据', enFail: '', zhFail: ''}
  mend/2:
  - ready
  - {id: old-data, cel: 'runningContainersOf(deploy["db"]).exists(c, c.files["/data/dump.rdb"].contains("4711") && containerOf(po[c.pod], c.name).image.split(":")[0] == "redis" && mountAt(po[c.pod], "/data", c.name).sources.exists(s, s.startsWith("PersistentVolumeClaim/")))', en: '`db` has its old data again, through a claim', zh: '`db` 通过申领重新拿到了原来的数据', enFail: '', zhFail: ''}
