# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  api: 'machines["control-plane"].kubeApiserver'
editions:
  read-etcd/1:
  - {id: was-read, cel: 'files["etcd.txt"].contains("walnut-73")', en: 'The password was read from etcd', zh: '已从 etcd 读出密码'}
  encrypt/1:
  - {id: encrypted, cel: 'api.storedSecrets["default/db"] != ""', en: 'The Secret is encrypted in etcd', zh: 'etcd 中的 Secret 已加密'}
  use-the-token/1:
  - {id: was-read, cel: 'files["answer.txt"].contains(toBase64("walnut-73"))', en: 'The Pod has read the Secret', zh: 'Pod 已读取 Secret'}
  read-the-audit-log/1:
  - {id: was-read, history: {used: [jq]}, en: 'The audit log was read', zh: '已查看审计日志'}
  remove-the-binding/1:
  - {id: is-forbidden, cel: 'files["answer.txt"].contains("forbidden")', en: 'The request is forbidden', zh: '请求被拒绝'}
  mount-the-secret/1:
  - {id: was-read, history: {used: ['kubectl logs']}, en: '`ci` has read the Pod''s log', zh: '`ci` 已查看 Pod 的日志'}
  admission-policy/1:
  - {id: is-refused, cel: 'files["answer.txt"].contains("denied request")', en: 'The Pod is refused', zh: 'Pod 被拒绝'}
