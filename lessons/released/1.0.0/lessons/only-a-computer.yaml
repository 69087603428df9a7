# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'bare@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {v1.37: v1.33}, v1.33.1: {v1.37: v1.33}}}
names:
  box: 'machines["control-plane"]'
  worker: 'machines["worker-1"]'
editions:
  a-runtime/1:
  - {id: containerd-runs, cel: '"containerd" in box.daemons', en: 'containerd runs on `control-plane`', zh: 'containerd 在 `control-plane` 上运行', enFail: 'containerd is not running there yet.', zhFail: '这台机器上还没有运行 containerd。'}
  three-tools/1:
  - {id: all-three, cel: '["kubelet", "kubeadm", "kubectl"].all(p, p in box.packages)', en: '`kubelet`, `kubeadm` and `kubectl` are installed', zh: '已安装 `kubelet`、`kubeadm` 和 `kubectl`', enFail: 'Install all three on `control-plane`. Naming a package again does no harm.', zhFail: '请在 `control-plane` 上把三个都装上，重复安装没有影响。'}
  three-tools/2:
  - all-three
  - {id: kubelet-started, cel: '"kubelet" in box.packages && box.units["kubelet"] != "inactive"', en: 'The kubelet has been started', zh: '已经启动 kubelet', enFail: 'Its package does not start it. Run `ssh control-plane systemctl enable --now kubelet`.', zhFail: '软件包不会启动它。请执行 `ssh control-plane systemctl enable --now kubelet`。'}
  three-switches/1:
  - {id: no-swap, cel: '!box.hasSwap', en: 'Swap is off', zh: '交换空间已关闭', enFail: 'Swap is still on.', zhFail: '交换空间还开着。'}
  - {id: forwards, cel: box.isForwarding, en: 'IP forwarding is on', zh: 'IP 转发已开启', enFail: '`net.ipv4.ip_forward` is still 0.', zhFail: '`net.ipv4.ip_forward` 仍然是 0。'}
  - {id: sees-the-bridge, cel: '"br_netfilter" in box.modules', en: '`br_netfilter` is loaded', zh: '已加载 `br_netfilter`', enFail: 'The module is not loaded yet.', zhFail: '这个模块还没有加载。'}
  off-and-on/1:
  - {id: started-anew, cel: 'box.boots > start.box.boots', en: '`control-plane` has rebooted', zh: '`control-plane` 已重启', enFail: 'A reboot takes about ten seconds.', zhFail: '重启大约需要十秒。'}
  for-good/1:
  - {id: wakes-without-swap, cel: '!box.atBoot.hasSwap', en: 'The machine boots without swap', zh: '开机时交换空间是关闭的', enFail: 'Swap was on at the last boot.', zhFail: '上次开机时交换空间是开着的。'}
  - {id: wakes-forwarding, cel: box.atBoot.isForwarding, en: 'It boots with IP forwarding on', zh: '开机时 IP 转发已开启', enFail: 'Forwarding was off at the last boot.', zhFail: '上次开机时 IP 转发没有开启。'}
  - {id: wakes-with-the-module, cel: '"br_netfilter" in box.atBoot.modules', en: 'It boots with `br_netfilter` loaded', zh: '开机时已加载 `br_netfilter`', enFail: 'The module was not loaded at the last boot.', zhFail: '上次开机时没有加载这个模块。'}
  your-turn/1:
  - {id: runtime, cel: '"containerd" in worker.daemons', en: 'containerd runs on `worker-1`', zh: 'containerd 在 `worker-1` 上运行', enFail: 'containerd is not running there, is not started at boot, or has its `cri` plugin disabled.', zhFail: 'containerd 没有在那里运行、不会开机启动，或者禁用了 `cri` 插件。'}
  - {id: software, cel: '["kubelet", "kubeadm"].all(p, p in worker.packages)', en: '`kubelet` and `kubeadm` are installed', zh: '已安装 `kubelet` 和 `kubeadm`', enFail: 'Install both on `worker-1`.', zhFail: '请在 `worker-1` 上把两个都装上。'}
  - {id: boots-without-swap, cel: '!worker.atBoot.hasSwap', en: '`worker-1` boots without swap', zh: '`worker-1` 开机时交换空间是关闭的', enFail: 'Swap was on at the last boot.', zhFail: '上次开机时交换空间是开着的。'}
  - {id: boots-forwarding, cel: worker.atBoot.isForwarding, en: 'It boots with IP forwarding on', zh: '开机时 IP 转发已开启', enFail: 'Forwarding was off at the last boot.', zhFail: '上次开机时 IP 转发没有开启。'}
  - {id: boots-with-the-module, cel: '"br_netfilter" in worker.atBoot.modules', en: 'It boots with `br_netfilter` loaded', zh: '开机时已加载 `br_netfilter`', enFail: 'The module was not loaded at the last boot.', zhFail: '上次开机时没有加载这个模块。'}
  your-turn/2:
  - {id: runtime, cel: '"containerd" in worker.daemons && worker.hasCri && "/etc/systemd/system/multi-user.target.wants/containerd.service" in worker.files', en: 'containerd runs on `worker-1`', zh: 'containerd 在 `worker-1` 上运行', enFail: 'containerd is not running there, is not started at boot, or has its `cri` plugin disabled.', zhFail: 'containerd 没有在那里运行、不会开机启动，或者禁用了 `cri` 插件。'}
  - software
  - boots-without-swap
  - boots-forwarding
  - boots-with-the-module
