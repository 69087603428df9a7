# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  hasBothFiles: '"/etc/kubernetes/manifests/kube-controller-manager.bak" in machines["control-plane"].files && "/etc/kubernetes/manifests/kube-controller-manager.yaml" in machines["control-plane"].files'
editions:
  mend/2:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 2 && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', holdFor: '4s', en: '`web` is ready: `2/2`', zh: '`web` 已就绪：`2/2`', enFail: '', zhFail: ''}
  - {id: next-change, about: cause, cel: '!hasBothFiles', en: 'The next change to that manifest will take effect', zh: '下次修改这份清单时，改动能够生效', enFail: '', zhFail: ''}
