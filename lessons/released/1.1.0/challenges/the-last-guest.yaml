# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: moved-out, cel: 'no["worker-1"].spec.unschedulable && size(podsOf(deploy["web"])) > 0 && podsOf(deploy["web"]).all(p, p.spec.nodeName != "worker-1") && pods.all(p, p.spec.nodeName != "worker-1" || !startPodsOf(start.deploy["web"]).exists(s, s.metadata.uid == p.metadata.uid))', holdFor: '4s', en: '`worker-1` is cordoned, and runs no Pod of `web`', zh: '`worker-1` 不可调度，上面也没有 `web` 的 Pod', enFail: '', zhFail: ''}
  - {id: always-two, about: side-effects, always: 'deploy["web"].status.readyReplicas >= 2', en: 'At least two `web` Pods are ready at all times', zh: '始终至少有两个 `web` Pod 就绪', enFail: '', zhFail: ''}
  - {id: own-safeguard, about: side-effects, cel: 'poddisruptionbudgets.exists(b, selects(b.spec.selector, deploy["web"].spec.template) && (b.spec.minAvailable == 2 || b.status.desiredHealthy >= 2))', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
