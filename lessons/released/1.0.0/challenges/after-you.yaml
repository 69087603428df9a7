# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: both-served, cel: 'po["db"].status.containerStatuses.exists(c, c.ready) && po["db"].spec.volumes.exists(v, v.persistentVolumeClaim.claimName == "data") && pvc["data"].status.phase == "Bound"', en: '`db` is ready, and has the storage that it asked for', zh: '`db` 已就绪，并得到了它申请的存储', enFail: '', zhFail: ''}
  mend/2:
  - {id: both-served, cel: 'isReady(po["db"]) && containerOf(po["db"]).image.split(":")[0] == "redis" && persistentvolumeclaims.exists(c, mountAt(po["db"], "/data").sources == ["PersistentVolumeClaim/" + c.metadata.name] && c.status.phase == "Bound" && !quantity(c.status.capacity["storage"]).isLessThan(quantity("1Gi")))', en: '`db` is ready, and has the storage that it asked for', zh: '`db` 已就绪，并得到了它申请的存储', enFail: '', zhFail: ''}
