# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'bare@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [worker-1, worker-2]
  release: ['1.37.1', '1.37.2', '1.37.3']
wait: '20s'
editions:
  task/2:
  - {id: versions, points: 2, run: "ssh __node__ dpkg -l kubeadm kubectl kubelet | awk '/^[hi]i/ {print $2 \":\", $3}'\n", values: {kubeadm: '__release__-\S+', kubectl: '__release__-\S+', kubelet: '__release__-\S+'}, en: 'The packages `kubeadm`, `kubelet` and `kubectl` are installed in version `__release__`', zh: '已安装 `__release__` 版本的软件包 `kubeadm`、`kubelet` 和 `kubectl`'}
  - {id: held, points: 1, cel: '["kubeadm", "kubelet", "kubectl"].all(p, p in machines["__node__"].packages && p in machines["__node__"].held)', en: 'All three are installed and on hold', zh: '这三个软件包都已安装并锁定'}
  - {id: cri, points: 1, lesson: it-will-not-start, run: 'ssh __node__ crictl version', en: 'The running containerd serves the CRI', zh: '正在运行的 containerd 提供 CRI'}
  - {id: cgroup-driver, points: 2, run: 'ssh __node__ crictl info | grep SystemdCgroup', prints: '"SystemdCgroup": true', en: 'The running containerd uses the `systemd` cgroup driver', zh: '正在运行的 containerd 使用 `systemd` cgroup 驱动'}
  - {id: after-a-reboot, points: 1, needs: [cgroup-driver], run: 'ssh __node__ "crictl version && reboot" > /dev/null 2>&1; sleep 30; ssh __node__ crictl info | grep SystemdCgroup', prints: '"SystemdCgroup": true', en: 'After a reboot, containerd starts by itself, and serves the CRI with that driver', zh: '重启之后，containerd 会自动启动，并使用该驱动提供 CRI'}
