# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  settled: 'isReady(deploy["shop"]) && size(pods) == deploy["shop"].spec.replicas'
  busy: 'podsOf(deploy["shop"]).map(p, p.spec.nodeName)[0]'
editions:
  release/1:
  - {id: released, cel: 'settled && containerOf(deploy["shop"]).image == "kubarium/shop:1.1"', en: 'Both Pods run version 1.1', zh: '两个 Pod 都运行 1.1 版'}
  - {id: none-failed, cel: 'visitors.failed == 0', en: 'No request has failed', zh: '没有请求失败'}
  drain/1:
  - {id: drained, cel: 'settled && pods.all(p, p.spec.nodeName != "worker-1")', en: 'No Pod of the shop runs on `worker-1`', zh: '`worker-1` 上已没有商店的 Pod'}
  - none-failed
  node-returns/1:
  - {id: back, cel: 'nodes.all(n, !n.spec.unschedulable)', holdFor: '30s', en: '`worker-1` has accepted Pods for 30 seconds', zh: '`worker-1` 恢复调度已有 30 秒'}
  spread/1:
  - {id: spread, cel: 'settled && pods.exists(p, p.spec.nodeName != busy)', en: 'Each worker has one Pod', zh: '每个工作节点上各有一个 Pod'}
  sale/1:
  - {id: sale-is-on, cel: 'visitors.rate == 8', holdFor: '20s', en: 'The sale has lasted 20 seconds', zh: '促销已持续 20 秒'}
  autoscale/1:
  - {id: caught-up, cel: 'isReady(deploy["shop"], 6) && visitors.secondsWithoutFailure >= 5', en: 'Six Pods serve all visitors', zh: '六个 Pod 为所有访客服务'}
  power-failure/1:
  - {id: is-off, cel: '!machines["worker-2"].isOn', holdFor: '80s', en: '`worker-2` has been off for 80 seconds', zh: '`worker-2` 已断电 80 秒'}
  - {id: recovered, cel: 'visitors.secondsWithoutFailure >= 10', en: 'All requests succeed again', zh: '所有请求又都成功了'}
