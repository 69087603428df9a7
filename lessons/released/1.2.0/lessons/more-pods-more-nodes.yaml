# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'cloud@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  pool: 'custom["NodePool"]'
editions:
  busy-nodes/1:
  - {id: busy-for-a-minute, cel: 'isReady(deploy["report"], 4)', holdFor: '60s', en: 'The 4 Pods of `report` have run for a minute', zh: '`report` 的 4 个 Pod 已运行一分钟'}
  pending-pod/1:
  - {id: requests-more, cel: 'quantity(containerOf(deploy["report"]).resources.requests["cpu"]).compareTo(quantity("1500m")) == 0', en: 'Each Pod of `report` requests `1500m` of CPU', zh: '`report` 的每个 Pod 请求 `1500m` CPU'}
  - {id: all-run, needs: [requests-more], cel: 'isReady(deploy["report"], 4)', en: 'All 4 Pods run', zh: '4 个 Pod 全部运行'}
  the-sale/1:
  - {id: grown, cel: 'visitors.rate == 32 && deploy["web"].spec.replicas > 8 && deploy["web"].status.readyReplicas >= 8', en: 'At least 8 Pods of `web` are ready', zh: '`web` 至少有 8 个 Pod 就绪', enFail: 'Label the Service with `sale=open`. The Pods and their node then need about three minutes.', zhFail: '给 Service 加上标签 `sale=open`。之后 Pod 和节点大约需要三分钟。'}
  the-maximum/1:
  - {id: all-have-a-node, cel: 'pool.spec.autoscaling.enabled && isReady(deploy["web"], 12)', en: 'All 12 Pods are ready, and the pool still scales by itself', zh: '12 个 Pod 全部就绪，节点池仍会自动扩缩'}
  - {id: served, needs: [all-have-a-node], cel: 'visitors.rate == 32 && visitors.secondsWithoutFailure >= 10', en: 'No request has failed for 10 seconds', zh: '连续 10 秒没有请求失败'}
  and-back/1:
  - {id: fewer-pods, cel: 'visitors.rate == 1 && deploy["web"].spec.replicas == 3', en: 'The sale is over, and `web` is back to 3 Pods', zh: '促销已结束，`web` 回到 3 个 Pod'}
  - {id: fewer-nodes, needs: [fewer-pods], cel: 'size(nodes) == 3', en: 'The pool is back to 3 nodes', zh: '节点池回到 3 个节点'}
  your-turn/1:
  - {id: scaled-down, cel: 'pool.status.desired == 3 && size(nodes) == 3 && pool.spec.autoscaling.enabled && pool.spec.autoscaling.max >= 6 && events.exists(e, e.reason == "ScaleDown" && e.involvedObject.name in start.no && !(e.involvedObject.name in no))', en: 'The autoscaler has shrunk the pool to 3 nodes, and may still grow it to 6', zh: '扩缩器已把节点池缩到 3 个节点，且仍可扩到 6 个'}
  - {id: same-service, cel: 'isReady(deploy["checkout"], 10) && !quantity(containerOf(deploy["checkout"]).resources.requests["cpu"]).isLessThan(quantity("100m"))', en: '`checkout` has 10 ready Pods, which request at least `100m` each', zh: '`checkout` 有 10 个就绪的 Pod，每个至少请求 `100m`'}
  - {id: none-failed, cel: 'visitors.failed == 0 && visitors.served > 0', en: 'No request has failed', zh: '没有请求失败'}
