minutes: 8
lesson: the-second-machine
bullets: [A4.2, A4.3]
version: 1.37
random: by-purpose
vary:
  node: [worker-1, worker-2]
  pool: [batch, general, edge]
run:
  - >-
    ssh __node__ "kubeadm reset -f; rm -f /etc/cni/net.d/* /etc/sysctl.d/k8s.conf /etc/modules-load.d/k8s.conf;
    sed -i s,^#/swap,/swap, /etc/fstab; reboot" || true
  - kubectl delete node __node__
  - kubectl delete pods -A --field-selector spec.nodeName=__node__ --force
  - kubectl -n kube-system delete secrets --field-selector type=bootstrap.kubernetes.io/token
  - sleep 20
until: 'machines["__node__"].units["containerd"] == "active"'
title: { en: Add a worker node, zh: 添加工作节点 }
text:
  en: |
    The machine `__node__` has containerd and the Kubernetes packages, but is not part of the cluster on `control-plane`. To log in to it, first leave `control-plane` with `exit`.

    - On `__node__`, turn off swap, load the module `br_netfilter`, and set `net.ipv4.ip_forward` to 1. All three must survive a reboot.
    - Join it to the cluster. The node must be `Ready`.
    - Give the node the label `pool=__pool__`.
  zh: |
    机器 `__node__` 已经安装了 containerd 和 Kubernetes 软件包，但还没有加入 `control-plane` 上的集群。要登录这台机器，请先用 `exit` 退出 `control-plane`。

    - 在 `__node__` 上关闭交换分区，加载模块 `br_netfilter`，并把 `net.ipv4.ip_forward` 设为 1。这三项在重启之后都必须仍然有效。
    - 把它加入集群。节点必须处于 `Ready` 状态。
    - 给节点加上标签 `pool=__pool__`。
docs:
  - url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
    en: Installing kubeadm
    zh: 安装 kubeadm
  - url: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
    en: Container Runtimes
    zh: 容器运行时
  - url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/adding-linux-nodes/
    en: Adding Linux worker nodes
    zh: 添加 Linux 工作节点
goals:
  - id: joined
    points: 3
    assert: { kind: Node, metadata: { name: __node__ }, status: { conditions: [{ type: Ready, status: 'True' }] } }
    en: The node `__node__` is `Ready`
    zh: 节点 `__node__` 处于 `Ready` 状态
  - id: label
    points: 1
    assert: { kind: Node, metadata: { name: __node__, labels: { pool: __pool__ } } }
    en: The node has the label `pool=__pool__`
    zh: 节点带有标签 `pool=__pool__`
  - id: kernel-now
    points: 0
    lesson: only-a-computer
    run: |
      echo net.ipv4.ip_forward: $(ssh __node__ sysctl -n net.ipv4.ip_forward)
      echo br_netfilter: $(ssh __node__ lsmod | grep -q ^br_netfilter && echo loaded || echo not loaded)
    values:
      net.ipv4.ip_forward: '1'
      br_netfilter: 'loaded'
    en: '`net.ipv4.ip_forward` is 1 and `br_netfilter` is loaded'
    zh: '`net.ipv4.ip_forward` 为 1，且 `br_netfilter` 已加载'
  - id: swap
    points: 1
    lesson: only-a-computer
    run: ssh __node__ "swapon --show"; ssh __node__ reboot > /dev/null 2>&1; sleep 30; ssh __node__ "swapon --show"
    prints: ^$
    en: Swap is off, before and after a reboot
    zh: 重启前后，交换分区都处于关闭状态
  - id: kernel
    points: 2
    needs: [kernel-now]
    lesson: only-a-computer
    run: |
      echo net.ipv4.ip_forward: $(ssh __node__ sysctl -n net.ipv4.ip_forward)
      echo br_netfilter: $(ssh __node__ lsmod | grep -q ^br_netfilter && echo loaded || echo not loaded)
    values:
      net.ipv4.ip_forward: '1'
      br_netfilter: 'loaded'
    en: After that reboot, `net.ipv4.ip_forward` is 1 and `br_netfilter` is loaded
    zh: 这次重启之后，`net.ipv4.ip_forward` 为 1，且 `br_netfilter` 已加载
explanation:
  en: |
    `swapoff`, `modprobe` and `sysctl -w` change only the running kernel. At boot, the settings come from `/etc/fstab`, `/etc/modules-load.d` and `/etc/sysctl.d`, so each needs a command and a file. The cluster had no bootstrap token left. On the control plane, `kubeadm token create --print-join-command` creates one and prints the whole command for the new node. Run that command with `sudo`. Write the files with `sudo vim` or `sudo tee`: in `sudo echo … > FILE`, your own shell opens the file, without root's permissions. See [Adding Linux worker nodes](https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/adding-linux-nodes/).
  zh: |
    `swapoff`、`modprobe` 和 `sysctl -w` 只修改正在运行的内核。开机时的设置来自 `/etc/fstab`、`/etc/modules-load.d` 和 `/etc/sysctl.d`，所以每一项都既要执行命令，又要写入文件。集群中已经没有引导令牌。在控制平面上执行 `kubeadm token create --print-join-command`，会创建令牌并输出新节点要执行的完整命令。执行这条命令时要加 `sudo`。写文件请用 `sudo vim` 或 `sudo tee`：在 `sudo echo … > FILE` 中，打开文件的是你自己的 Shell，它没有 root 权限。参见[添加 Linux 工作节点](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/kubeadm/adding-linux-nodes/)。
wait: 40s
solutions:
  commands-and-files:
    - exit
    - ssh __node__
    - swapon --show; sysctl net.ipv4.ip_forward
    - sudo swapoff -a; sudo sed -i '/swap/s/^/#/' /etc/fstab
    - sudo modprobe br_netfilter; echo br_netfilter | sudo tee /etc/modules-load.d/k8s.conf
    - echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/k8s.conf; sudo sysctl --system
    - exit
    - ssh __node__ sudo $(ssh control-plane sudo kubeadm token create --print-join-command)
    - ssh control-plane
    - k label node __node__ pool=__pool__
  files-and-reboot:
    - exit
    - ssh __node__
    - sudo sed -i /swap/d /etc/fstab; echo 'net.ipv4.ip_forward = 1' | sudo tee -a /etc/sysctl.conf
    - echo br_netfilter | sudo tee -a /etc/modules
    - echo KUBELET_EXTRA_ARGS=--node-labels=pool=__pool__ | sudo tee /etc/default/kubelet
    - exit
    - ssh __node__ sudo reboot; sleep 30
    - ssh control-plane sudo kubeadm token create --print-join-command | ssh __node__ sudo sh
wrong:
  only-until-the-reboot:
    points: 4
    run:
      - exit
      - ssh __node__ "sudo swapoff -a; sudo modprobe br_netfilter; sudo sysctl -w net.ipv4.ip_forward=1"
      - ssh __node__ sudo $(ssh control-plane sudo kubeadm token create --print-join-command)
      - ssh control-plane
      - k label node __node__ pool=__pool__
  not-prepared:
    points: 0
    run:
      - exit
      - ssh __node__ sudo $(ssh control-plane sudo kubeadm token create --print-join-command)
undo:
  - exit
  - ssh __node__ "sudo kubeadm reset -f; sudo rm /etc/sysctl.d/k8s.conf; sudo sed -i 's,^#*/swap,/swap,' /etc/fstab"
  - ssh control-plane
  - k delete node __node__
