# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'cloud@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  pool: 'custom["NodePool"]'
editions:
  one-replica/1:
  - {id: replaced, cel: 'pool.status.phase == "Stable" && pool.status.observedGeneration == pool.metadata.generation && size(nodes) >= 3 && nodes.all(n, start.nodes.all(old, old.metadata.uid != n.metadata.uid))', en: 'All nodes are new', zh: '所有节点都已换新'}
  - {id: served-again, needs: [replaced], cel: 'isReady(deploy["web"]) && visitors.secondsWithoutFailure >= 3', en: '`web` serves its visitors again', zh: '`web` 重新为访客提供服务'}
  two-replicas/1:
  - replaced
  - {id: served-again, needs: [replaced], cel: 'isReady(deploy["web"]) && visitors.secondsWithoutFailure >= 3', en: '`web` serves its visitors', zh: '`web` 正在为访客提供服务'}
  strict-budget/1:
  - {id: has-budget, cel: 'selects(pdb["web"].spec.selector, deploy["web"].spec.template) && pdb["web"].status.desiredHealthy == 2', en: 'The budget `web` requires 2 available Pods', zh: '预算 `web` 要求 2 个 Pod 可用'}
  - {id: held-up, cel: 'pool.status.machines.exists(m, has(m.message) && m.message.contains("cannot evict Pod default/web"))', holdFor: '10s', en: 'The replacement has waited for a Pod of `web` for 10 seconds', zh: '替换已为 `web` 的一个 Pod 等待了 10 秒'}
  let-it-finish/1:
  - {id: budget-works, cel: 'poddisruptionbudgets.filter(b, selects(b.spec.selector, deploy["web"].spec.template)) .map(b, b.status.desiredHealthy >= 1 && b.status.desiredHealthy < deploy["web"].spec.replicas) == [true]', en: 'One budget keeps at least 1 Pod of `web` ready, and allows an eviction', zh: 'PDB 保证 `web` 至少 1 个 Pod 就绪，且允许驱逐'}
  - {id: finished, cel: 'pool.status.phase == "Stable" && isReady(deploy["web"])', en: 'The replacement has finished, and `web` is ready', zh: '替换已完成，`web` 已就绪'}
  - {id: none-failed, cel: 'visitors.failed == 0 && visitors.served > 0', en: 'No request has failed', zh: '没有请求失败'}
  your-turn/1:
  - {id: budget-works, cel: 'isReady(deploy["checkout"]) && envOf(deploy["checkout"]) == envOf(start.deploy["checkout"]) && poddisruptionbudgets.filter(b, selects(b.spec.selector, deploy["checkout"].spec.template)) .map(b, b.status.desiredHealthy >= 1 && b.status.desiredHealthy < deploy["checkout"].spec.replicas) == [true]', en: '`checkout` is ready, and one budget keeps at least 1 Pod and allows an eviction', zh: '`checkout` 已就绪，PDB 保证至少 1 个 Pod 就绪，且允许驱逐', enFail: 'In `kubectl describe pdb`, `Desired` must be at least 1, and below `Total`. `env` must be unchanged.', zhFail: '在 `kubectl describe pdb` 中，`Desired` 必须至少为 1，且小于 `Total`。`env` 不能改动。'}
  - {id: replaced, cel: 'pool.status.phase == "Stable" && pool.status.observedGeneration == pool.metadata.generation && size(nodes) >= 3 && nodes.all(n, start.nodes.all(old, old.metadata.uid != n.metadata.uid))', en: 'All nodes are new', zh: '所有节点都已换新'}
  - {id: none-failed, cel: 'visitors.sinceReplacement.failed == 0 && visitors.sinceReplacement.served > 0', en: 'No request has failed since the latest replacement began', zh: '最近一次替换开始后，没有请求失败'}
