# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  box: 'machines["control-plane"]'
  mirror: 'allPods.filter(p, p.metadata.name == "status-control-plane")'
editions:
  papers/1:
  - {id: checked, cel: '"preflight" in box.kubeadm.done', en: 'The machine has passed the checks', zh: '机器已通过检查', enFail: 'The phase `preflight` has not finished.', zhFail: '`preflight` 阶段还没有完成。'}
  - {id: certificates, cel: '"certs" in box.kubeadm.done', en: 'The certificates exist', zh: '证书已生成', enFail: 'The phase `certs all` has not run.', zhFail: '还没有执行 `certs all` 阶段。'}
  - {id: kubeconfigs, cel: '"kubeconfig" in box.kubeadm.done', holdFor: '2s', en: 'The kubeconfigs exist', zh: 'kubeconfig 已生成', enFail: 'The phase `kubeconfig all` must succeed. Then wait two seconds.', zhFail: '`kubeconfig all` 阶段必须执行成功，然后等两秒。'}
  - {id: nothing-runs-yet, never: '"kubelet-start" in box.kubeadm.done', en: 'The control plane has not been started', zh: '还没有启动控制平面', enFail: 'A later phase has run. Press *Restart this step*.', zhFail: '后面的阶段已经执行了，请点“重做这一步”。'}
  a-folder/1:
  - {id: three-files, cel: '"control-plane" in box.kubeadm.done || "kube-apiserver" in box.daemons', en: 'The three manifests exist', zh: '三份清单已生成', enFail: 'The phase `control-plane all` has not run.', zhFail: '还没有执行 `control-plane all` 阶段。'}
  - {id: kubelet-has-read, cel: '["kube-scheduler", "kube-controller-manager"].all(p, p in box.daemons)', en: 'The kubelet has started', zh: 'kubelet 已启动', enFail: 'Both phases must succeed. Then wait a few seconds.', zhFail: '两个阶段都必须执行成功，然后等几秒。'}
  a-memory/1:
  - {id: etcd-runs, cel: '"etcd" in box.daemons', en: 'etcd runs', zh: 'etcd 在运行', enFail: 'No etcd container is running yet.', zhFail: '还没有运行中的 etcd 容器。'}
  - {id: on-the-list, assert: {kind: Node, metadata: {name: control-plane}}, en: 'The node `control-plane` is registered', zh: '节点 `control-plane` 已注册', enFail: 'This needs etcd and a running API server.', zhFail: '这需要 etcd 和 API 服务器都在运行。'}
  entries/1:
  - {id: a-token, assert: {kind: ConfigMap, metadata: {name: cluster-info, namespace: kube-public}}, en: 'Other machines can join with a token', zh: '其他机器可以凭令牌加入', enFail: 'The phase `bootstrap-token` has not run.', zhFail: '还没有执行 `bootstrap-token` 阶段。'}
  - {id: settings, assert: {kind: ConfigMap, metadata: {name: kubelet-config, namespace: kube-system}}, en: 'The settings are stored in the cluster', zh: '配置已保存到集群中', enFail: 'The phase `upload-config all` has not run.', zhFail: '还没有执行 `upload-config all` 阶段。'}
  - {id: add-ons, cel: 'allDeployments.exists(d, d.metadata.name == "coredns") && allDaemonsets.exists(d, d.metadata.name == "kube-proxy")', en: 'CoreDNS and kube-proxy are installed', zh: '已安装 CoreDNS 和 kube-proxy', enFail: 'The phase `addon all` has not run.', zhFail: '还没有执行 `addon all` 阶段。'}
  no-scheduler/1:
  - {id: it-stays-away, cel: '!("kube-scheduler" in box.daemons) && !allPods.exists(p, p.metadata.name.startsWith("kube-scheduler"))', holdFor: '5s', en: 'The scheduler is stopped, and stays stopped', zh: '调度器已停止，并且没有再启动', enFail: 'The scheduler''s Pod still exists, or has only just stopped.', zhFail: '调度器的 Pod 还在，或者才刚刚停止。'}
  - {id: the-rest-runs, cel: '["kubelet", "etcd", "kube-apiserver"].all(p, p in box.daemons)', en: 'The kubelet, etcd and the API server run', zh: 'kubelet、etcd 和 API 服务器都在运行', enFail: 'One has stopped. `systemctl status kubelet` and `crictl ps` show which.', zhFail: '有一个停止了，用 `systemctl status kubelet` 和 `crictl ps` 可以看出是哪个。'}
  your-turn/1:
  - {id: is-static, cel: '"kubernetes.io/config.mirror" in mirror.metadata.annotations', en: '`status` is a static Pod on `control-plane`, from `status.yaml`', zh: '`status` 是 `control-plane` 上的静态 Pod，来自 `status.yaml`', enFail: 'There is no mirror Pod `status-control-plane` yet, or the file has another name.', zhFail: '还没有镜像 Pod `status-control-plane`，或者文件名不对。'}
  - {id: serves, cel: 'mirror.spec.hostNetwork && mirror.spec.containers.exists(c, c.image.matches("(^|/)nginx(:|$)")) && mirror.status.containerStatuses.exists(c, c.ready)', en: 'It runs `nginx` on the node''s network, and is ready', zh: '它使用节点的网络运行 `nginx`，并且已就绪', enFail: 'No such container is ready yet.', zhFail: '还没有这样一个就绪的容器。'}
  your-turn/2:
  - {id: is-static, cel: '"kubernetes.io/config.mirror" in mirror.metadata.annotations && fromYaml(box.files["/etc/kubernetes/manifests/status.yaml"]).exists(d, d.metadata.name == "status")', en: '`status` is a static Pod on `control-plane`, from `status.yaml`', zh: '`status` 是 `control-plane` 上的静态 Pod，来自 `status.yaml`', enFail: 'There is no mirror Pod `status-control-plane` yet, or the file has another name.', zhFail: '还没有镜像 Pod `status-control-plane`，或者文件名不对。'}
  - serves
  - {id: page-answers, request: {to: 'http://192.168.56.10', from: machine/control-plane}, en: 'The page answers at the node''s address', zh: '通过节点的地址能打开这个页面', enFail: 'nginx itself must run in the container. It listens on port 80.', zhFail: '容器里运行的必须是 nginx 本身，它监听 80 端口。'}
