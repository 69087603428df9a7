# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [intranet, docs, status]
  release: [front, pages, site]
  version: [{series: '6.11.x', chart: '6.11.2'}, {series: '6.9.x', chart: '6.9.4'}]
  replicas: {from: 2, to: 3}
  port: {from: 30110, to: 30190}
wait: '30s'
editions:
  task/2:
  - {id: release, points: 2, run: "helm list -n __ns__ -o json | jq -r '.[] | select(.name == \"__release__\") | \"release: \\(.name)\", \"status: \\(.status)\", \"chart: \\(.chart)\", \"revision: \\(.revision)\"'\n", values: {release: '__release__', status: deployed, chart: 'podinfo-__version.chart__'}, en: 'The release `__release__` in `__ns__` is deployed, with chart version `__version.chart__`', zh: '`__ns__` 中的 Release `__release__` 已部署，Chart 版本为 `__version.chart__`'}
  - {id: replicas, points: 1, run: "helm -n __ns__ get manifest __release__ | grep replicas:\nkubectl -n __ns__ get deployments -l app.kubernetes.io/name=__release__-podinfo -o jsonpath='readyReplicas: {.items[*].status.readyReplicas}'\n", values: {replicas: '__replicas__', readyReplicas: '__replicas__'}, en: 'The release''s values ask for __replicas__ replicas, and they are ready', zh: 'Release 的 values 要求 __replicas__ 个副本，且均已就绪'}
  - {id: port-in-values, points: 0, run: "helm -n __ns__ get manifest __release__ | yq -o json | jq -r 'select(.kind == \"Service\") | \"type: \\(.spec.type)\", \"nodePort: \\([.spec.ports[].nodePort | values] | first)\"'\n", values: {type: NodePort, nodePort: '__port__'}, en: 'The release''s values set the Service''s type and node port', zh: 'Service 的类型和节点端口由 Release 的 values 设置'}
  - {id: service, points: 2, needs: [port-in-values], assert: {kind: Service, metadata: {namespace: __ns__, labels: {app.kubernetes.io/name: __release__-podinfo}}, spec: {type: NodePort, ports: [{nodePort: __port__}]}}, en: 'The release''s Service is of type `NodePort`, with the node port `__port__`', zh: 'Release 的 Service 类型为 `NodePort`，节点端口为 `__port__`'}
