# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  host: 'machines["control-plane"]'
  manifest: 'machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"]'
editions:
  scale-up/1:
  - {id: scaled, cel: 'deploy["web"].spec.replicas == 3', en: '`web` asks for 3 replicas', zh: '`web` 的期望副本数是 3'}
  controller-manager/1:
  - {id: three-ready, cel: 'deploy["web"].status.readyReplicas == 3 && "kube-controller-manager" in host.daemons', en: 'The controller manager runs, and `web` has 3 ready Pods', zh: '控制器管理器在运行，`web` 有 3 个就绪的 Pod', enFail: 'After a repair, the new controller manager needs about 20 seconds to take over.', zhFail: '修复之后，新的控制器管理器需要大约 20 秒才会开始工作。'}
  pending-pod/1:
  - {id: four-ready, cel: 'deploy["web"].status.readyReplicas == 4 && "kube-scheduler" in host.daemons', en: 'The missing component runs, and `web` has 4 ready Pods', zh: '缺失的组件在运行，`web` 有 4 个就绪的 Pod', enFail: 'After a repair, this takes about 20 seconds. `web` must ask for 4 replicas.', zhFail: '修复之后大约需要 20 秒。`web` 的副本数必须是 4。'}
  node-not-ready/1:
  - {id: worker-1-ready, cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: '`worker-1` is `Ready`', zh: '`worker-1` 是 `Ready`', enFail: 'Its kubelet does not report to the API server yet.', zhFail: '它的 kubelet 还没有向 API 服务器上报。'}
  your-turn/1:
  - {id: api-server-runs, cel: '"kube-apiserver" in host.daemons && manifest.contains("--client-ca-file=")', holdFor: '5s', en: 'The API server keeps running, with all its flags', zh: 'API 服务器持续运行，参数齐全', enFail: 'It is not running, has only just started, has lost a flag, or no longer checks permissions.', zhFail: '它没有运行、刚刚启动、少了参数，或者不再检查权限。'}
  - {id: nodes-ready, cel: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))', en: 'All three nodes are `Ready`', zh: '三个节点都是 `Ready`', enFail: 'Once kubectl answers, `kubectl get nodes` shows which one is not.', zhFail: 'kubectl 恢复后，用 `kubectl get nodes` 查看是哪一个还没好。'}
  your-turn/2:
  - {id: api-server-runs, cel: '"kube-apiserver" in host.daemons && lines(start.machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"]).filter(l, l.startsWith("- --")) .all(l, manifest.matches("(?m)^[^#\n]*" + l.substring(2).split("=")[0] + "[^a-z-]")) && !manifest.contains("AlwaysAllow")', holdFor: '5s', en: 'The API server keeps running, with all its flags', zh: 'API 服务器持续运行，参数齐全', enFail: 'It is not running, has only just started, has lost a flag, or no longer checks permissions.', zhFail: '它没有运行、刚刚启动、少了参数，或者不再检查权限。'}
  - nodes-ready
