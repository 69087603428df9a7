# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  node: nodes
editions:
  let-me-in/1:
  - {id: kubectl-works, history: {used: ['kubectl get nodes']}, en: '`kubectl get nodes` gets an answer', zh: '`kubectl get nodes` 得到了响应', enFail: 'Copy the kubeconfig, then run the command again.', zhFail: '复制 kubeconfig 之后，再执行一次这条命令。'}
  who-waits/1:
  - {id: count-them, answer: {type: number, cel: 'answer == allPods.filter(p, p.status.phase == "Running").size()'}, en: 'How many Pods are running?', zh: '有几个 Pod 在运行？', enFail: 'Read the column `STATUS`, and count only `Running`.', zhFail: '请看 `STATUS` 列，只数 `Running` 的行。'}
  a-network/1:
  - {id: asked-for-web, assert: {kind: Pod, metadata: {name: web}}, en: 'The Pod `web` exists', zh: '已创建 Pod `web`', enFail: '`kubectl run` creates a Pod.', zhFail: '`kubectl run` 可以创建 Pod。'}
  - {id: ready, cel: 'node.status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: 'The node is `Ready`', zh: '节点是 `Ready`', enFail: 'The node is still `NotReady`.', zhFail: '节点仍然是 `NotReady`。'}
  - {id: somebody-has-an-address, cel: 'allPods.exists(p, !p.spec.hostNetwork && p.status.phase == "Running")', en: 'A Pod runs with its own IP address', zh: '有 Pod 使用独立的 IP 地址运行', enFail: 'All running Pods still use the node''s address.', zhFail: '运行中的 Pod 用的还都是节点的地址。'}
  staff-only/1:
  - {id: web-runs, assert: {kind: Pod, metadata: {name: web}, status: {phase: Running}}, en: '`web` is running', zh: '`web` 在运行', enFail: '`web` has not started yet.', zhFail: '`web` 还没有启动。'}
  one-file/1:
  - {id: not-ready-again, cel: 'node.status.conditions.exists(c, c.type == "Ready" && c.message.contains("NetworkPluginNotReady"))', en: 'The node reports a missing network plugin', zh: '节点报告缺少网络插件', enFail: 'The node does not report that yet.', zhFail: '节点还没有这样报告。'}
  your-turn/1:
  - {id: node-is-ready, cel: 'nodes.exists(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))', en: 'The node is `Ready`', zh: '节点是 `Ready`', enFail: 'Once kubectl answers, `kubectl describe node` says why the node is not ready.', zhFail: '等 kubectl 有了应答，`kubectl describe node` 会说明节点为什么没有就绪。'}
  - {id: web-in-new-range, cel: 'po["web"].status.phase == "Running" && po["web"].status.podIP.startsWith("10.50.") && po["web"].spec.containers.exists(c, c.image.matches("(^|/)nginx(:|$)"))', en: '`web` runs `nginx`, in the Pod network `10.50.0.0/16`', zh: '`web` 在运行 `nginx`，Pod 网络是 `10.50.0.0/16`', enFail: 'No such Pod is ready yet, or the network plugin has another range.', zhFail: '还没有这样的 Pod 就绪，或者网络插件用的是别的网段。'}
  your-turn/2:
  - node-is-ready
  - {id: web-in-new-range, cel: 'isReady(po["web"]) && po["web"].status.podIP.startsWith("10.50.") && po["web"].spec.containers.exists(c, c.image.matches("(^|/)nginx(:|$)")) && allConfigmaps.all(m, m.metadata.name != "kube-flannel-cfg" || fromYaml(m.data["net-conf.json"])[0].Network == "10.50.0.0/16")', en: '`web` runs `nginx`, in the Pod network `10.50.0.0/16`', zh: '`web` 在运行 `nginx`，Pod 网络是 `10.50.0.0/16`', enFail: 'No such Pod is ready yet, or the network plugin has another range.', zhFail: '还没有这样的 Pod 就绪，或者网络插件用的是别的网段。'}
  - {id: web-answers, request: {to: pod/web, port: 80}, en: '`web` answers at its address', zh: '通过 `web` 的地址能访问到它', enFail: 'nginx itself must run in the container. It listens on port 80.', zhFail: '容器里运行的必须是 nginx 本身，它监听 80 端口。'}
