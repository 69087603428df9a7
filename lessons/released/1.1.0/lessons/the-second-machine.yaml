# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  newcomer: 'machines["worker-1"]'
editions:
  a-fingerprint/2:
  - {id: worker-is-ready, cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: 'The node `worker-1` is `Ready`', zh: '节点 `worker-1` 是 `Ready`', enFail: 'It has not joined, or is not ready yet.', zhFail: '它还没有加入，或者尚未就绪。'}
  - {id: web-runs, assert: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 1}}, en: 'The Pod of `web` is ready', zh: '`web` 的 Pod 已就绪', enFail: 'It needs a ready worker node.', zhFail: '它需要一个就绪的工作节点。'}
  - {id: with-open-eyes, cel: '!newcomer.kubeadm.isUnverified', en: 'The cluster''s identity was verified', zh: '验证了集群的身份', enFail: 'Verification was skipped. Run `kubeadm reset` on `worker-1`, delete its node, and join again with the hash.', zhFail: '验证被跳过了。请在 `worker-1` 上执行 `kubeadm reset`，删除它的节点，再带上哈希值重新加入。'}
  your-turn/3:
  - {id: joined-again, cel: 'no["worker-2"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: 'The node `worker-2` is `Ready`', zh: '节点 `worker-2` 是 `Ready`', enFail: 'It has not joined, or is not ready yet.', zhFail: '它还没有加入，或者尚未就绪。'}
  - {id: no-token-left, error: {kind: Secret, metadata: {namespace: kube-system}, type: bootstrap.kubernetes.io/token}, en: 'The cluster has no bootstrap token', zh: '集群里没有引导令牌', enFail: 'A token still exists. `kubeadm token list` on `control-plane` shows it.', zhFail: '还有令牌没删，在 `control-plane` 上用 `kubeadm token list` 可以看到。'}
  - {id: verified, cel: '!machines["worker-2"].kubeadm.isUnverified', en: 'The cluster''s identity was verified', zh: '验证了集群的身份', enFail: 'Verification was skipped. Press *Restart this step*.', zhFail: '验证被跳过了，请点“重做这一步”。'}
