# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.36.6', seed: 1, accepts: [v1.33.0, v1.36.6], replace: {v1.33.0: {'1.36.6': '1.33.0', '1.37.4': '1.33.1'}}}
vary:
  file: [plan, upgrade-plan, before-upgrade]
  app: [audit-relay, cert-watcher, log-relay]
wait: '30s'
editions:
  task/1:
  - {id: workers-unchanged, points: 0, cel: '["worker-1", "worker-2"].map(w, no[w].status.nodeInfo.kubeletVersion) == ["v1.36.6", "v1.36.6"]', en: 'Both workers still run `v1.36.6`', zh: '两个工作节点仍然是 `v1.36.6`'}
  - {id: plan, points: 1, cel: 'machines["control-plane"].files["/opt/answers/__file__.txt"].matches("kube-apiserver .*v1.36.6 +v1.37.4")', en: '`/opt/answers/__file__.txt` has the output of `kubeadm upgrade plan`, from `v1.36.6` to `v1.37.4`', zh: '`/opt/answers/__file__.txt` 中是 `kubeadm upgrade plan` 从 `v1.36.6` 升级到 `v1.37.4` 的输出'}
  - {id: components, points: 3, cel: 'allPods.filter(p, p.metadata.namespace == "kube-system" && p.metadata.name.matches("^kube-.*-control-plane$") && p.status.phase == "Running") .map(p, p.spec.containers[0].image.split(":")[1]) == ["v1.37.4", "v1.37.4", "v1.37.4"] && fromYaml(allConfigmaps.filter(c, c.metadata.name == "kubeadm-config")[0].data["ClusterConfiguration"])[0].kubernetesVersion == "v1.37.4"', en: 'kubeadm has upgraded the API server, the controller manager and the scheduler to `v1.37.4`', zh: 'kubeadm 已把 API 服务器、控制器管理器和调度器升级到 `v1.37.4`'}
  - {id: kubelet, points: 2, needs: [workers-unchanged], cel: 'no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4" && machines["control-plane"].files["/var/lib/dpkg/status"].matches("Package: kubectl\n(.+\n)*Version: 1.37.4")', en: 'The kubelet and kubectl of `control-plane` are at `v1.37.4`', zh: '`control-plane` 的 kubelet 和 kubectl 版本是 `v1.37.4`'}
  - {id: drained-first, points: 0, never: 'no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4" && pods.exists(p, start.pods.exists(s, s.metadata.uid == p.metadata.uid))', en: 'The node was drained before its new kubelet started', zh: '新版 kubelet 启动之前，节点已被腾空'}
  - {id: back-in-service, points: 2, needs: [drained-first], cel: 'no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4" && no["control-plane"].spec.unschedulable == false && pods.filter(p, p.metadata.name.startsWith("__app__-") && p.status.phase == "Running").exists(p, p.spec.nodeName == "control-plane")', en: 'The upgraded node is uncordoned, and `__app__` runs on it again', zh: '升级后的节点已解除封锁，`__app__` 重新在其上运行'}
  task/2:
  - workers-unchanged
  - plan
  - components
  - kubelet
  - {id: drained-first, points: 0, never: 'no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4" ? pods.exists(p, start.pods.exists(s, s.metadata.uid == p.metadata.uid)) : machines["control-plane"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4") && (allPods.exists(p, p.spec.nodeName == "control-plane" && p.status.phase == "Running" && p.metadata.ownerReferences.exists(o, o.kind == "ReplicaSet")) || !no["control-plane"].spec.unschedulable && !writes.exists(w, w.kind == "Node" && w.name == "control-plane" && w.reason.matches("drain|cordon|unschedulable")))', en: 'The node was cordoned and drained when its kubelet was upgraded', zh: '升级 kubelet 时，节点已被封锁并腾空'}
  - {id: back-in-service, points: 2, needs: [drained-first], cel: 'no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4" && no["control-plane"].spec.unschedulable == false && isReady(deploy["__app__"]) && podsOf(deploy["__app__"]).exists(p, p.spec.nodeName == "control-plane")', en: 'The upgraded node is uncordoned, and `__app__` runs on it again', zh: '升级后的节点已解除封锁，`__app__` 重新在其上运行'}
