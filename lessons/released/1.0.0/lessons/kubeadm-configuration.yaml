# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  box: 'machines["control-plane"]'
  stored: 'fromYaml(allConfigmaps.byName("kube-system", "kubeadm-config").data["ClusterConfiguration"])'
editions:
  pull-from-a-mirror/1:
  - {id: mirror-is-set, cel: 'fromYaml(box.files["/root/kubeadm.yaml"]).exists(d, has(d.imageRepository) && d.imageRepository in ["registry.aliyuncs.com/google_containers", "k8s.m.daocloud.io"])', en: '`kubeadm.yaml` on `control-plane` names the mirror', zh: '`control-plane` 上的 `kubeadm.yaml` 指定了镜像源', enFail: 'Set `imageRepository` to the mirror''s whole address, and save the file.', zhFail: '把 `imageRepository` 改成镜像源的完整地址，并保存文件。'}
  - {id: images-pulled, history: {used: ['kubeadm config images pull']}, en: '`kubeadm config images pull` has succeeded', zh: '`kubeadm config images pull` 执行成功', enFail: 'Run it on `control-plane`, with `--config kubeadm.yaml`.', zhFail: '在 `control-plane` 上执行，并加上 `--config kubeadm.yaml`。'}
  the-pause-image/1:
  - {id: pause-from-the-mirror, cel: 'box.files["/etc/containerd/config.toml"].matches("(registry.aliyuncs.com/google_containers|k8s.m.daocloud.io)/pause:")', en: 'containerd''s configuration names the mirror''s pause image', zh: 'containerd 的配置使用镜像源的 pause 镜像', enFail: 'Change the address in `/etc/containerd/config.toml` on `control-plane`.', zhFail: '修改 `control-plane` 上 `/etc/containerd/config.toml` 里的地址。'}
  try-the-defaults/1:
  - {id: init-has-ended, cel: '"kubelet-start" in box.kubeadm.done && box.kubeadm.outcome != ""', en: '`kubeadm init` has started the kubelet, and has ended', zh: '`kubeadm init` 启动了 kubelet，并且已经结束', enFail: '`kubeadm init` must get as far as starting the kubelet. Stop it if it then only waits.', zhFail: '`kubeadm init` 必须执行到启动 kubelet 这一步。如果之后它一直在等待，就中止它。'}
  your-turn/1:
  - {id: cluster-runs, cel: '"addon" in box.kubeadm.done && "control-plane" in no', en: '`kubeadm init` has finished, and the node is named `control-plane`', zh: '`kubeadm init` 已完成，节点名为 `control-plane`', enFail: 'Check the address and the name in the file. Run `kubeadm reset -f` before each new attempt.', zhFail: '检查文件里的地址和名字。每次重试前先执行 `kubeadm reset -f`。'}
  - {id: pod-range, cel: 'box.files["/etc/kubernetes/manifests/kube-controller-manager.yaml"].contains("--cluster-cidr=10.244.0.0/16")', en: 'The Pod range is `10.244.0.0/16`', zh: 'Pod 网段是 `10.244.0.0/16`', enFail: 'Set `podSubnet` before you run `kubeadm init`.', zhFail: '先设置 `podSubnet`，再执行 `kubeadm init`。'}
  - {id: port-range, cel: 'box.files["/etc/kubernetes/manifests/kube-apiserver.yaml"].contains(" --service-node-port-range=20000-32767")', en: 'The API server has the requested flag, from kubeadm''s configuration', zh: 'API 服务器带有要求的参数，且来自 kubeadm 的配置', enFail: 'Set `extraArgs` before you run `kubeadm init`.', zhFail: '先设置 `extraArgs`，再执行 `kubeadm init`。'}
  - {id: own-token, error: {kind: Secret, metadata: {name: bootstrap-token-abcdef, namespace: kube-system}}, needs: [cluster-runs], en: 'The new cluster does not have the example token', zh: '新集群里没有示例令牌', enFail: 'Create the cluster from a file without `bootstrapTokens`.', zhFail: '用不含 `bootstrapTokens` 的文件创建集群。'}
  your-turn/2:
  - cluster-runs
  - {id: pod-range, cel: '"--cluster-cidr=10.244.0.0/16" in fromYaml(box.files["/etc/kubernetes/manifests/kube-controller-manager.yaml"])[0].spec.containers[0].command && (stored == null || stored.networking.podSubnet == "10.244.0.0/16")', en: 'The Pod range is `10.244.0.0/16`', zh: 'Pod 网段是 `10.244.0.0/16`', enFail: 'Set `podSubnet` before you run `kubeadm init`.', zhFail: '先设置 `podSubnet`，再执行 `kubeadm init`。'}
  - {id: port-range, cel: '"--service-node-port-range=20000-32767" in fromYaml(box.files["/etc/kubernetes/manifests/kube-apiserver.yaml"])[0].spec.containers[0].command && (stored == null || stored.apiServer.extraArgs.exists(a, a.name == "service-node-port-range"))', en: 'The API server has the requested flag, from kubeadm''s configuration', zh: 'API 服务器带有要求的参数，且来自 kubeadm 的配置', enFail: 'Set `extraArgs` before you run `kubeadm init`.', zhFail: '先设置 `extraArgs`，再执行 `kubeadm init`。'}
  - own-token
