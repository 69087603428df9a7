# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: three-ready, cel: 'sts["db"].spec.replicas == 3 && sts["db"].status.readyReplicas == 3 && podsOf(sts["db"]).all(p, containerOf(p).image.split(":")[0] == "redis" && commandOf(p) == [])', holdFor: '4s', en: '`db` runs Redis, and is ready: `3/3`', zh: '`db` 运行 Redis 并已就绪：`3/3`', enFail: '', zhFail: ''}
  - {id: two-stay-ready, about: side-effects, always: 'pods.filter(p, p.metadata.name.matches("^db-[0-9]+$") && isReady(p)).size() >= 2', en: 'At least two `db` Pods are ready at all times', zh: '始终至少有两个 `db` Pod 就绪', enFail: '', zhFail: ''}
