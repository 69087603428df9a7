# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  stuck: 'pods.exists(p, !isReady(p) && p.status.phase == "Running" && !has(p.metadata.deletionTimestamp))'
editions:
  install/1:
  - {id: runs, cel: 'isReady(deploy["shop"], 2)', en: 'Two Pods of the shop are ready', zh: '商店的两个 Pod 已就绪'}
  change-a-setting/1:
  - {id: renamed, cel: 'cm["shop"].data["NAME"] == "Coffee"', holdFor: '2m', en: 'The ConfigMap has had the new name for two minutes', zh: 'ConfigMap 改用新店名已有两分钟'}
  replace-one-pod/1:
  - {id: replaced, cel: 'isReady(deploy["shop"], 2) && size(pods) == 2 && pods.exists(p, !(p.metadata.name in start.po))', en: 'A new Pod is ready', zh: '新的 Pod 已就绪'}
  wrong-port/1:
  - {id: stuck, cel: stuck, holdFor: '30s', en: 'The new Pod has not been ready for 30 seconds', zh: '新 Pod 持续 30 秒未就绪'}
  - {id: none-failed, cel: 'visitors.failed == 0', en: 'No request has failed', zh: '没有请求失败'}
  undo/1:
  - {id: undone, cel: 'size(pods) == 2 && isReady(deploy["shop"], 2)', en: 'Only the two working Pods are left', zh: '只剩下两个正常的 Pod'}
  roll-back/1:
  - {id: port-restored, cel: 'cm["shop"].data["PORT"] == "8080"', en: 'The ConfigMap has the port 8080', zh: 'ConfigMap 里的端口是 8080'}
  restart/1:
  - {id: all-new, cel: 'isReady(deploy["shop"], 2) && size(pods) == 2 && runningContainersOf(deploy["shop"]).all(c, c.env["NAME"] == "Coffee")', en: 'Both Pods use the name Coffee', zh: '两个 Pod 的店名都是 Coffee'}
