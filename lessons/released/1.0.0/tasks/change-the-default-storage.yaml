# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [wiki, registry, tracking]
  class: [durable, local-keep, retained]
  claim: [db-files, records, store]
  size: {from: 1, to: 4}
wait: '40s'
editions:
  task/1:
  - {id: class, points: 2, assert: {kind: StorageClass, metadata: {name: __class__}, provisioner: rancher.io/local-path, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer}, en: 'The StorageClass `__class__` has the provisioner `rancher.io/local-path`, `Retain` and `WaitForFirstConsumer`', zh: 'StorageClass `__class__` 的制备器为 `rancher.io/local-path`，并设置了 `Retain` 和 `WaitForFirstConsumer`'}
  - {id: only-default, points: 1, cel: 'storageclasses.filter(c, c.metadata.annotations.exists(k, k == "storageclass.kubernetes.io/is-default-class" && c.metadata.annotations[k] == "true")).map(c, c.metadata.name) == ["__class__"] && "local-path" in sc', en: '`__class__` is the only default class, and `local-path` still exists', zh: '`__class__` 是唯一的默认存储类，且 `local-path` 仍然存在'}
  - {id: provisioned, points: 0, assert: {kind: PersistentVolume, metadata: {annotations: {pv.kubernetes.io/provisioned-by: rancher.io/local-path}}, spec: {claimRef: {namespace: __ns__, name: __claim__}, storageClassName: __class__, persistentVolumeReclaimPolicy: Retain, capacity: {storage: __size__Gi}}, status: {phase: Bound}}, en: 'The claim `__claim__` is bound to a provisioned volume of `__size__Gi`, with the class `__class__` and the policy `Retain`', zh: '申领 `__claim__` 已绑定到动态制备的卷，其容量为 `__size__Gi`，存储类为 `__class__`，回收策略为 `Retain`'}
  - {id: db-runs, points: 2, needs: [provisioned], assert: {kind: Deployment, metadata: {name: db, namespace: __ns__}, spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: __claim__}}]}}}, status: {readyReplicas: 1}}, en: 'The Deployment `db` is ready, and still uses the claim `__claim__`', zh: 'Deployment `db` 已就绪，且仍在使用申领 `__claim__`'}
  task/2:
  - class
  - {id: only-default, points: 1, cel: 'storageclasses.filter(c, c.metadata.annotations.exists(k, c.metadata.annotations[k] == "true" && k in ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"])).map(c, c.metadata.name) == ["__class__"] && sc["local-path"].metadata.uid == start.sc["local-path"].metadata.uid', en: '`__class__` is the only default class, and `local-path` was not deleted', zh: '`__class__` 是唯一的默认存储类，且 `local-path` 未被删除'}
  - provisioned
  - {id: db-runs, points: 2, needs: [provisioned], cel: 'isReady(allDeployments.byName("__ns__", "db")) && podSpecOf(allDeployments.byName("__ns__", "db")).volumes == podSpecOf(start.allDeployments.byName("__ns__", "db")).volumes && containerOf(allDeployments.byName("__ns__", "db")).volumeMounts == containerOf(start.allDeployments.byName("__ns__", "db")).volumeMounts', en: 'The Deployment `db` is ready, and its volumes and mounts are unchanged', zh: 'Deployment `db` 已就绪，且它的卷和挂载没有改动'}
