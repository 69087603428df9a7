# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'fleet-600@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  serving: 'deploy["web"].status.readyReplicas'
editions:
  two-zones/1:
  - {id: nodes-listed, history: {used: ['kubectl get nodes']}, en: 'We have seen the zones of three nodes', zh: '已查看三个节点所在的可用区'}
  power-failure/1:
  - {id: half-are-ready, eventually: 'serving < 320', en: 'Only the Pods in `zone-a` are ready', zh: '只有 `zone-a` 里的 Pod 是就绪的'}
  - {id: some-replaced, cel: 'size(pods) > 600', holdFor: '70s', needs: [half-are-ready], en: 'The first Pods have been replaced', zh: '第一批 Pod 已被替换'}
  out-of-service/1:
  - {id: all-are-ready, cel: 'serving == 600', holdFor: '25s', en: '600 Pods are ready again', zh: '又有 600 个 Pod 就绪'}
