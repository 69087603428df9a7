# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
editions:
  night-shift/2:
  - {id: night-is-there, cel: 'size(replicasets) == 2 && replicasets.all(r, r.spec.selector.matchLabels["app"] == "web" && r.spec.replicas == 3)', en: 'Two ReplicaSets select `app=web` and ask for three Pods each', zh: '两个 ReplicaSet 都选择 `app=web`，各要求三个 Pod', enFail: 'Change only the name, then apply the manifest.', zhFail: '只修改名称，然后应用清单。'}
  - {id: both-are-content, cel: 'size(replicasets) == 2 && replicasets.all(r, r.status.readyReplicas == r.spec.replicas)', en: 'Both have all their Pods', zh: '两个 ReplicaSet 的 Pod 都已就绪', enFail: 'Two ReplicaSets must have all their Pods ready.', zhFail: '需要两个 ReplicaSet，并且它们的 Pod 全部就绪。'}
  - {id: told-apart, needs: [night-is-there, both-are-content], answer: {type: object, cel: 'answer.metadata.ownerReferences.exists(o, o.name == "night")'}, en: 'Pick a Pod whose owner is `night`', zh: '选出一个属主是 `night` 的 Pod', enFail: 'The Pod must belong to `night`. The picture shows each Pod below its owner.', zhFail: '要选属于 `night` 的 Pod。图中每个 Pod 都在它的属主下方。'}
