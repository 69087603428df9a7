# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.36.6', seed: 1, accepts: [v1.36.6]}
names:
  host: 'machines["control-plane"]'
editions:
  upgrade-the-control-plane/1:
  - {id: upgraded, cel: 'host.kubeadm.command == "upgrade" && host.kubeadm.outcome == "done"', en: 'The control plane is upgraded', zh: '控制平面已升级'}
  upgrade-a-worker/1:
  - {id: kubelet-is-new, cel: 'no["worker-1"].status.nodeInfo.kubeletVersion == "v1.37.4" && !no["worker-1"].spec.unschedulable && isReady(deploy["web"], 2)', en: '`worker-1` is upgraded and accepts Pods', zh: '`worker-1` 已升级，并可以接收 Pod'}
  a-typo/1:
  - {id: is-down, cel: '!host.kubeApiserver.isReady', holdFor: '10s', en: 'The API server is down', zh: 'API 服务器已停止'}
  fix-the-file/1:
  - {id: is-up, cel: host.kubeApiserver.isReady, en: 'The API server is ready', zh: 'API 服务器已就绪'}
  take-a-snapshot/1:
  - {id: saved, cel: '"/backup/etcd.db" in machines["control-plane"].files', en: 'The snapshot is saved', zh: '快照已保存'}
  an-accident/1:
  - {id: both-gone, cel: '!("db" in deploy) && !("/data/orders.txt" in machines["worker-2"].files)', en: 'The Deployment and the file are deleted', zh: 'Deployment 和文件都已删除'}
  restore/1:
  - {id: restored, cel: '"db" in deploy && host.kubeApiserver.isReady', en: 'The Deployment exists again', zh: 'Deployment 已恢复'}
