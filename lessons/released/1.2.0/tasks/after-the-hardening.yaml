# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [tickets, booking, parcels]
  app: [search, tracker, pricing]
  replicas: {from: 3, to: 4}
repair: true
editions:
  task/4:
  - {id: deployment-kept, about: side-effects, points: 0, cel: 'changes(start.allDeployments.byName("__ns__", "__app__"), ["metadata"]) == []', en: 'The Deployment `__app__` is unchanged', zh: 'Deployment `__app__` 没有改动'}
  - {id: scaled, points: 3, needs: [deployment-kept], cel: 'isReady(allDeployments.byName("__ns__", "__app__"), __replicas__) && size(podsOf(allDeployments.byName("__ns__", "__app__"))) == __replicas__', en: 'The Deployment `__app__` has __replicas__ ready replicas', zh: 'Deployment `__app__` 有 __replicas__ 个就绪的副本'}
  - {id: rest-kept, about: side-effects, points: 0, cel: 'changesIn("__ns__", ["metadata", "Deployment/__app__"]) == []', en: 'The Service and the Pod `client` are unchanged', zh: 'Service 和 Pod `client` 都没有改动'}
  - {id: proxied, about: cause, points: 0, lesson: nobody-lives-here, cel: 'isReady(allDaemonsets.byName("kube-system", "kube-proxy"), 3)', en: 'kube-proxy is ready on all three nodes', zh: '三个节点上的 kube-proxy 都已就绪'}
  - {id: answers, points: 3, needs: [rest-kept, proxied], lesson: nobody-lives-here, run: "ip=$(kubectl -n __ns__ get service __app__ -o jsonpath='{.spec.clusterIP}')\nfor node in control-plane worker-1 worker-2; do echo $node: $(ssh $node \"curl -s -m 2 -o /dev/null -w '%{http_code}' $ip\"); done\n", values: {control-plane: '200', worker-1: '200', worker-2: '200'}, en: 'The Service''s ClusterIP answers with status 200 from all three nodes', zh: '从三个节点访问 Service 的 ClusterIP，都返回状态码 200'}
