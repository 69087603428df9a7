# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: ready, cel: 'deploy["db"].spec.replicas == 1 && deploy["db"].status.replicas == 1 && deploy["db"].status.updatedReplicas == 1 && deploy["db"].status.readyReplicas == 1', holdFor: '4s', en: '`db` is ready: `1/1`', zh: '`db` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: got-its-wish, cel: 'deploy["db"].spec.template.spec.nodeSelector["disk"] == "ssd"', en: '`db` cannot run on a node without a fast disk', zh: '`db` 不会运行在没有高速磁盘的节点上', enFail: '', zhFail: ''}
  mend/2:
  - ready
  - {id: got-its-wish, cel: 'podsOf(deploy["db"]).all(p, p.spec.nodeName in ["", "worker-2"]) && [podSpecOf(deploy["db"])].all(s, s.nodeName == "worker-2" || size(s.nodeSelector) > 0 && !selects(s.nodeSelector, no["worker-1"]) || s.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.exists(t, size(t.matchFields) > 0 || !selects({"matchExpressions": t.matchExpressions}, no["worker-1"])))', en: '`db` cannot run on a node without a fast disk', zh: '`db` 不会运行在没有高速磁盘的节点上', enFail: '', zhFail: ''}
  - {id: same-program, cel: 'podSpecOf(start.deploy["db"]).containers.all(s, podSpecOf(deploy["db"]).containers.exists(c, c.image.split(":")[0] == s.image.split(":")[0] && c.command + c.args == s.command + s.args))', en: '`db` still runs the same program, with the same arguments', zh: '`db` 运行的程序和参数保持不变', enFail: '', zhFail: ''}
