# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  orders: 'allDeployments.filter(d, d.metadata.name == "orders")'
  crashing: 'podsOf(orders).exists(p, p.status.containerStatuses.exists(c, !c.ready && c.restartCount > 0))'
editions:
  find-it/1:
  - {id: crashes, cel: crashing, en: '`orders` is deployed, and crashes', zh: '`orders` 已部署，但在不断崩溃'}
  switch-namespace/1:
  - {id: switched, cel: 'files[".kube/config"].contains("namespace: shop")', en: 'The current context uses `shop`', zh: '当前上下文使用 `shop`'}
  delete-the-pod/1:
  - {id: replaced, cel: 'podsOf(orders).exists(p, !start.allPods.exists(s, s.metadata.uid == p.metadata.uid))', holdFor: '6s', en: 'A new Pod has replaced the old one', zh: '新 Pod 已取代旧 Pod'}
  read-the-log/1:
  - {id: read, history: {used: ['kubectl describe', 'kubectl logs']}, en: 'The events and the log have been read', zh: '已查看事件和日志'}
  quick-fix/1:
  - {id: runs, cel: 'isReady(orders) && envOf(orders)["DB_HOST"] == "db"', holdFor: '2s', en: '`orders` runs with `DB_HOST=db`', zh: '`orders` 以 `DB_HOST=db` 运行'}
  apply-the-old-file/1:
  - {id: applied, cel: crashing, holdFor: '2s', en: 'The manifest has been applied', zh: '清单已应用'}
  fix-the-file/1:
  - {id: runs, cel: 'isReady(orders) && envOf(orders)["DB_HOST"] == "db"', holdFor: '2s', en: '`orders` runs with `DB_HOST=db`', zh: '`orders` 以 `DB_HOST=db` 运行'}
  - {id: file-fixed, cel: '!files["orders.yaml"].contains("old-db")', en: 'The manifest has the same value', zh: '清单里的值与集群一致'}
