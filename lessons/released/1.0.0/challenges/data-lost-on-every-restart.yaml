# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: runs, cel: 'deploy["carts"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?redis(:.*)?$")) && deploy["carts"].spec.replicas == 1 && deploy["carts"].status.replicas == 1 && deploy["carts"].status.updatedReplicas == 1 && deploy["carts"].status.readyReplicas == 1', holdFor: '4s', en: '`carts` runs redis, and is ready: `1/1`', zh: '`carts` 运行 redis 并已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: saved-for-good, cel: '"/srv/carts/dump.rdb" in machines["worker-2"].files', en: '`redis-cli save` has written to the claim, where the next Pod will find the data', zh: '`redis-cli save` 已把数据写入申领的存储，下一个 Pod 能读到它', enFail: '', zhFail: ''}
  mend/2:
  - runs
  - {id: saved-for-good, cel: 'runningContainersOf(deploy["carts"]).exists(c, mountAt(po[c.pod], "/data", c.name).sources.exists(s, s.startsWith("PersistentVolumeClaim/")) && "/data/dump.rdb" in c.files || "/srv/carts/dump.rdb" in machines["worker-2"].files && [containerOf(po[c.pod], c.name)].all(k, k.volumeMounts.exists(m, mountAt(po[c.pod], m.mountPath, c.name).sources == ["PersistentVolumeClaim/carts-data"] && (k.command + k.args + [k.workingDir]).exists(a, a.contains(cleanPath(m.mountPath)) || a.endsWith(".conf")))))', en: '`redis-cli save` has written to the claim, where the next Pod will find the data', zh: '`redis-cli save` 已把数据写入申领的存储，下一个 Pod 能读到它', enFail: '', zhFail: ''}
