# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  firstIsReady: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'
editions:
  stop-the-runtime/1:
  - {id: status-changed, cel: 'machines["worker-1"].units["containerd"] == "inactive" && !firstIsReady', en: 'containerd is stopped, and the kubelet has noticed', zh: 'containerd 已停止，kubelet 也发现了', enFail: 'containerd must stay stopped on `worker-1`. The kubelet notices after about half a minute.', zhFail: '`worker-1` 上的 containerd 必须保持停止。kubelet 大约半分钟后才会发现。'}
  remove-the-plugin/1:
  - {id: program-removed, cel: '!("/opt/cni/bin/flannel" in machines["worker-1"].files)', en: '`worker-1` has no `/opt/cni/bin/flannel`', zh: '`worker-1` 上没有 `/opt/cni/bin/flannel`', enFail: 'The file is still there.', zhFail: '文件还在。'}
  - {id: new-pod-there, cel: 'deploy["web"].spec.replicas == 4 && pods.exists(p, p.spec.nodeName == "worker-1" && p.status.podIP == "")', holdFor: '5s', en: 'After that, `web` has 4 replicas, with a new Pod on `worker-1`', zh: '之后 `web` 有 4 个副本，其中一个新 Pod 在 `worker-1` 上', enFail: 'Delete the program first. If you scaled first, scale back to 2, and then to 4.', zhFail: '要先删除程序。如果你先扩容了，就缩回 2 个，再扩容到 4 个。'}
  reinstall-the-plugin/1:
  - {id: program-is-back, cel: '"/opt/cni/bin/flannel" in machines["worker-1"].files', en: '`worker-1` has `/opt/cni/bin/flannel` again', zh: '`worker-1` 上又有了 `/opt/cni/bin/flannel`', enFail: 'flannel''s Pod on `worker-1` writes it when it starts.', zhFail: '`worker-1` 上的 flannel Pod 启动时会写入这个文件。'}
  - {id: four-ready, cel: 'deploy["web"].status.readyReplicas == 4', en: 'All 4 `web` Pods are ready', zh: '`web` 的 4 个 Pod 全部就绪'}
  storage-driver/1:
  - {id: driver-name, answer: {type: text, cel: 'answer == sc["cloud-disk"].provisioner'}, en: 'Which driver is the claim waiting for?', zh: '这个申领在等待哪个驱动？'}
  your-turn/1:
  - {id: nodes-ready, cel: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))', en: 'All three nodes are `Ready`, and none is `SchedulingDisabled`', zh: '三个节点都是 `Ready`，且都不是 `SchedulingDisabled`', enFail: '`kubectl get nodes` shows which one is not.', zhFail: '用 `kubectl get nodes` 查看是哪一个还没好。'}
  - {id: worker-2-starts-pods, cel: 'pods.exists(p, p.spec.nodeName == "worker-2" && !(p.metadata.name in start.po && start.po[p.metadata.name].status.podIP != "") && p.status.podIP.startsWith("10.244."))', en: 'A new Pod on `worker-2` gets an IP address', zh: '`worker-2` 上的新 Pod 能得到 IP 地址', enFail: 'If a Pod waits there, `kubectl describe pod` shows why.', zhFail: '如果那里有 Pod 在等待，`kubectl describe pod` 会显示原因。'}
  - {id: shop-ready, cel: 'deploy["shop"].status.readyReplicas == 2', en: '`shop` has 2 ready Pods on flannel''s network', zh: '`shop` 有 2 个就绪的 Pod，且使用 flannel 的网络'}
  your-turn/2:
  - {id: nodes-ready, cel: 'size(nodes) == 3 && nodes.all(n, isReady(n) && !n.spec.unschedulable)', en: 'All three nodes are `Ready`, and none is `SchedulingDisabled`', zh: '三个节点都是 `Ready`，且都不是 `SchedulingDisabled`', enFail: '`kubectl get nodes` shows which one is not.', zhFail: '用 `kubectl get nodes` 查看是哪一个还没好。'}
  - worker-2-starts-pods
  - {id: shop-ready, cel: 'isReady(deploy["shop"], 2) && !podSpecOf(deploy["shop"]).hostNetwork', en: '`shop` has 2 ready Pods on flannel''s network', zh: '`shop` 有 2 个就绪的 Pod，且使用 flannel 的网络'}
