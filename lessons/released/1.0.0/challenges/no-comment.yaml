# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', holdFor: '4s', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: the-next-one, assert: {kind: Pod, metadata: {namespace: kube-system, labels: {component: kube-scheduler}}, status: {phase: Running}}, en: 'Future Pods will get a node, too', zh: '以后的 Pod 也能分配到节点', enFail: '', zhFail: ''}
  mend/2:
  - ready
  - the-next-one
  - {id: same-program, cel: 'podSpecOf(start.deploy["web"]).containers.all(s, podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == s.image.split(":")[0] && c.command + c.args == s.command + s.args))', en: '`web` still runs the same program, with the same arguments', zh: '`web` 运行的程序和参数保持不变', enFail: '', zhFail: ''}
