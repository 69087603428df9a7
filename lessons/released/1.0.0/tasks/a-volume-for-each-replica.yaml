# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [queues, metrics, ledgers]
  name: [broker, shard, spool]
  size: ['200Mi', '300Mi', '500Mi']
wait: '40s'
editions:
  task/1:
  - {id: running, points: 2, assert: {kind: StatefulSet, metadata: {name: __name__, namespace: __ns__}, spec: {template: {spec: {containers: [{image: 'nginx:1.30', volumeMounts: [{name: data, mountPath: '/data'}]}]}}, volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: __size__}}}}]}, status: {readyReplicas: 2}}, en: '`__name__` has 2 ready replicas of `nginx:1.30`, each with a claim `data` of `__size__` at `/data`', zh: '`__name__` 有 2 个就绪的 `nginx:1.30` 副本，各自把 `__size__` 的申领 `data` 挂载在 `/data`'}
  - {id: claims-follow, points: 1, assert: {kind: StatefulSet, metadata: {name: __name__, namespace: __ns__}, spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}}}, en: 'The claims are deleted with the StatefulSet, and retained when it is scaled down', zh: '申领随 StatefulSet 一起删除，缩容时则保留'}
  - {id: volumes-retained, points: 2, lesson: storage-classes, cel: 'persistentvolumes.filter(v, v.status.phase == "Bound" && v.spec.claimRef.namespace == "__ns__" && v.spec.claimRef.name in ["data-__name__-0", "data-__name__-1"] && "pv.kubernetes.io/provisioned-by" in v.metadata.annotations) .map(v, v.spec.persistentVolumeReclaimPolicy) == ["Retain", "Retain"]', en: 'Both provisioned volumes have the reclaim policy `Retain`', zh: '制备出的两个卷的回收策略都是 `Retain`'}
  task/2:
  - {id: rolled-out, points: 0, cel: 'isReady(allStatefulsets.byName("__ns__", "__name__"), 2) && allPersistentvolumeclaims.filter(c, c.metadata.namespace == "__ns__" && c.metadata.name in ["data-__name__-0", "data-__name__-1"]) .all(c, quantity(c.spec.resources.requests["storage"]) == quantity("__size__"))', en: 'Both replicas are updated and ready, and their claims request `__size__`', zh: '两个副本都已更新并就绪，且它们的申领请求 `__size__`'}
  - {id: running, points: 2, needs: [rolled-out], assert: {kind: StatefulSet, metadata: {name: __name__, namespace: __ns__}, spec: {template: {spec: {containers: [{image: 'nginx:1.30', volumeMounts: [{name: data, mountPath: '/data'}]}]}}, volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: __size__}}}}]}, status: {readyReplicas: 2}}, en: '`__name__` has 2 ready replicas of `nginx:1.30`, each with a claim `data` of `__size__` at `/data`', zh: '`__name__` 有 2 个就绪的 `nginx:1.30` 副本，各自把 `__size__` 的申领 `data` 挂载在 `/data`'}
  - claims-follow
  - volumes-retained
