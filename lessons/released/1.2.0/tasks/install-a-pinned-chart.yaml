# Written by `kubarium lesson freeze`. Do not edit.
world: {name: three-nodes, seed: 1, accepts: [v1.33.1]}
vary:
  ns: [intranet, docs, status]
  release: [front, pages, site]
  version: [{app: '1.28.0', chart: '20.0.0'}, {app: '1.27.4', chart: '19.0.0'}]
  replicas: {from: 2, to: 3}
  port: {from: 30110, to: 30190}
wait: '30s'
editions:
  task/2:
  - {id: release, points: 2, run: "helm list -n __ns__ -o json | jq -r '.[] | select(.name == \"__release__\") | \"release: \\(.name)\", \"status: \\(.status)\", \"chart: \\(.chart)\", \"revision: \\(.revision)\"'\n", values: {release: '__release__', status: deployed, chart: 'nginx-__version.chart__'}, en: 'The release `__release__` in `__ns__` is deployed, with chart version `__version.chart__`', zh: '`__ns__` 中的 Release `__release__` 已部署，Chart 版本为 `__version.chart__`'}
  - {id: replicas, points: 1, run: "helm -n __ns__ get manifest __release__ | grep replicas:\nkubectl -n __ns__ get deployments -l app.kubernetes.io/instance=__release__ -o jsonpath='readyReplicas: {.items[*].status.readyReplicas}'\n", values: {replicas: '__replicas__', readyReplicas: '__replicas__'}, en: 'The release''s values ask for __replicas__ replicas, and they are ready', zh: 'Release 的 values 要求 __replicas__ 个副本，且均已就绪'}
  - {id: port-in-values, points: 0, run: "helm -n __ns__ get manifest __release__ | yq -o json | jq -r 'select(.kind == \"Service\") | \"type: \\(.spec.type)\", \"nodePort: \\([.spec.ports[].nodePort | values] | first)\"'\n", values: {type: NodePort, nodePort: '__port__'}, en: 'The release''s values set the Service''s type and node port', zh: 'Service 的类型和节点端口由 Release 的 values 设置'}
  - {id: service, points: 2, needs: [port-in-values], assert: {kind: Service, metadata: {namespace: __ns__, labels: {app.kubernetes.io/instance: __release__}}, spec: {type: NodePort, ports: [{nodePort: __port__}]}}, en: 'The release''s Service is of type `NodePort`, with the node port `__port__`', zh: 'Release 的 Service 类型为 `NodePort`，节点端口为 `__port__`'}
