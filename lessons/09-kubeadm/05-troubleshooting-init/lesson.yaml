format: 1
id: it-will-not-start
minutes: 15
topic: cluster
difficulty: advanced
bullets: [K2.3, A2.2, A4.2]
requires: [eleven-steps]
teaches: [kubeadm.init-failures]
curriculum: {CKA: [troubleshooting]}
world: {name: bare, seed: 1, version: 1.37, random: by-purpose}
setup:
  run:
    - 'ssh control-plane "curl -fsSL https://download.docker.com/linux/ubuntu/gpg | gpg --dearmor -o /etc/apt/keyrings/docker.gpg"'
    - 'echo "deb [signed-by=/etc/apt/keyrings/docker.gpg] https://download.docker.com/linux/ubuntu noble stable" | ssh control-plane tee /etc/apt/sources.list.d/docker.list'
    - 'ssh control-plane "curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.37/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg"'
    - 'echo "deb [signed-by=/etc/apt/keyrings/k8s.gpg] https://pkgs.k8s.io/core:/stable:/v1.37/deb/ /" | ssh control-plane tee /etc/apt/sources.list.d/kubernetes.list'
    - 'ssh control-plane "modprobe br_netfilter; apt-get update; apt-get install -y containerd.io kubelet kubeadm kubectl; apt-mark hold kubelet kubeadm kubectl"'
  until: '"kubectl" in machines["control-plane"].held'
names:
  box: 'machines["control-plane"]'
steps:
  - id: it-says-so
    subject: {show: files, of: machine/control-plane, fields: [kubeadm, errors], laterFields: [forwarding, required], numbers: []}
    goals:
      - {id: cause-is-gone, cel: 'box.isForwarding'}
    hints:
      - {id: one-of-three}
      - {id: the-switch}
      - {id: not-listening, when: 'typed.exists(t, t.contains("ignore-preflight"))'}
      - {id: only-written, when: 'typed.exists(t, t.matches("(>|tee).*/etc/sysctl"))'}
    wait: 10s
  - id: in-riddles
    subject:
      show: files
      files: ['control-plane:/etc/containerd/config.toml#disabled_plugins']
      fields: [containerd, kubeadm, phases, errors]
      laterFields: [lines]
      numbers: []
    goals:
      - {id: checks-pass, cel: 'box.hasCri && "preflight" in box.kubeadm.done'}
    hints:
      - {id: its-settings}
      - {id: plain-settings}
      - {id: vi-needs-t, when: 'size(typed) > 0 && typed[size(typed) - 1].matches("^ssh +control-plane +.?(sudo +)?vim? ")'}
      - id: it-has-not-read-it
        when: 'box.hasCri && box.kubeadm.problem.contains("unknown service") && typed[size(typed) - 1].contains("kubeadm init")'
    wait: 10s
  - id: only-a-warning
    subject: {show: files, of: machine/control-plane, fields: [kubeadm, phases], laterFields: [kubelet], numbers: []}
    predict:
      id: how-far
      done: '"kubelet-start" in box.kubeadm.done'
      after: 20s
      options:
        through: 'box.kubeadm.outcome == "done"'
        stops: 'box.kubeadm.outcome == "failed"'
        hangs: 'box.kubeadm.outcome in ["", "interrupted"]'
      answer: hangs
    goals:
      - id: it-has-ended
        cel: '"kubelet-start" in box.kubeadm.done && box.kubeadm.outcome in ["done", "failed", "interrupted"]'
    hints:
      - {id: four-minutes}
    wait: 10s
  - id: ask-the-kubelet
    subject:
      show: files
      of: machine/control-plane
      files: ['control-plane:/etc/fstab#swap']
      fields: [lines, kubeadm, kubelet, all-static-pods]
      laterFields: [files, swap, required]
      numbers: []
    diagnosis: on-request
    goals:
      - {id: kubelet-lives, cel: '"kubelet" in box.daemons && "kube-apiserver" in box.daemons'}
      - {id: init-is-through, cel: '"addon" in box.kubeadm.done'}
    hints:
      - {id: command-failed, for: [kubelet-lives]}
      - {id: from-the-top}
      - {id: leftovers, when: 'box.kubeadm.problem.contains("already exists")'}
      - id: half-a-cluster
        when: '"kube-apiserver" in box.daemons && box.kubeadm.outcome in ["failed", "interrupted"]'
    quiz:
      id: where-to-look
      options: [kubectl, journal, again]
      answer: journal
    wait: 20s
  - id: your-turn
    subject:
      show: files
      of: machine/control-plane
      files:
        - 'control-plane:/etc/default/kubelet#--max'
        - 'control-plane:/etc/kubernetes/manifests/kube-apiserver.yaml#--etcd-server'
      fields: [lines, kubelet, all-static-pods]
      laterFields: [files]
      numbers: []
    edition: 2
    setup:
      run:
        - 'mkdir -p ~/.kube && scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config'
        - 'ssh control-plane sed -i s/--etcd-servers=/--etcd-server=/ /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 45'
        - 'ssh control-plane "echo KUBELET_EXTRA_ARGS=--max-pod=200 > /etc/default/kubelet; systemctl restart kubelet"; sleep 5'
    goals:
      - {id: kubelet-is-back, cel: '"kubelet" in box.daemons', holdFor: 5s}
      - {id: api-server-is-back, cel: '"kube-apiserver" in box.daemons', holdFor: 5s}
      - {id: limit-is-set, cel: 'no["control-plane"].status.capacity["pods"] == "200"'}
      - id: data-is-kept
        never: >-
          box.kubeadm.command == "reset" && box.kubeadm.outcome == "done"
          || ns["kube-system"].metadata.uid != start.ns["kube-system"].metadata.uid
    hints:
      - {id: kubelet-first, for: [kubelet-is-back]}
      - {id: then-the-containers, for: [api-server-is-back]}
      - {id: edit-the-files}
      - {id: editor-needs-t, when: 'size(typed) > 0 && typed[size(typed) - 1].matches("^ssh +control-plane +.?(sudo +)?vim? ")'}
      - id: restart-is-no-fix
        when: 'typed.exists(t, t.matches("start kubelet|reboot")) && machines["control-plane"].files["/etc/default/kubelet"].contains("--max-pod=")'
      - {id: reset-deletes-data, when: 'box.kubeadm.command == "reset" && box.kubeadm.outcome == "done"'}
    wait: 40s
solutions:
  from-the-top:
    it-says-so: ['ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16', 'ssh control-plane sysctl -w net.ipv4.ip_forward=1']
    in-riddles:
      - 'ssh control-plane "containerd config default > /etc/containerd/config.toml && systemctl restart containerd"'
      - 'ssh control-plane kubeadm init phase preflight'
    only-a-warning: ['ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16']
    ask-the-kubelet:
      - 'ssh control-plane kubeadm reset -f'
      - 'ssh control-plane "swapoff -a; sed -i /swap/d /etc/fstab"'
      - 'ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16'
    your-turn:
      - 'ssh control-plane journalctl -u kubelet -n 6'
      - 'ssh control-plane sed -i s/--max-pod=/--max-pods=/ /etc/default/kubelet'
      - 'ssh control-plane crictl ps -a'
      - 'ssh control-plane crictl logs $(ssh control-plane crictl ps -a -q --latest --name kube-apiserver)'
      - 'ssh control-plane sed -i s/--etcd-server=/--etcd-servers=/ /etc/kubernetes/manifests/kube-apiserver.yaml'
  where-it-stopped:
    it-says-so: ['ssh control-plane "echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf; sysctl --system"']
    in-riddles:
      - 'ssh control-plane "sed -i /^disabled_plugins/d /etc/containerd/config.toml; systemctl restart containerd; kubeadm init phase preflight"'
    only-a-warning: ['ssh -t control-plane kubeadm init --pod-network-cidr=10.244.0.0/16  # ^C after 30s']
    ask-the-kubelet:
      - 'ssh control-plane "swapoff -a; kubeadm init --pod-network-cidr=10.244.0.0/16 --skip-phases=preflight"'
    your-turn:
      - 'ssh control-plane "rm /etc/default/kubelet; echo maxPods: 200 >> /var/lib/kubelet/config.yaml; kubeadm init phase control-plane apiserver; systemctl restart kubelet"'
rejects:
  ignored-it:
    it-says-so:
      run: ['ssh control-plane kubeadm init --ignore-preflight-errors=FileContent--proc-sys-net-ipv4-ip_forward']
      fails: [cause-is-gone]
      hint: not-listening
  wrote-it-down:
    it-says-so:
      run: ['ssh control-plane "echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf"']
      fails: [cause-is-gone]
      hint: only-written
  no-restart:
    in-riddles:
      run:
        - 'ssh control-plane vi /etc/containerd/config.toml'
        - {wait: 3s}
        - 'ssh control-plane "containerd config default > /etc/containerd/config.toml"'
        - 'ssh control-plane kubeadm init phase preflight'
      fails: [checks-pass]
      hint: it-has-not-read-it
  just-again:
    ask-the-kubelet:
      run: ['ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16']
      fails: [kubelet-lives, init-is-through]
      hint: leftovers
  only-the-cause:
    ask-the-kubelet:
      run: ['ssh control-plane swapoff -a', {wait: 15s}]
      fails: [init-is-through]
      hint: half-a-cluster
  restarted-the-kubelet:
    your-turn:
      run: ['ssh control-plane vi /etc/default/kubelet', {wait: 3s}, 'ssh control-plane systemctl restart kubelet']
      fails: [kubelet-is-back, api-server-is-back, limit-is-set]
      hint: restart-is-no-fix
  reset-the-cluster:
    your-turn:
      run: ['ssh control-plane kubeadm reset -f']
      fails: [kubelet-is-back, api-server-is-back, limit-is-set, data-is-kept]
      hint: reset-deletes-data
waive:
  G4 it-says-so/drop: The failed attempt only shows the error, which a learner may know without it.
