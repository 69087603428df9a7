# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  first: 'po["reports"].spec.nodeName'
editions:
  filter/1:
  - {id: reports-runs, cel: 'po["reports"].status.phase == "Running"', en: '`reports` runs on a node', zh: '`reports` 在一个节点上运行'}
  score/1:
  - {id: shop-runs, cel: 'po["shop"].status.phase == "Running" && po["shop"].spec.nodeName != first', en: '`shop` runs on a node', zh: '`shop` 在一个节点上运行'}
  requests-and-use/1:
  - {id: scheduler-decided, cel: 'po["search"].status.conditions.exists(c, c.type == "PodScheduled")', holdFor: '5s', en: 'The scheduler has looked at `search`', zh: '调度器已处理 `search`'}
  make-room/1:
  - {id: search-runs, cel: 'po["search"].status.phase == "Running"', en: '`search` runs on a node', zh: '`search` 在一个节点上运行'}
  taint/1:
  - {id: node-tainted, cel: 'no[first].spec.taints.exists(t, t.key == "team" && t.effect == "NoSchedule")', holdFor: '5s', en: 'The node has the taint', zh: '节点带有这个污点'}
  - {id: cache-runs, cel: 'po["cache"].status.phase == "Running" && po["cache"].spec.nodeName != first', en: '`cache` runs on a node', zh: '`cache` 在一个节点上运行'}
  toleration/1:
  - {id: batch-runs, cel: 'po["batch"].status.phase == "Running" && po["batch"].spec.nodeName == first', en: '`batch` runs on a node', zh: '`batch` 在一个节点上运行'}
