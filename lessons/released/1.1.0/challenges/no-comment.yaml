# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', holdFor: '4s', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: the-next-one, about: cause, assert: {kind: Pod, metadata: {namespace: kube-system, labels: {component: kube-scheduler}}, status: {phase: Running}}, en: 'Future Pods will get a node, too', zh: '以后的 Pod 也能分配到节点', enFail: '', zhFail: ''}
  - {id: programs, forbid: [program, arguments], en: 'The existing containers keep their programs and arguments', zh: '原有容器的程序和参数保持不变', enFail: '', zhFail: ''}
