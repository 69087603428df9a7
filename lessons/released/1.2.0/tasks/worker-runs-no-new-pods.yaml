# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  node: [worker-1, worker-2]
  ns: [plant, depot, harbor]
  app: [sensor, scanner, counter]
repair: true
editions:
  task/4:
  - {id: runtime, about: cause, points: 1, cel: 'machines["__node__"].units["containerd"] == "active"', en: 'containerd runs on `__node__`', zh: '`__node__` 上的 containerd 正在运行'}
  - {id: node-ready, points: 2, assert: {kind: Node, metadata: {name: __node__}, status: {conditions: [{type: Ready, status: 'True'}]}}, en: '`__node__` is `Ready`', zh: '`__node__` 处于 `Ready` 状态'}
  - {id: pod-answers, points: 0, request: {to: 'deploy/__app__', namespace: __ns__, from: machine/control-plane}, en: 'The Pod of `__app__` answers a request from another node', zh: '`__app__` 的 Pod 能响应来自其他节点的请求'}
  - {id: pod-runs, points: 2, needs: [pod-answers], cel: 'isReady(allDeployments.byName("__ns__", "__app__")) && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.nodeName == "__node__" && p.status.podIP.startsWith("10.244."))', en: 'The Pod of `__app__` runs on `__node__`, with an address in `10.244.0.0/16`', zh: '`__app__` 的 Pod 运行在 `__node__` 上，地址属于 `10.244.0.0/16`'}
  - {id: at-boot, about: cause, points: 1, run: "ssh __node__ \"systemctl is-active containerd && reboot\" > /dev/null 2>&1; sleep 40\nfor unit in containerd kubelet; do echo $unit: $(ssh __node__ systemctl is-active $unit); done\n", values: {containerd: active, kubelet: active}, en: 'After a reboot, containerd and the kubelet run again', zh: '节点重启后，containerd 和 kubelet 会重新运行'}
