# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [claims, lending, audit]
  api: [intake, scoring, review]
  cache: [sessions, lookup]
  node: [worker-1, worker-2]
wait: '30s'
editions:
  task/1:
  - {id: quota-kept, points: 0, assert: {kind: ResourceQuota, metadata: {name: budget, namespace: __ns__}, spec: {hard: {requests.cpu: '800m', limits.memory: '640Mi'}}}, en: 'The ResourceQuota `budget` is unchanged', zh: 'ResourceQuota `budget` 未被修改'}
  - {id: api-ready, points: 3, needs: [quota-kept], assert: {kind: Deployment, metadata: {name: __api__, namespace: __ns__}, status: {readyReplicas: 3}}, en: '`__api__` has 3 ready replicas', zh: '`__api__` 有 3 个就绪的副本'}
  - {id: labels-kept, points: 0, cel: 'nodes.filter(n, "disk" in n.metadata.labels).map(n, n.metadata.name) == ["__node__"]', en: 'Only `__node__` has the label `disk`', zh: '只有 `__node__` 带有标签 `disk`'}
  - {id: template-kept, points: 0, cel: 'allDeployments.exists(d, d.metadata.name == "__cache__" && size(d.spec.template.spec.tolerations) == 0 && d.spec.template.spec.nodeName == "")', en: 'The Pod template of `__cache__` has no toleration and no `nodeName`', zh: '`__cache__` 的 Pod 模板中没有容忍度，也没有 `nodeName`'}
  - {id: cache-ready, points: 3, needs: [labels-kept, template-kept], lesson: how-the-scheduler-decides, assert: {kind: Deployment, metadata: {name: __cache__, namespace: __ns__}, spec: {template: {spec: {nodeSelector: {disk: ssd}, containers: [{resources: {requests: {cpu: '200m'}, limits: {memory: '128Mi'}}}]}}}, status: {readyReplicas: 2}}, en: '`__cache__` has 2 ready replicas, with its original node selector and resources', zh: '`__cache__` 有 2 个就绪的副本，节点选择算符和资源设置保持原样'}
  task/2:
  - {id: quota-kept, points: 0, always: 'changes(start.allResourcequotas.byName("__ns__", "budget"), ["metadata"]) == []', en: 'The ResourceQuota `budget` was never changed or deleted', zh: 'ResourceQuota `budget` 从未被修改或删除'}
  - {id: api-ready, points: 3, needs: [quota-kept], cel: 'allDeployments.byName("__ns__", "__api__").spec.replicas == 3 && allDeployments.byName("__ns__", "__api__").status.readyReplicas >= 3 && podsOf(allDeployments.byName("__ns__", "__api__")).all(p, containerOf(p).image == "nginx:1.30" && commandOf(p) == [])', en: '`__api__` has 3 ready replicas, with its original image and command', zh: '`__api__` 有 3 个就绪的副本，镜像和命令保持原样'}
  - {id: labels-kept, points: 0, cel: 'changes(start.nodes, ["spec", "metadata.annotations"]) == []', en: 'The labels of the nodes are unchanged', zh: '各节点的标签没有改动'}
  - {id: template-kept, points: 0, cel: 'changes(start.allDeployments.byName("__ns__", "__cache__"), ["metadata", "spec.replicas", "spec.strategy"]) == []', en: 'The Pod template of `__cache__` is unchanged', zh: '`__cache__` 的 Pod 模板没有改动'}
  - {id: cache-ready, points: 3, needs: [labels-kept, template-kept], lesson: how-the-scheduler-decides, cel: 'allDeployments.byName("__ns__", "__cache__").spec.replicas == 2 && allDeployments.byName("__ns__", "__cache__").status.readyReplicas == 2 && podsOf(allDeployments.byName("__ns__", "__cache__")).all(p, p.spec.nodeName == "__node__")', en: '`__cache__` has 2 ready replicas on `__node__`, the node that it selects', zh: '`__cache__` 在它所选择的节点 `__node__` 上有 2 个就绪的副本'}
