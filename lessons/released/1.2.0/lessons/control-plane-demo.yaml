# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  host: 'machines["control-plane"]'
  pod: pods
editions:
  stop-two-components/1:
  - {id: both-stopped, cel: '!("kube-scheduler" in host.daemons) && !("kube-controller-manager" in host.daemons)', en: 'The scheduler and the controller manager have stopped', zh: '调度器和控制器管理器已停止'}
  create-a-deployment/1:
  - {id: is-stored, cel: '"web" in deploy && size(pods) == 0', holdFor: '2s', en: 'The Deployment exists, and has no Pod', zh: 'Deployment 已存在，但没有 Pod'}
  start-the-controllers/1:
  - {id: pod-exists, cel: 'size(pods) == 1 && pod.spec.nodeName == ""', holdFor: '2s', en: 'A Pod exists, and has no node', zh: 'Pod 已存在，但还没有节点'}
  start-the-scheduler/1:
  - {id: pod-runs, cel: 'isReady(deploy["web"])', en: 'The Pod is running', zh: 'Pod 正在运行'}
  filter-the-nodes/1:
  - {id: two-run, cel: 'isReady(deploy["web"], 2)', en: 'Two Pods are running', zh: '两个 Pod 正在运行'}
  lose-the-control-plane/1:
  - {id: has-crashed, eventually: '!host.isOn && size(runningContainersOf(deploy["web"])) < 2', en: 'The control plane is off, and a container has exited', zh: '控制平面已关闭，一个容器已退出'}
  - {id: runs-again, cel: 'size(runningContainersOf(deploy["web"])) == 2', needs: [has-crashed], holdFor: '3s', en: 'The container runs without a control plane', zh: '没有控制平面，容器仍在运行'}
