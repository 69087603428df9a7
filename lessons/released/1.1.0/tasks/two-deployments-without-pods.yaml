# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [claims, lending, audit]
  api: [intake, scoring, review]
  cache: [sessions, lookup]
  node: [worker-1, worker-2]
wait: '30s'
repair: true
editions:
  task/3:
  - {id: quota-kept, about: side-effects, points: 0, always: 'changes(start.allResourcequotas.byName("__ns__", "budget"), ["metadata"]) == []', en: 'The ResourceQuota `budget` was never changed or deleted', zh: 'ResourceQuota `budget` 从未被修改或删除'}
  - {id: same-program, points: 0, forbid: [program, arguments, 'except * Deployment/__cache__'], en: '`__api__` runs its original program', zh: '`__api__` 仍运行原来的程序'}
  - {id: api-ready, points: 3, needs: [quota-kept, same-program], cel: 'allDeployments.byName("__ns__", "__api__").spec.replicas == 3 && allDeployments.byName("__ns__", "__api__").status.readyReplicas >= 3', en: '`__api__` has 3 ready replicas', zh: '`__api__` 有 3 个就绪的副本'}
  - {id: labels-kept, about: side-effects, points: 0, cel: 'changes(start.nodes, ["spec", "metadata.annotations"]) == []', en: 'The labels of the nodes are unchanged', zh: '各节点的标签没有改动'}
  - {id: template-kept, about: side-effects, points: 0, cel: 'changes(start.allDeployments.byName("__ns__", "__cache__"), ["metadata", "spec.replicas", "spec.strategy"]) == []', en: 'The Pod template of `__cache__` is unchanged', zh: '`__cache__` 的 Pod 模板没有改动'}
  - {id: cache-ready, points: 3, needs: [labels-kept, template-kept], lesson: how-the-scheduler-decides, cel: 'allDeployments.byName("__ns__", "__cache__").spec.replicas == 2 && allDeployments.byName("__ns__", "__cache__").status.readyReplicas == 2 && podsOf(allDeployments.byName("__ns__", "__cache__")).all(p, p.spec.nodeName == "__node__")', en: '`__cache__` has 2 ready replicas on `__node__`, the node that it selects', zh: '`__cache__` 在它所选择的节点 `__node__` 上有 2 个就绪的副本'}
