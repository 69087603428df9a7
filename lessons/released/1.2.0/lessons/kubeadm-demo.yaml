# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  host: 'machines["control-plane"]'
editions:
  init/1:
  - {id: initialized, cel: 'host.kubeadm.outcome == "done"', en: '`kubeadm init` has finished', zh: '`kubeadm init` 已完成'}
  copy-the-kubeconfig/1:
  - {id: has-kubeconfig, cel: '".kube/config" in files', en: 'The laptop has a kubeconfig', zh: '笔记本电脑上有 kubeconfig'}
  - {id: asked, history: {used: ['kubectl get namespaces']}, en: 'The API server has answered', zh: 'API 服务器已响应'}
  join/1:
  - {id: joined, cel: '"worker-1" in no && machines["worker-1"].kubeadm.outcome == "done"', en: '`worker-1` is a node', zh: '`worker-1` 已成为节点'}
  first-pod/1:
  - {id: pod-exists, cel: 'size(pods) == 1', holdFor: '3s', en: 'The Deployment has a Pod', zh: 'Deployment 有了一个 Pod'}
  network-plugin/1:
  - {id: pod-runs, cel: 'isReady(deploy["web"]) && nodes.all(n, isReady(n))', en: 'The nodes are ready, and the Pod runs', zh: '节点已就绪，Pod 正在运行'}
  remove-kubeadm/1:
  - {id: is-back, cel: 'host.boots > start.machines["control-plane"].boots && host.kubeApiserver.isReady', en: 'The API server is ready after the reboot', zh: '重启后 API 服务器已就绪'}
