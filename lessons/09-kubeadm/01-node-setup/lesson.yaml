format: 1
id: only-a-computer
minutes: 15
topic: cluster
difficulty: intermediate
bullets: [K1.4, A4.2, A4.7]
requires: [pull-the-plug, edit-yaml-with-vim]
teaches: [machine.swap, machine.forwarding, machine.identity, container-runtime]
curriculum: {CKA: [cluster-architecture-installation-and-configuration]}
world:
  name: bare
  seed: 1
  version: 1.37
  random: by-purpose
setup: {}
names:
  box: 'machines["control-plane"]'
  worker: 'machines["worker-1"]'
steps:
  - id: a-runtime
    subject: {show: files, of: [machine/control-plane, machine/worker-1, machine/worker-2], fields: [containerd, enabled], numbers: []}
    goals:
      - {id: containerd-runs, cel: '"containerd" in box.daemons'}
    hints:
      - {id: two-halves}
      - id: another-machine
        when: 'machines.exists(m, m != "control-plane" && "containerd" in machines[m].daemons)'
    wait: 20s
  - id: three-tools
    subject:
      show: files
      files:
        - 'control-plane:/etc/apt/sources.list.d/kubernetes.list#pkgs.k8s.io'
        - 'control-plane:/var/lib/kubelet/config.yaml'
      fields: [lines, packages, kubelet, errors]
      numbers: []
    predict:
      id: what-the-kubelet-does
      done: '"kubelet" in box.packages && box.units["kubelet"] != "inactive"'
      after: 5s
      options:
        builds: '"kube-apiserver" in box.daemons'
        waits: 'box.units["kubelet"] == "active" && !("kube-apiserver" in box.daemons)'
        dies: 'box.units["kubelet"] == "activating"'
      answer: dies
    goals:
      - {id: all-three, cel: '["kubelet", "kubeadm", "kubectl"].all(p, p in box.packages)'}
      - {id: kubelet-started, cel: '"kubelet" in box.packages && box.units["kubelet"] != "inactive"'}
    hints:
      - {id: in-this-order}
      - id: closed-down
        when: 'typed.exists(t, t.contains("apt.kubernetes.io"))'
      - id: not-from-ubuntu
        when: 'typed.exists(t, t.matches("install.* kube")) && !typed.exists(t, t.contains("sources.list")) && !("kubeadm" in box.packages)'
    wait: 20s
  - id: three-switches
    subject: {show: files, of: machine/control-plane, fields: [swap, forwarding, br_netfilter, required], numbers: []}
    goals:
      - {id: no-swap, cel: '!box.hasSwap'}
      - {id: forwards, cel: 'box.isForwarding'}
      - {id: sees-the-bridge, cel: '"br_netfilter" in box.modules'}
    hints:
      - {id: silence-is-good}
    wait: 10s
  - id: off-and-on
    subject:
      show: files
      of: machine/control-plane
      files: ['control-plane:/etc/fstab#swap']
      fields: [lines, containerd, swap, forwarding, br_netfilter, required]
      laterFields: [files]
      numbers: []
    predict:
      id: what-is-left
      done: 'box.boots > start.box.boots'
      options:
        all: '!box.hasSwap && box.isForwarding && "br_netfilter" in box.modules'
        some: 'box.hasSwap == box.isForwarding || box.isForwarding != ("br_netfilter" in box.modules)'
        none: 'box.hasSwap && !box.isForwarding && !("br_netfilter" in box.modules)'
      ordered: true
      answer: none
    goals:
      - {id: started-anew, cel: 'box.boots > start.box.boots'}
    hints:
      - {id: a-few-seconds}
    wait: 30s
  - id: for-good
    subject:
      show: files
      files:
        - 'control-plane:/etc/fstab#swap'
        - 'control-plane:/etc/sysctl.d/k8s.conf'
        - 'control-plane:/etc/modules-load.d/k8s.conf'
      fields: [lines, swap, forwarding, br_netfilter, at-boot, required]
      numbers: []
    goals:
      - {id: wakes-without-swap, cel: '!box.atBoot.hasSwap'}
      - {id: wakes-forwarding, cel: 'box.atBoot.isForwarding'}
      - {id: wakes-with-the-module, cel: '"br_netfilter" in box.atBoot.modules'}
    hints:
      - {id: read-at-the-start}
      - {id: by-hand-again, when: 'box.isOn && box.atBoot.hasSwap && !box.hasSwap'}
    wait: 30s
  - id: your-turn
    subject:
      show: files
      of: machine/worker-1
      files: ['worker-1:/etc/fstab#swap', 'worker-1:/etc/sysctl.d/k8s.conf', 'worker-1:/etc/modules-load.d/k8s.conf']
      fields: [lines, packages, containerd, swap, forwarding, br_netfilter, at-boot, required]
      laterFields: [files]
      numbers: []
    edition: 2
    setup:
      run:
        - {do: power-on, machine: worker-1}
        - {do: mend-cable, machine: worker-1}
        - {wait: 15s}
        - 'ssh worker-1 "rm -f /etc/apt/keyrings/k8s.gpg; curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.37/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg"'
        - 'echo "deb [signed-by=/etc/apt/keyrings/k8s.gpg] https://pkgs.k8s.io/core:/stable:/v1.37/deb/ /" | ssh worker-1 tee /etc/apt/sources.list.d/kubernetes.list'
    goals:
      - id: runtime
        cel: '"containerd" in worker.daemons && worker.hasCri && "/etc/systemd/system/multi-user.target.wants/containerd.service" in worker.files'
      - {id: software, cel: '["kubelet", "kubeadm"].all(p, p in worker.packages)'}
      - {id: boots-without-swap, cel: '!worker.atBoot.hasSwap'}
      - {id: boots-forwarding, cel: 'worker.atBoot.isForwarding'}
      - {id: boots-with-the-module, cel: '"br_netfilter" in worker.atBoot.modules'}
    hints:
      - {id: packages-first, for: [runtime, software]}
      - {id: compare-the-files, for: [boots-without-swap, boots-forwarding, boots-with-the-module]}
      - id: until-the-reboot
        when: 'worker.isOn && !worker.hasSwap && machines["worker-1"].files["/etc/fstab"].contains("\n/swap.img")'
      - id: written-on-the-laptop
        when: 'typed.exists(t, t.matches("^ssh worker-1 echo [^>]*> */etc[-a-zA-Z0-9_./]*( |;|$)"))'
    wait: 30s
solutions:
  as-taught:
    a-runtime: ['ssh control-plane "apt-get update && apt-get install -y containerd"']
    three-tools:
      - 'ssh control-plane "curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.37/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg"'
      - 'echo "deb [signed-by=/etc/apt/keyrings/k8s.gpg] https://pkgs.k8s.io/core:/stable:/v1.37/deb/ /" | ssh control-plane tee /etc/apt/sources.list.d/kubernetes.list'
      - 'ssh control-plane "apt-get update && apt-get install -y kubelet kubeadm kubectl"'
      - 'ssh control-plane systemctl enable --now kubelet'
    three-switches:
      - 'ssh control-plane swapoff -a'
      - 'ssh control-plane sysctl -w net.ipv4.ip_forward=1'
      - 'ssh control-plane modprobe br_netfilter'
    off-and-on: ['ssh control-plane reboot']
    for-good:
      - 'ssh control-plane sed -i /swap/d /etc/fstab'
      - 'ssh control-plane "echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf"'
      - 'ssh control-plane "echo br_netfilter > /etc/modules-load.d/k8s.conf"'
      - 'ssh control-plane reboot'
    your-turn:
      - 'ssh worker-1 "apt-get update && apt-get install -y containerd kubelet kubeadm"'
      - 'ssh worker-1 sed -i /swap/d /etc/fstab'
      - 'ssh worker-1 "echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf"'
      - 'ssh worker-1 "echo br_netfilter > /etc/modules-load.d/k8s.conf"'
      - 'ssh worker-1 reboot'
  from-a-mirror:
    a-runtime: ['ssh control-plane "apt update; apt install -y runc containerd"']
    three-tools:
      - 'ssh control-plane "curl -fsSL https://mirrors.aliyun.com/kubernetes-new/core/stable/v1.37/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg"'
      - 'echo "deb [signed-by=/etc/apt/keyrings/k8s.gpg] https://mirrors.aliyun.com/kubernetes-new/core/stable/v1.37/deb/ /" | ssh control-plane tee /etc/apt/sources.list.d/kubernetes.list'
      - 'ssh control-plane "apt-get update && apt-get install -y kubelet kubeadm kubectl"'
      - 'ssh control-plane systemctl enable --now kubelet'
    three-switches:
      - 'ssh control-plane "swapoff /swap.img; echo 1 > /proc/sys/net/ipv4/ip_forward; modprobe br_netfilter"'
    off-and-on: [{do: power-off, machine: control-plane}, {do: power-on, machine: control-plane}]
    for-good:
      - 'ssh control-plane "sed -i /swap/s/^/#/ /etc/fstab; sed -i /ip_forward/s/^#// /etc/sysctl.conf; echo br_netfilter >> /etc/modules-load.d/modules.conf; reboot"'
    your-turn:
      - 'ssh worker-1 "apt update; apt install -y containerd kubelet kubeadm kubectl; sed -i /swap/s/^/#/ /etc/fstab; sed -i /ip_forward/s/^#// /etc/sysctl.conf; echo br_netfilter >> /etc/modules-load.d/modules.conf; reboot"'
rejects:
  next-door:
    a-runtime:
      run: ['ssh worker-1 "apt-get update && apt-get install -y containerd"']
      fails: [containerd-runs]
      hint: another-machine
  as-in-2019:
    three-tools:
      run:
        - 'echo "deb https://apt.kubernetes.io/ kubernetes-xenial main" | ssh control-plane tee /etc/apt/sources.list.d/kubernetes.list'
        - 'ssh control-plane "apt-get update; apt-get install -y kubelet kubeadm kubectl"'
      fails: [all-three, kubelet-started]
      hint: closed-down
  asked-ubuntu:
    three-tools:
      run: ['ssh control-plane apt-get install -y kubelet kubeadm kubectl']
      fails: [all-three, kubelet-started]
      hint: not-from-ubuntu
  switched-again:
    for-good:
      run:
        - 'ssh control-plane "swapoff -a; sysctl -w net.ipv4.ip_forward=1; modprobe br_netfilter"'
        - {wait: 5s}
        - 'ssh control-plane reboot'
        - {wait: 20s}
      fails: [wakes-without-swap, wakes-forwarding, wakes-with-the-module]
      hint: by-hand-again
  only-the-running-kernel:
    your-turn:
      run: ['ssh worker-1 "swapoff -a; sysctl -w net.ipv4.ip_forward=1; modprobe br_netfilter"']
      fails: [runtime, software, boots-without-swap, boots-forwarding, boots-with-the-module]
      hint: until-the-reboot
  without-quotes:
    your-turn:
      run: ['ssh worker-1 echo br_netfilter > /etc/modules-load.d/k8s.conf']
      fails: [runtime, software, boots-without-swap, boots-forwarding, boots-with-the-module]
      hint: written-on-the-laptop
waive:
  G19 subject three-tools: The missing file is why the kubelet crashes.
