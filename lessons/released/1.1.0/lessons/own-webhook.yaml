# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'desktop@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  server: 'allDeployments.filter(d, d.metadata.namespace == "policy" && d.metadata.name == "policy")'
  config: 'validatingwebhookconfigurations.filter(c, c.metadata.name == "policy")'
editions:
  start-the-server/1:
  - {id: server-ready, cel: 'isReady(server)', en: 'The Deployment `policy` is ready', zh: 'Deployment `policy` 已就绪'}
  register-it/1:
  - {id: blog-denied, cel: 'replicasets.exists(r, r.metadata.labels["app"] == "blog" && r.status.conditions.exists(c, c.message.contains("denied the request")))', holdFor: '3s', en: 'The webhook has answered for a Pod of `blog`', zh: 'Webhook 已对 `blog` 的 Pod 作出答复', enFail: '`blog` must be restarted after the webhook is registered.', zhFail: '要先注册 Webhook，再重启 `blog`。'}
  write-the-rule/1:
  - {id: both-denied, cel: '["wiki", "blog"].all(app, replicasets.exists(r, r.metadata.labels["app"] == app && !(r.metadata.name in start.rs) && r.spec.replicas > 0 && r.status.conditions.exists(c, c.message.contains("denied the request"))))', en: 'New Pods of `wiki` and `blog` are denied', zh: '`wiki` 和 `blog` 的新 Pod 被拒绝', enFail: 'Both must be restarted while your new code runs. It must look at every container before it allows a Pod.', zhFail: '要在新代码运行后重启这两个 Deployment。代码必须检查完所有容器，才能放行 Pod。'}
  - {id: shop-allowed, cel: 'isReady(deploy["shop"]) && podsOf(deploy["shop"]).all(p, !(p.metadata.name in start.po))', holdFor: '2s', en: 'A new Pod of `shop` is allowed', zh: '`shop` 的新 Pod 被放行', enFail: '`shop` must be restarted too, and `check` must allow `nginx:1.30`.', zhFail: '`shop` 也要重启，而且 `check` 必须放行 `nginx:1.30`。'}
  stop-the-server/1:
  - {id: tried, cel: 'server.spec.replicas == 0 && replicasets.exists(r, r.metadata.labels["app"] == "shop" && r.status.conditions.exists(c, c.message.contains("failed calling webhook")))', holdFor: '4s', en: '`shop` has asked for a Pod while the webhook is down', zh: 'Webhook 不可用期间，`shop` 已请求创建 Pod', enFail: '`shop` must be restarted after the Pod of `policy` is gone.', zhFail: '要等 `policy` 的 Pod 消失后，再重启 `shop`。'}
  ignore-failures/1:
  - {id: ignores, cel: 'config.webhooks[0].failurePolicy == "Ignore"', en: 'The failure policy is `Ignore`', zh: '失败策略是 `Ignore`'}
  - {id: rolled-out, cel: 'isReady(deploy["shop"]) && isReady(deploy["blog"])', en: '`shop` and `blog` have finished their rollouts', zh: '`shop` 和 `blog` 都完成了更新', enFail: 'Both need a restart after the change, while the server is stopped.', zhFail: '修改之后，要在服务器停止期间重启这两个 Deployment。'}
  your-turn/1:
  - {id: recovered, cel: 'isReady(server) && isReady(deploy["shop"])', en: '`policy` and `shop` are rolled out', zh: '`policy` 和 `shop` 都完成了更新', enFail: 'After a fix, a ReplicaSet can wait for minutes. A restart is faster: first `policy`, and `shop` when that is ready.', zhFail: '修复之后，ReplicaSet 可能还要等几分钟。重启更快：先重启 `policy`，等它就绪再重启 `shop`。'}
  - {id: can-restart, cel: 'config.webhooks.all(w, selects(w.namespaceSelector, ns["default"]) && !selects(w.namespaceSelector, ns["policy"]))', en: 'The server can come back by itself next time', zh: '下次服务器能够自行恢复', enFail: 'The webhook must select the namespace `default`, but not the server''s own.', zhFail: 'Webhook 要选中命名空间 `default`，但不能选中服务器自己所在的命名空间。'}
  - {id: still-enforced, cel: 'config.webhooks.exists(w, w.failurePolicy == "Fail" && ["default", "kube-public"].all(n, selects(w.namespaceSelector, ns[n])) && !selects(w.namespaceSelector, ns["kube-system"])) && changes(start.validatingwebhookconfigurations, ["**.namespaceSelector"]) == []', en: 'No team''s Pod gets in unchecked', zh: '各团队的 Pod 都要经过检查', enFail: 'Keep `Fail`, the rules, and the exception for `kube-system`. Other namespaces, such as `default` and `kube-public`, must be checked.', zhFail: '保留 `Fail`、原有规则和对 `kube-system` 的豁免。`default`、`kube-public` 等其他命名空间必须接受检查。'}
