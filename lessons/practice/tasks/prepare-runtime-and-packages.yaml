minutes: 7
lesson: only-a-computer
bullets: [A4.2, A4.7]
world: bare
version: 1.37
random: by-purpose
vary:
  node: [worker-1, worker-2]
  release: [1.37.1, 1.37.2, 1.37.3]
  old: [v1.35, v1.36]
host: __node__
run:
  - ssh __node__ "curl -fsSL https://download.docker.com/linux/ubuntu/gpg | gpg --dearmor -o /etc/apt/keyrings/docker.gpg"
  - >-
    echo "deb [signed-by=/etc/apt/keyrings/docker.gpg] https://download.docker.com/linux/ubuntu noble stable"
    | ssh __node__ tee /etc/apt/sources.list.d/docker.list
  - ssh __node__ "curl -fsSL https://pkgs.k8s.io/core:/stable:/__old__/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/kubernetes-apt-keyring.gpg"
  - >-
    echo "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/__old__/deb/ /"
    | ssh __node__ tee /etc/apt/sources.list.d/kubernetes.list
  - ssh __node__ "apt-get update && apt-get install -y containerd.io cri-tools && systemctl disable containerd"
  - >-
    ssh __node__ "swapoff -a; sed -i /swap/d /etc/fstab; modprobe br_netfilter; echo br_netfilter > /etc/modules-load.d/k8s.conf;
    echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf; sysctl --system"
title: { en: Prepare a machine's runtime and packages, zh: 准备机器的容器运行时和软件包 }
text:
  en: |
    The machine `__node__` will later join a cluster that runs Kubernetes `__release__`. Its swap and kernel settings are ready, and containerd is installed. Finish its preparation; there is no cluster to join yet.

    - containerd must serve the Container Runtime Interface (CRI), so that `sudo crictl info` works. It must use the `systemd` cgroup driver. Both must be true now, and after a reboot.
    - Install the packages `kubeadm`, `kubelet` and `kubectl` with apt, in exactly that version of Kubernetes.
    - Put these three packages on hold, so that a system upgrade does not change them.
  zh: |
    机器 `__node__` 稍后要加入一个运行 Kubernetes `__release__` 的集群。它的交换分区和内核设置已经就绪，containerd 也已安装。请完成剩下的准备工作；目前还没有可以加入的集群。

    - containerd 必须提供容器运行时接口（CRI），使 `sudo crictl info` 能正常执行，并且必须使用 `systemd` cgroup 驱动。这两项现在就要生效，重启之后也必须仍然有效。
    - 用 apt 安装软件包 `kubeadm`、`kubelet` 和 `kubectl`，版本必须与上述 Kubernetes 版本完全一致。
    - 锁定（hold）这三个软件包，使系统升级不会改变它们。
docs:
  - url: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
    en: Container Runtimes
    zh: 容器运行时
  - url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
    en: Installing kubeadm
    zh: 安装 kubeadm
wait: 20s
goals:
  - id: versions
    points: 2
    run: |
      ssh __node__ dpkg -l kubeadm kubectl kubelet | awk '/^[hi]i/ {print $2 ":", $3}'
    values:
      kubeadm: '__release__-\S+'
      kubectl: '__release__-\S+'
      kubelet: '__release__-\S+'
    en: The packages `kubeadm`, `kubelet` and `kubectl` are installed in version `__release__`
    zh: 已安装 `__release__` 版本的软件包 `kubeadm`、`kubelet` 和 `kubectl`
  - id: held
    points: 1
    cel: '["kubeadm", "kubelet", "kubectl"].all(p, p in machines["__node__"].packages && p in machines["__node__"].held)'
    en: All three are installed and on hold
    zh: 这三个软件包都已安装并锁定
  - id: cri
    points: 1
    lesson: it-will-not-start
    run: ssh __node__ crictl version
    en: The running containerd serves the CRI
    zh: 正在运行的 containerd 提供 CRI
  - id: cgroup-driver
    points: 2
    run: ssh __node__ crictl info | grep SystemdCgroup
    prints: '"SystemdCgroup": true'
    en: The running containerd uses the `systemd` cgroup driver
    zh: 正在运行的 containerd 使用 `systemd` cgroup 驱动
  - id: after-a-reboot
    points: 1
    needs: [cgroup-driver]
    run: ssh __node__ "crictl version && reboot" > /dev/null 2>&1; sleep 30; ssh __node__ crictl info | grep SystemdCgroup
    prints: '"SystemdCgroup": true'
    en: After a reboot, containerd starts by itself, and serves the CRI with that driver
    zh: 重启之后，containerd 会自动启动，并使用该驱动提供 CRI
explanation:
  en: |
    Docker's package of containerd lists `cri` under `disabled_plugins` in `/etc/containerd/config.toml`, so neither crictl nor the kubelet can use it. Replace the file with the output of `containerd config default`, and set `SystemdCgroup = true` in the options of runc. systemd already manages this machine's cgroups, and a second manager can make a node unstable under load. containerd reads the file only when it starts, so restart it. Its unit was also disabled: `systemctl enable` makes it start at boot.

    Each minor release of Kubernetes has its own repository, and `/etc/apt/sources.list.d/kubernetes.list` named `__old__`. Change it, run `apt-get update`, and list the versions with `apt-cache madison kubeadm`. Without `=VERSION` after each package, apt installs the newest patch. `apt-mark hold` keeps the version, because a node must be upgraded with kubeadm, after the control plane.
    See [Container Runtimes](https://kubernetes.io/docs/setup/production-environment/container-runtimes/#containerd).
  zh: |
    Docker 提供的 containerd 软件包在 `/etc/containerd/config.toml` 的 `disabled_plugins` 中列出了 `cri`，所以 crictl 和 kubelet 都无法使用它。请用 `containerd config default` 的输出替换该文件，并在 runc 的选项中设置 `SystemdCgroup = true`。这台机器的 cgroup 已由 systemd 管理，再多一个管理器，节点在高负载下可能变得不稳定。containerd 只在启动时读取该文件，所以要重启它。它的服务单元还被禁用了，执行 `systemctl enable` 之后才会开机启动。

    Kubernetes 的每个次要版本都有单独的软件仓库，而 `/etc/apt/sources.list.d/kubernetes.list` 指向的是 `__old__`。修改后执行 `apt-get update`，再用 `apt-cache madison kubeadm` 列出可用版本。如果不在每个包名后面加上 `=VERSION`，apt 会安装最新的补丁版本。节点必须在控制平面之后用 kubeadm 升级，所以要用 `apt-mark hold` 锁定版本。参见[容器运行时](https://kubernetes.io/zh-cn/docs/setup/production-environment/container-runtimes/#containerd)。
solutions:
  default-configuration:
    - grep -v '^#' /etc/containerd/config.toml; systemctl is-enabled containerd; cat /etc/apt/sources.list.d/kubernetes.list
    - &configure containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' | sudo tee /etc/containerd/config.toml > /dev/null
    - sudo systemctl restart containerd; sudo systemctl enable containerd
    - &repository sudo sed -i s/__old__/v1.37/ /etc/apt/sources.list.d/kubernetes.list; sudo apt-get update
    - apt-cache madison kubeadm
    - &install sudo apt-get install -y kubeadm=__release__-1.1 kubelet=__release__-1.1 kubectl=__release__-1.1
    - &hold sudo apt-mark hold kubeadm kubelet kubectl
  short-file-and-reboot:
    - |
      sudo tee /etc/containerd/config.toml <<EOF
      version = 3
      [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
      SystemdCgroup = true
      EOF
    - sed s/__old__/v1.37/ /etc/apt/sources.list.d/kubernetes.list | sudo tee /etc/apt/sources.list.d/kubernetes-new.list
    - sudo apt update; sudo apt install -y kube{adm,let,ctl}='__release__-*'
    - *hold
    - sudo systemctl enable containerd
    - exit
    - ssh __node__ sudo reboot; sleep 30
wrong:
  newest-patch-and-no-restart:
    points: 1
    run:
      - *configure
      - sudo systemctl enable --now containerd
      - *repository
      - sudo apt-get install -y kubeadm kubelet kubectl
      - *hold
  not-enabled-and-not-held:
    points: 5
    run: [*configure, sudo systemctl restart containerd, *repository, *install]
  default-driver:
    points: 1
    run:
      - sudo rm /etc/containerd/config.toml; sudo systemctl restart containerd; sudo systemctl enable containerd
undo:
  - exit
  - ssh __node__ "sudo apt-mark unhold kubeadm kubelet kubectl; sudo apt-get remove -y kubeadm; sudo systemctl disable --now containerd"
