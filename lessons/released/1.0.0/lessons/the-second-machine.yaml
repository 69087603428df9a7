# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  newcomer: 'machines["worker-1"]'
editions:
  with-a-token/1:
  - {id: it-has-tried, cel: 'newcomer.kubeadm.command in ["join"] && newcomer.kubeadm.outcome in ["done", "failed"]', en: '`worker-1` has tried to join', zh: '`worker-1` 已尝试加入', enFail: '`kubeadm join` has not run on `worker-1` yet.', zhFail: '还没有在 `worker-1` 上执行 `kubeadm join`。'}
  a-fingerprint/1:
  - {id: worker-is-ready, cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: 'The node `worker-1` is `Ready`', zh: '节点 `worker-1` 是 `Ready`', enFail: 'It has not joined, or is not ready yet.', zhFail: '它还没有加入，或者尚未就绪。'}
  - {id: web-runs, assert: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 1}}, en: 'The Pod of `web` is ready', zh: '`web` 的 Pod 已就绪', enFail: 'It needs a ready worker node.', zhFail: '它需要一个就绪的工作节点。'}
  - {id: with-open-eyes, history: {notUsed: ['--discovery-token-unsafe-skip-ca-verification']}, en: 'The cluster''s identity was verified', zh: '验证了集群的身份', enFail: 'Verification was skipped. Press *Restart this step*.', zhFail: '验证被跳过了，请点“重做这一步”。'}
  and-a-third/1:
  - {id: three-are-ready, cel: 'nodes.filter(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True")).size() == 3', en: 'Three nodes are `Ready`', zh: '三个节点都是 `Ready`', enFail: '`worker-2` has not joined, or is not ready yet.', zhFail: '`worker-2` 还没有加入，或者尚未就绪。'}
  tear-it-up/1:
  - {id: token-is-gone, error: {kind: Secret, metadata: {name: bootstrap-token-harbor, namespace: kube-system}}, en: 'The token `harbor` is deleted', zh: '令牌 `harbor` 已删除', enFail: 'The token still exists.', zhFail: '这个令牌还在。'}
  - {id: went-down, eventually: '!newcomer.isOn', needs: [token-is-gone], en: 'After that, `worker-1` was rebooted', zh: '之后重启了 `worker-1`', enFail: 'Reboot it after you delete the token.', zhFail: '请在删除令牌之后重启它。'}
  - {id: came-up, cel: '"kubelet" in newcomer.daemons', needs: [went-down], en: 'Its kubelet runs again', zh: '它的 kubelet 重新运行', enFail: 'A reboot takes about ten seconds.', zhFail: '重启大约需要十秒。'}
  your-turn/1:
  - {id: joined-again, cel: 'no["worker-2"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: 'The node `worker-2` is `Ready`', zh: '节点 `worker-2` 是 `Ready`', enFail: 'It has not joined, or is not ready yet.', zhFail: '它还没有加入，或者尚未就绪。'}
  - {id: no-token-left, error: {kind: Secret, metadata: {namespace: kube-system}, type: bootstrap.kubernetes.io/token}, en: 'The cluster has no bootstrap token', zh: '集群里没有引导令牌', enFail: 'A token still exists. `kubeadm token list` on `control-plane` shows it.', zhFail: '还有令牌没删，在 `control-plane` 上用 `kubeadm token list` 可以看到。'}
  - {id: verified, history: {notUsed: ['--discovery-token-unsafe-skip-ca-verification']}, en: 'The cluster''s identity was verified', zh: '验证了集群的身份', enFail: 'Verification was skipped. Press *Restart this step*.', zhFail: '验证被跳过了，请点“重做这一步”。'}
  your-turn/2:
  - joined-again
  - no-token-left
  - {id: verified, history: {notUsed: ['--discovery-token-unsafe-skip-ca-verification', '--discovery-token-unsafe-skip-ca-verification=true']}, en: 'The cluster''s identity was verified', zh: '验证了集群的身份', enFail: 'Verification was skipped. Press *Restart this step*.', zhFail: '验证被跳过了，请点“重做这一步”。'}
