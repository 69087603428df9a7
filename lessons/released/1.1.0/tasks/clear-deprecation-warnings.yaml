# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [treasury, exchange, payroll]
  backend: [rates, ledger, quotes]
  port: [8410, 8520, 8630]
  node: [{key: os, value: linux}, {key: arch, value: amd64}]
wait: '20s'
editions:
  task/1:
  - {id: node-label, points: 1, cel: '[allDeployments.byName("__ns__", "web")].all(d, isReady(d, 1) && containerOf(d).image == "nginx:1.30" && podSpecOf(d).nodeSelector == {"kubernetes.io/__node.key__": "__node.value__"})', en: 'The Deployment `web` has 1 ready replica with its image, and its only node selector is `kubernetes.io/__node.key__: __node.value__`', zh: 'Deployment `web` 有 1 个就绪的副本，镜像不变，节点选择算符只有 `kubernetes.io/__node.key__: __node.value__`'}
  - {id: distribution, points: 1, assert: {kind: Service, metadata: {name: web, namespace: __ns__}, spec: {type: ClusterIP, trafficDistribution: PreferSameZone, selector: {app: web}, ports: [{port: 80, targetPort: 80}]}}, en: 'The Service `web` has `trafficDistribution: PreferSameZone`, and its other settings', zh: 'Service `web` 设置了 `trafficDistribution: PreferSameZone`，其他设置不变'}
  - {id: no-endpoints, points: 0, error: {kind: Endpoints, metadata: {name: __backend__, namespace: __ns__}}, en: 'The cluster has no Endpoints object `__backend__`', zh: '集群中没有 Endpoints 对象 `__backend__`'}
  - {id: slice, points: 1, needs: [no-endpoints], assert: {kind: EndpointSlice, metadata: {namespace: __ns__, labels: {kubernetes.io/service-name: __backend__}}, endpoints: [{addresses: ['192.168.56.11']}], ports: [{port: __port__}]}, en: 'An EndpointSlice of the Service `__backend__` lists `192.168.56.11` and port __port__', zh: 'Service `__backend__` 的一个 EndpointSlice 列出了 `192.168.56.11` 和端口 __port__'}
  - {id: reaches, points: 2, needs: [slice], request: {to: 'svc/__backend__', namespace: __ns__, port: 80, body: 'legacy __backend__'}, en: 'Port 80 of the Service `__backend__` reaches that server', zh: '通过 Service `__backend__` 的 80 端口能访问到该服务器'}
  - {id: files, points: 1, needs: [node-label, distribution], run: 'ssh control-plane ''cd /opt/manifests && kubectl -n __ns__ diff -f . && kubectl -n __ns__ create --dry-run=client -o json -f .'' | jq -r ''(.items // [.])[] | [.kind, .spec.trafficDistribution, .spec.template.spec.nodeSelector["kubernetes.io/__node.key__"]] | map(select(.)) | join(" ")'' | sort -u', prints: '^Deployment __node.value__\s+EndpointSlice\s+Service\s+Service PreferSameZone$', en: 'The manifests have all three replacements, and match the cluster', zh: '清单包含全部三处替换，并且与集群一致'}
