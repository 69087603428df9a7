# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  api: 'machines["control-plane"].kubeApiserver'
editions:
  rewrite/2:
  - {id: all-encrypted, cel: 'api.isReady && api.storedSecrets.all(s, api.storedSecrets[s] != "")', en: 'Every Secret in every namespace is encrypted', zh: '所有命名空间里的 Secret 都已加密', enFail: 'Each Secret must be written again. `sh read-etcd.sh` without a name shows all of them.', zhFail: '每个 Secret 都要重新写入一次。不带名称执行 `sh read-etcd.sh` 可以看到全部 Secret。'}
  - {id: same-data, cel: 'start.allSecrets.all(s, s.type == "bootstrap.kubernetes.io/token" || allSecrets.byName(s.metadata.namespace, s.metadata.name).data == s.data)', en: 'Every Secret keeps its data', zh: '每个 Secret 的数据都保持不变', enFail: 'A Secret was deleted or changed. If you have no copy, restart this step.', zhFail: '有一个 Secret 被删除或修改了。如果没有副本，请重新开始这一步。'}
