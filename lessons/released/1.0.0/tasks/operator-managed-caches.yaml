# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [storefront, booking, loyalty]
  cache: [carts, prices, tokens]
  members: {from: 2, to: 3}
wait: '30s'
editions:
  task/1:
  - {id: definitions, points: 1, cel: 'machines["control-plane"].files["/opt/answers/crds.txt"].trim().split("\n").map(l, l.trim()) == ["exports.data.example.com", "memorystores.data.example.com"]', en: 'The file lists `exports.data.example.com` and `memorystores.data.example.com`', zh: '文件列出了 `exports.data.example.com` 和 `memorystores.data.example.com`'}
  - {id: scaled, points: 2, cel: 'custom["MemoryStore"].filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "sessions")[0].spec.members == __members__ && allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "sessions")[0].status.readyReplicas == __members__', en: 'The MemoryStore `sessions` has __members__ members, and as many Pods are ready', zh: 'MemoryStore `sessions` 有 __members__ 个成员，且同样数量的 Pod 已就绪'}
  - {id: new-cache-runs, points: 0, assert: {kind: Deployment, metadata: {name: __cache__, namespace: __ns__, ownerReferences: [{kind: MemoryStore}]}, status: {readyReplicas: 1}}, en: 'The operator runs 1 Pod for `__cache__`', zh: 'Operator 为 `__cache__` 运行了 1 个 Pod'}
  - {id: new-cache, points: 2, needs: [new-cache-runs], assert: {apiVersion: data.example.com/v1beta1, kind: MemoryStore, metadata: {name: __cache__, namespace: __ns__}, spec: {members: 1, durability: {journal: true}}}, en: 'The MemoryStore `__cache__` has 1 member and `durability.journal: true`', zh: 'MemoryStore `__cache__` 有 1 个成员，并设置了 `durability.journal: true`'}
  task/2:
  - {id: definitions, points: 1, cel: 'lines(machines["control-plane"].files["/opt/answers/crds.txt"].replace("customresourcedefinition.apiextensions.k8s.io/", "")) == ["exports.data.example.com", "memorystores.data.example.com"]', en: 'The file lists `exports.data.example.com` and `memorystores.data.example.com`', zh: '文件列出了 `exports.data.example.com` 和 `memorystores.data.example.com`'}
  - {id: scaled, points: 2, cel: 'custom["MemoryStore"].byName("__ns__", "sessions").spec.members == __members__ && isReady(allDeployments.byName("__ns__", "sessions"), __members__) && commandOf(allDeployments.byName("__ns__", "sessions")) == ["--appendonly", "no"] && changes(start.allDeployments.byName("__ns__", "operator")) == []', en: 'The MemoryStore `sessions` has __members__ members and no other new setting, and the unchanged operator runs as many ready Pods', zh: 'MemoryStore `sessions` 有 __members__ 个成员，其他设置未变；Operator 未被修改，并运行着同样数量的就绪 Pod'}
  - new-cache-runs
  - new-cache
