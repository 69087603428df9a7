# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28', '1.81': '1.82'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28', '1.81': '1.82'}}}
vary:
  ns: [helpdesk, intranet, library]
  app: [frontdesk, directory, bulletin]
  ticket: {from: 310, to: 980}
  surge: {from: 2, to: 3}
wait: '30s'
repair: true
editions:
  task/3:
  - {id: strategy, about: evidence, points: 2, cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.strategy.rollingUpdate.maxSurge == __surge__ && string(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.strategy.rollingUpdate.maxUnavailable).replace("%", "") == "0"', en: '`maxSurge` is __surge__, and `maxUnavailable` is 0', zh: '`maxSurge` 为 __surge__，`maxUnavailable` 为 0'}
  - {id: rolled-out, points: 3, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{image: 'nginx:1.31'}]}}}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}}, en: 'All 3 replicas are ready with `nginx:1.31`', zh: '3 个副本都已就绪，镜像为 `nginx:1.31`'}
  - {id: cause, about: evidence, points: 1, assert: {kind: ReplicaSet, metadata: {namespace: __ns__, ownerReferences: [{name: __app__}], annotations: {kubernetes.io/change-cause: 'ticket __ticket__'}}, spec: {template: {spec: {containers: [{image: 'nginx:1.31'}]}}}}, en: 'The revision with `nginx:1.31` has the change cause `ticket __ticket__`', zh: '使用 `nginx:1.31` 的修订版本的变更原因是 `ticket __ticket__`'}
  - {id: history, about: side-effects, points: 1, needs: [cause], cel: 'start.allReplicasets.filter(r, r.metadata.namespace == "__ns__").all(r, allReplicasets.byName("__ns__", r.metadata.name).metadata.annotations["kubernetes.io/change-cause"] == r.metadata.annotations["kubernetes.io/change-cause"])', en: 'The earlier revisions still have the causes `first release` and `monthly update`', zh: '之前的修订版本的变更原因仍是 `first release` 和 `monthly update`'}
