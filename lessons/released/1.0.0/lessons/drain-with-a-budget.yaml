# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  plain-drain/1:
  - {id: drained, cel: 'no["worker-2"].spec.unschedulable && pods.filter(p, selects(deploy["web"].spec.selector, p)).all(p, p.spec.nodeName != "worker-2")', en: '`worker-2` is drained', zh: '`worker-2` 已腾空'}
  - {id: served-again, needs: [drained], cel: 'isReady(deploy["web"]) && visitors.secondsWithoutFailure >= 3', en: 'The visitors are served from the other worker', zh: '另一个工作节点已接管请求', enFail: 'The new Pods need a node that is not cordoned, and about 15 seconds.', zhFail: '新 Pod 只能调度到未封锁的节点上，大约 15 秒后就绪。'}
  with-a-budget/1:
  - {id: has-budget, cel: 'selects(pdb["web"].spec.selector, deploy["web"].spec.template) && pdb["web"].status.desiredHealthy >= 1', en: 'The budget `web` keeps at least 1 of the Pods ready', zh: '预算 `web` 保证至少 1 个 Pod 就绪'}
  - drained
  - {id: none-failed, needs: [drained], cel: 'visitors.failed == 0 && visitors.served > 0 && isReady(deploy["web"])', en: 'All Pods are ready again, and no request has failed', zh: '所有 Pod 重新就绪，且没有请求失败'}
  delete-the-pods/1:
  - {id: tried, cel: 'podsOf(deploy["web"]).all(p, !(p.metadata.name in start.po)) && podsOf(deploy["web"]).exists(p, isReady(p)) && visitors.secondsWithoutFailure >= 3', en: 'New Pods serve the visitors', zh: '新 Pod 已接管请求', enFail: 'Every Pod of `web` must be replaced. A new one needs about 15 seconds.', zhFail: '`web` 的每个 Pod 都要被替换。新 Pod 大约需要 15 秒。'}
  your-turn/1:
  - {id: budget-works, cel: 'poddisruptionbudgets.filter(b, selects(b.spec.selector, deploy["checkout"].spec.template)) .map(b, b.status.desiredHealthy >= 1 && b.status.desiredHealthy < deploy["checkout"].spec.replicas) == [true]', en: 'One budget keeps at least 1 Pod of `checkout` ready, and leaves a spare replica', zh: '有一个预算保证 `checkout` 至少 1 个 Pod 就绪，并留有富余的副本', enFail: 'In `kubectl describe pdb`, `Desired` must be at least 1, and below `Total`. A Pod that two budgets select cannot be evicted.', zhFail: '在 `kubectl describe pdb` 中，`Desired` 至少是 1，并且要小于 `Total`。被两个预算同时选中的 Pod 无法驱逐。'}
  - {id: drained, cel: 'no["worker-2"].spec.unschedulable && isReady(deploy["checkout"]) && pods.filter(p, selects(deploy["checkout"].spec.selector, p)).all(p, p.spec.nodeName != "worker-2")', en: '`worker-2` is drained, and `checkout` is ready', zh: '`worker-2` 已腾空，`checkout` 已就绪'}
  - {id: none-failed, cel: 'visitors.failed == 0 && visitors.served > 0', en: 'No request has failed', zh: '没有请求失败'}
