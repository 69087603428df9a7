# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  api: [{kind: CronJob, group: batch}, {kind: NetworkPolicy, group: networking.k8s.io}, {kind: PodDisruptionBudget, group: policy}, {kind: Lease, group: coordination.k8s.io}]
  file: [api, version]
wait: '15s'
editions:
  task/1:
  - {id: answer, points: 1, cel: 'files["__file__.txt"].trim() == "__api.group__/v1"', en: '`__file__.txt` contains `__api.group__/v1`', zh: '`__file__.txt` 的内容是 `__api.group__/v1`'}
