# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'desktop@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  server: 'allDeployments.filter(d, d.metadata.namespace == "policy" && d.metadata.name == "policy")'
  config: 'validatingwebhookconfigurations.filter(c, c.metadata.name == "policy")'
editions:
  your-turn/2:
  - {id: recovered, cel: 'isReady(server) && isReady(deploy["shop"])', en: '`policy` and `shop` are rolled out', zh: '`policy` 和 `shop` 都完成了更新', enFail: 'After a fix, a ReplicaSet can wait for minutes. A restart is faster: first `policy`, and `shop` when that is ready.', zhFail: '修复之后，ReplicaSet 可能还要等几分钟。重启更快：先重启 `policy`，等它就绪再重启 `shop`。'}
  - {id: can-restart, trial: ['kubectl -n policy scale deployment policy --replicas=0 && sleep 10', 'kubectl -n policy scale deployment policy --replicas=1'], cel: 'isReady(server)', en: 'The server can come back by itself next time', zh: '下次服务器能够自行恢复', enFail: 'On a copy of your cluster, Kubarium scaled `policy` to 0 and back to 1.', zhFail: 'Kubarium 在集群的副本上把 `policy` 缩容到 0，再扩容到 1。'}
  - {id: still-enforced, trial: ['kubectl create namespace new-team', 'for ns in default kube-public new-team; do kubectl -n $ns run unchecked --image=nginx:latest --labels=app=policy; done', 'kubectl -n new-team create deployment policy --image=nginx:latest && sleep 3', 'kubectl -n policy scale deployment policy --replicas=0 && sleep 10', 'kubectl -n default run unchecked --image=nginx:latest'], cel: '!allPods.exists(p, p.metadata.name == "unchecked" || p.metadata.namespace == "new-team") && config.webhooks.exists(w, size(w.objectSelector.matchExpressions) + size(w.objectSelector.matchLabels) == 0)', en: 'No team''s Pod gets in unchecked', zh: '各团队的 Pod 都要经过检查', enFail: 'On a copy of your cluster, Kubarium sent Pods with `nginx:latest` to several namespaces, also while the server was down.', zhFail: 'Kubarium 在集群的副本上向几个命名空间提交了使用 `nginx:latest` 的 Pod，服务器停止期间也提交过。'}
