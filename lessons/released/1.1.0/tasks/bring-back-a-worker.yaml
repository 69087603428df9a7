# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [worker-1, worker-2]
wait: '30s'
repair: true
editions:
  task/3:
  - {id: still-secure, about: side-effects, points: 0, run: 'config=$(kubectl get --raw /api/v1/nodes/__node__/proxy/configz --request-timeout=5s) && echo "$config" | jq -r ''.kubeletconfig | "anonymous: \(.authentication.anonymous.enabled), authorization: \(.authorization.mode), readOnlyPort: \(.readOnlyPort // 0)"'' && file=$(echo "$config" | jq -r .kubeletconfig.authentication.x509.clientCAFile) && if [ "$(ssh __node__ "cat ''$file''")" = "$(ssh control-plane cat /etc/kubernetes/pki/ca.crt)" ]; then echo "clientCAFile is the cluster CA"; else echo "clientCAFile is not the cluster CA"; fi', prints: '^anonymous: false, authorization: Webhook, readOnlyPort: 0\nclientCAFile is the cluster CA$', en: 'The kubelet runs with the cluster''s CA as its `clientCAFile`, refuses anonymous requests, and uses `Webhook` authorization', zh: 'kubelet 正在运行，其 `clientCAFile` 是集群的 CA，拒绝匿名请求，并使用 `Webhook` 鉴权'}
  - {id: ready, points: 4, needs: [still-secure], cel: 'no["__node__"].status.conditions.filter(c, c.type == "Ready")[0].status == "True"', en: 'The node `__node__` is `Ready`', zh: '节点 `__node__` 处于 `Ready` 状态'}
  - {id: schedulable, points: 1, needs: [ready], assert: {kind: Node, metadata: {name: __node__}, spec: {unschedulable: false, taints: []}}, en: 'The node is not cordoned and has no taints', zh: '节点未被封锁，也没有污点'}
  - {id: survives-a-reboot, about: cause, points: 2, needs: [ready], run: 'settings() { kubectl get --raw /api/v1/nodes/__node__/proxy/configz --request-timeout=5s | jq -c ''.kubeletconfig | [.authentication.anonymous.enabled, .authorization.mode, .readOnlyPort // 0, .authentication.x509.clientCAFile != null]''; }; before=$(settings); ssh __node__ "systemctl is-active kubelet && reboot" > /dev/null 2>&1; sleep 40; ssh __node__ systemctl is-active containerd kubelet && if [ "$(settings)" != "$before" ]; then echo "the security settings changed"; fi', prints: '^active\nactive$', en: 'After a reboot, the kubelet and containerd run again, and the kubelet keeps its security settings', zh: '节点重启后，kubelet 和 containerd 会重新运行，且 kubelet 的安全设置不变'}
