# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.36.6', seed: 1, accepts: [v1.33.0, v1.36.6], replace: {v1.33.0: {'1.36.6': '1.33.0', '1.37.4': '1.33.1'}}}
names:
  packages: 'machines["control-plane"].files["/var/lib/dpkg/status"]'
  upgraded: 'size(nodes.filter(n, n.status.nodeInfo.kubeletVersion == "v1.37.4"))'
  installed: '{"worker-1": machines["worker-1"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4"), "worker-2": machines["worker-2"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4")}'
  drained: '{"nodes": nodes.filter(n, n.spec.unschedulable && podsOf(deploy["web"]).all(p, p.spec.nodeName != n.metadata.name)).map(n, n.metadata.name)}'
editions:
  upgrade-kubeadm/1:
  - {id: new-kubeadm, cel: 'packages.matches("Package: kubeadm\n(.+\n)*Version: 1.37.4")', en: '`control-plane` has kubeadm 1.37.4', zh: '`control-plane` 上的 kubeadm 是 1.37.4', enFail: '`kubeadm version` on `control-plane` shows which version is installed.', zhFail: '在 `control-plane` 上执行 `kubeadm version`，可以查看已安装的版本。'}
  upgrade-the-control-plane/1:
  - {id: applied, cel: 'machines["control-plane"].kubeadm.outcome == "done" && machines["control-plane"].files["/etc/kubernetes/manifests/kube-scheduler.yaml"].contains("v1.37.4")', en: 'The control plane runs 1.37.4', zh: '控制平面运行的是 1.37.4', enFail: '`kubeadm upgrade apply` has not finished.', zhFail: '`kubeadm upgrade apply` 还没有完成。'}
  upgrade-the-kubelet/1:
  - {id: drained, eventually: 'no["control-plane"].spec.unschedulable && packages.matches("Package: kubelet\n(.+\n)*Version: 1.37.4")', en: 'The node is drained while the kubelet is replaced', zh: '更换 kubelet 时，节点已被腾空', enFail: 'Drain the node, and install the new kubelet before you uncordon it.', zhFail: '先腾空节点，装好新的 kubelet 之后再解除封锁。'}
  - {id: new-kubelet, cel: 'no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4" && !no["control-plane"].spec.unschedulable', en: '`control-plane` shows `v1.37.4`, and accepts Pods', zh: '`control-plane` 显示 `v1.37.4`，并且可以接收 Pod', enFail: 'The old kubelet runs until you restart it. Or the node is still cordoned.', zhFail: '重启 kubelet 之前，运行的仍是旧版本。也可能是节点还没有解除封锁。'}
  disruption-budget/1:
  - {id: has-budget, cel: 'pdb["web"].status.expectedPods == 4 && pdb["web"].status.desiredHealthy == 3', en: 'The budget `web` keeps 3 of the Pods available', zh: '预算 `web` 保证有 3 个 Pod 可用', enFail: 'No budget selects the four Pods and requires three.', zhFail: '还没有哪个预算选中这四个 Pod 并要求三个可用。'}
  - {id: worker-1-drained, cel: 'no["worker-1"].spec.unschedulable && pods.all(p, p.spec.nodeName != "worker-1")', en: '`worker-1` is drained', zh: '`worker-1` 已被腾空', enFail: 'It is not cordoned, or still has a `web` Pod.', zhFail: '它还没有被封锁，或者上面还有 `web` 的 Pod。'}
  - {id: three-stay-ready, always: 'deploy["web"].status.readyReplicas >= 3', en: 'At least 3 Pods are ready all the time', zh: '始终至少有 3 个 Pod 就绪', enFail: 'Fewer were ready for a moment. Press *Restart this step*.', zhFail: '有一刻就绪的 Pod 不足 3 个。请点“重做这一步”。'}
  your-turn/1:
  - {id: kubeadm-ran, cel: '["worker-1", "worker-2"].all(w, machines[w].kubeadm.command == "upgrade" && machines[w].kubeadm.outcome == "done" && machines[w].files["/var/lib/dpkg/status"].matches("Package: kubeadm\n(.+\n)*Version: 1.37.4"))', en: 'kubeadm has upgraded both workers'' configuration', zh: 'kubeadm 已升级两个工作节点的配置', enFail: 'Both need the new kubeadm package, and then `kubeadm upgrade node`.', zhFail: '两个节点都需要先安装新的 kubeadm，再执行 `kubeadm upgrade node`。'}
  - {id: worker-2-drained, eventually: 'installed["worker-2"] && no["worker-2"].spec.unschedulable && pods.all(p, p.spec.nodeName != "worker-2")', en: '`worker-2` is drained while its kubelet is replaced', zh: '更换 kubelet 时，`worker-2` 已被腾空', enFail: 'Drain it, and install the new kubelet before you uncordon it. If you installed it on a node that was not drained, press *Restart this step*.', zhFail: '先腾空它，装好新的 kubelet 之后再解除封锁。如果安装时节点没有腾空，请点击“重做这一步”。'}
  - {id: all-upgraded, cel: 'upgraded == 3 && nodes.all(n, !n.spec.unschedulable)', en: 'All nodes show `v1.37.4`, and accept Pods', zh: '所有节点都显示 `v1.37.4`，并且可以接收 Pod', enFail: '`kubectl get nodes` shows an old version or `SchedulingDisabled`. A new kubelet runs only after a restart.', zhFail: '`kubectl get nodes` 中还有旧版本或 `SchedulingDisabled`。新的 kubelet 要重启之后才会运行。'}
  - {id: web-stays-up, always: 'deploy["web"].status.readyReplicas >= 3', en: 'At least 3 `web` Pods are ready all the time', zh: '`web` 始终至少有 3 个 Pod 就绪', enFail: 'Fewer were ready for a moment. That can happen when a kubelet restarts on a node that is not drained. Press *Restart this step*.', zhFail: '有一刻就绪的 Pod 不足 3 个。在没有腾空的节点上重启 kubelet，就可能出现这种情况。请点“重做这一步”。'}
  your-turn/2:
  - kubeadm-ran
  - {id: worker-1-drained, never: 'installed["worker-1"] && !start.machines["worker-1"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4")', until: 'installed["worker-1"] && "worker-1" in drained.nodes', en: '`worker-1` is drained while its kubelet is replaced', zh: '更换 kubelet 时，`worker-1` 已被腾空', enFail: 'Install the new kubelet before you uncordon it. If you installed it on a node that was not drained, press *Restart this step*.', zhFail: '请先安装新的 kubelet，再执行 `uncordon`。如果安装时节点没有腾空，请点击“重做这一步”。'}
  - {id: worker-2-drained, never: 'installed["worker-2"] && !start.machines["worker-2"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4")', until: 'installed["worker-2"] && "worker-2" in drained.nodes', en: '`worker-2` is drained while its kubelet is replaced', zh: '更换 kubelet 时，`worker-2` 已被腾空', enFail: 'Drain it, and install the new kubelet before you uncordon it. If you installed it on a node that was not drained, press *Restart this step*.', zhFail: '先腾空它，装好新的 kubelet 之后再解除封锁。如果安装时节点没有腾空，请点击“重做这一步”。'}
  - all-upgraded
  - web-stays-up
