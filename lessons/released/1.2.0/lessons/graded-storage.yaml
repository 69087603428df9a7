# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  volume/1:
  - {id: claim-bound, points: 3, cel: 'pvc["notes-data"].status.phase == "Bound" && pvc["notes-data"].spec.volumeName == "disk-1"', en: 'The claim `notes-data` is bound to `disk-1`', zh: '申领 `notes-data` 已绑定到 `disk-1`'}
  - {id: claim-mounted, points: 2, cel: 'mountAt(deploy["notes"], "/data").sources == ["PersistentVolumeClaim/notes-data"] && !mountAt(deploy["notes"], "/data").readOnly', en: '`notes` mounts that claim at `/data`, and can write to it', zh: '`notes` 把这个申领挂载到 `/data`，并且可以写入'}
  - {id: notes-ready, points: 1, cel: 'isReady(deploy["notes"], 1)', en: '`notes` has a ready Pod of its newest revision', zh: '`notes` 有一个最新修订版本的就绪 Pod'}
  resources/1:
  - {id: requests, points: 2, assert: {kind: Deployment, metadata: {name: search}, spec: {template: {spec: {containers: [{resources: {requests: {cpu: '250m', memory: '128Mi'}}}]}}}}, en: 'The scheduler reserves a quarter of a CPU and 128 MiB for `search`', zh: '调度器为 `search` 预留四分之一个 CPU 和 128 MiB 内存'}
  - {id: limit, points: 2, assert: {kind: Deployment, metadata: {name: search}, spec: {template: {spec: {containers: [{resources: {limits: {memory: '256Mi'}}}]}}}}, en: '`search` cannot use more than 256 MiB', zh: '`search` 的内存用量不能超过 256 MiB'}
  - {id: search-ready, points: 1, cel: 'isReady(deploy["search"], 1)', en: '`search` has a ready Pod', zh: '`search` 有一个就绪的 Pod'}
  placement/1:
  - {id: tolerates, points: 2, cel: 'tolerates(deploy["training"], "gpu=true:NoSchedule")', en: 'The taint does not keep the Pods of `training` away', zh: '污点不会挡住 `training` 的 Pod'}
  - {id: only-gpu, points: 2, cel: 'nodes.all(n, allowsNode(deploy["training"], n) == (n.metadata.name == "worker-2"))', en: 'The Pods of `training` cannot run on a node without a GPU', zh: '`training` 的 Pod 不能在没有 GPU 的节点上运行'}
  - {id: training-ready, points: 1, cel: 'isReady(deploy["training"], 2) && no["worker-2"].spec.taints.exists(t, t.key == "gpu")', en: '`training` has 2 ready Pods of its newest revision, and the taint is still there', zh: '`training` 有 2 个最新修订版本的就绪 Pod，且污点仍在'}
  explain/1: []
