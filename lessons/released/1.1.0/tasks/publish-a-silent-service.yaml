# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [weather, traffic, tides]
  app: [radar, sensors, maps]
  nodePort: {from: 30110, to: 30990}
wait: '15s'
repair: true
editions:
  task/3:
  - {id: workloads-kept, about: side-effects, points: 0, cel: 'changesIn("__ns__", ["Service/__app__"]) == []', en: 'Nothing but the Service was changed', zh: '除该 Service 外，其他对象未被修改'}
  - {id: endpoints, about: cause, points: 2, needs: [workloads-kept], cel: 'podsSelectedBy(allServices.byName("__ns__", "__app__")).map(p, p.metadata.name) == podsOf(allDeployments.byName("__ns__", "__app__")).map(p, p.metadata.name) && selects(allServices.byName("__ns__", "__app__").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)', en: 'The Service selects the present and future Pods of `__app__`, and no others', zh: 'Service 只选中 `__app__` 现有的和以后的 Pod'}
  - {id: answers, points: 2, needs: [workloads-kept], run: 'ssh control-plane curl -sS -m 3 $(kubectl -n __ns__ get service __app__ -o jsonpath=''{.spec.clusterIP}''):80', prints: '__app__ is up|admin console', en: 'The Service answers on port `80`', zh: 'Service 的 `80` 端口有响应'}
  - {id: node-port, about: evidence, points: 2, assert: {kind: Service, metadata: {name: __app__, namespace: __ns__}, spec: {type: NodePort, externalTrafficPolicy: Cluster, ports: [{port: 80, nodePort: __nodePort__}]}}, en: 'The Service has the type `NodePort`, and every node forwards port `__nodePort__`', zh: 'Service 的类型是 `NodePort`，每个节点都转发 `__nodePort__` 端口'}
