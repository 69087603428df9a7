format: 1
id: it-will-not-join
minutes: 15
topic: cluster
difficulty: advanced
bullets: [K2.3, A2.1, A2.5]
requires: [the-second-machine]
teaches: [kubeadm.join-failures]
curriculum: {CKA: [troubleshooting]}
world: {name: prepared, seed: 1, version: 1.37, random: by-purpose}
setup:
  run:
    - 'ssh worker-2 "hostnamectl set-hostname worker-1; modprobe -r br_netfilter; rm /etc/modules-load.d/k8s.conf"'
    - 'ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16 --token-ttl 5s'
    - 'ssh control-plane kubeadm token create friday.0123456789abcdef --ttl 5s --print-join-command > join.txt'
    - 'mkdir -p .kube && scp control-plane:/etc/kubernetes/admin.conf .kube/config'
    - 'kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml'
  until: 'size(allSecrets) == 0 && allDeployments.exists(d, d.status.readyReplicas == 2)'
names:
  flannel: 'allPods.filter(p, p.metadata.namespace == "kube-flannel" && p.spec.nodeName == "worker-2")'
steps:
  - id: since-friday
    subject:
      show: files
      of: [machine/worker-1, secrets -n kube-system]
      files: ['join.txt#--token']
      fields: [lines, kubeadm, errors, node]
      numbers: []
    goals:
      - id: first-is-in
        cel: 'machines["worker-1"].kubeadm.outcome in ["done"] && no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'
    hints:
      - {id: which-tokens}
      - {id: a-new-one}
      - {id: not-the-fingerprint, when: 'typed.exists(t, t.contains("unsafe-skip"))'}
    wait: 40s
  - id: a-twin
    subject:
      show: files
      of: [machine/worker-1, machine/worker-2]
      fields: [kubeadm, errors, node]
      laterFields: [hostname]
      numbers: []
    goals:
      - id: second-is-in
        cel: 'no["worker-2"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'
      - {id: first-stays, always: '"worker-1" in no'}
    hints:
      - {id: ask-its-name}
      - {id: name-it}
      - {id: the-wrong-twin, when: '!("worker-1" in no)'}
    wait: 40s
  - id: try-it-out
    subject: {show: files, of: [machine/worker-1, machine/worker-2, pods], fields: [node], numbers: []}
    predict:
      id: how-many-run
      done: '"web" in deploy'
      after: 12s
      options:
        all: 'deploy["web"].status.readyReplicas == size(pods)'
        some: 'deploy["web"].status.readyReplicas > 0 && deploy["web"].status.readyReplicas < size(pods)'
        none: 'deploy["web"].status.readyReplicas == 0'
      ordered: true
      answer: some
    goals:
      - id: both-have-work
        cel: '"web" in deploy && ["worker-1", "worker-2"].all(n, pods.exists(p, p.spec.nodeName == n))'
        holdFor: 10s
    hints:
      - {id: one-each}
    wait: 15s
  - id: follow-the-trail
    subject:
      show: files
      of: [machine/worker-2, '{flannel}', pods]
      files: ['worker-2:/etc/modules-load.d/k8s.conf']
      fields: [lines, node]
      laterFields: [files, br_netfilter, required]
      numbers: []
    diagnosis: on-request
    goals:
      - id: it-runs-there
        cel: 'pods.exists(p, p.spec.nodeName == "worker-2" && p.status.containerStatuses.exists(c, c.ready))'
    hints:
      - {id: ask-flannel}
      - {id: load-it}
      - id: not-its-fault
        when: '!start.pods.all(p, p.metadata.name in po) && !("br_netfilter" in machines["worker-2"].modules)'
    wait: 2m
  - id: your-turn
    subject:
      show: files
      of: machine/worker-1
      fields: [kubeadm, node]
      laterFields: [containerd, enabled, forwarding, br_netfilter, at-boot, required]
      numbers: []
    edition: 2
    setup:
      run:
        - {do: power-on, machine: worker-1}
        - {do: mend-cable, machine: worker-1}
        - {wait: 15s}
        - 'kubectl delete deployment web --ignore-not-found'
        - 'ssh worker-1 "kubeadm reset -f; rm -f /etc/cni/net.d/* /etc/sysctl.d/k8s.conf /etc/modules-load.d/k8s.conf; systemctl disable containerd; reboot"'
        - 'kubectl delete node worker-1; kubectl delete pods -A --field-selector spec.nodeName=worker-1 --force'
        - 'kubectl create deployment web --image=nginx --replicas=2; sleep 20'
    goals:
      - id: rejoined
        cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'
      - {id: checks-are-met, cel: 'machines["worker-1"].atBoot.isForwarding'}
      - {id: runtime-is-enabled, cel: '"/etc/systemd/system/multi-user.target.wants/containerd.service" in machines["worker-1"].files'}
      - {id: module-at-boot, cel: '"br_netfilter" in machines["worker-1"].atBoot.modules'}
      - id: runs-a-pod
        cel: >-
          "kubelet" in machines["worker-1"].daemons
          && podsOf(deploy["web"]).exists(p, p.spec.nodeName == "worker-1" && !p.spec.hostNetwork && isReady(p))
    hints:
      - {id: read-the-output, for: [rejoined, checks-are-met, runtime-is-enabled]}
      - {id: move-a-pod, for: [runs-a-pod]}
      - {id: check-flannel, for: [module-at-boot, runs-a-pod]}
      - id: only-written
        when: 'typed.exists(t, t.matches("(>|tee|vi).*/etc/sysctl")) && typed[size(typed) - 1].contains("join") && machines["worker-1"].isOn && !machines["worker-1"].isForwarding'
      - id: half-joined
        when: 'machines["worker-1"].kubeadm.outcome == "failed" && machines["worker-1"].kubeadm.problem.contains("already exists")'
      - id: kubelet-is-down
        when: 'machines["worker-1"].units["kubelet"] == "activating" && "kubelet-start" in machines["worker-1"].kubeadm.done && !("containerd" in machines["worker-1"].daemons)'
      - id: ready-is-not-enough
        when: 'machines["worker-1"].isOn && !("br_netfilter" in machines["worker-1"].modules) && pods.exists(p, p.spec.nodeName == "worker-1")'
    wait: 40s
solutions:
  at-the-root:
    since-friday: ['ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)']
    a-twin:
      - 'ssh worker-2 hostnamectl set-hostname worker-2'
      - 'ssh worker-2 $(ssh control-plane kubeadm token create --print-join-command)'
    try-it-out: ['kubectl create deployment web --image=nginx --replicas=2']
    follow-the-trail:
      - 'ssh worker-2 "modprobe br_netfilter; echo br_netfilter > /etc/modules-load.d/k8s.conf" && kubectl delete pod -n kube-flannel {flannel}'
    your-turn:
      - 'ssh worker-1 "echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf"'
      - 'ssh worker-1 systemctl enable --now containerd'
      - 'ssh worker-1 "echo br_netfilter > /etc/modules-load.d/k8s.conf; reboot"'
      - {wait: 20s}
      - 'ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)'
      - {wait: 20s}
      - 'kubectl scale deployment web --replicas=4'
  with-the-old-note:
    since-friday: ['ssh control-plane kubeadm token create friday.0123456789abcdef && ssh worker-1 $(cat join.txt)']
    a-twin: ['ssh worker-2 $(ssh control-plane kubeadm token create --print-join-command) --node-name worker-2']
    try-it-out: ['kubectl create deployment web --image=nginx --replicas=2']
    follow-the-trail: ['ssh worker-2 "echo br_netfilter > /etc/modules-load.d/k8s.conf; reboot"']
    your-turn:
      - >-
        ssh worker-1 "echo net.ipv4.ip_forward=1 > /etc/sysctl.d/99-node.conf; sysctl --system; systemctl enable --now containerd"
        && ssh worker-1 "echo br_netfilter > /etc/modules-load.d/node.conf; modprobe br_netfilter"
        && ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)
        && kubectl wait --for=condition=Ready node/worker-1 --timeout=1m && kubectl rollout restart deployment web
        && kubectl rollout status deployment web && ssh worker-1 reboot
rejects:
  skipped-the-check:
    since-friday:
      run: ['ssh -t worker-1 $(cat join.txt) --discovery-token-unsafe-skip-ca-verification  # ^C after 10s']
      fails: [first-is-in]
      hint: not-the-fingerprint
  as-the-error-suggests:
    a-twin: {run: ['kubectl delete node worker-1'], fails: [second-is-in, first-stays], hint: the-wrong-twin}
  new-pods:
    follow-the-trail: {run: ['kubectl delete pods --all'], fails: [it-runs-there], hint: not-its-fault}
  ignored-the-warning:
    your-turn:
      run:
        - 'ssh worker-1 "echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf"'
        - 'ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)'
        - {wait: 3s}
        - 'ssh worker-1 sysctl -w net.ipv4.ip_forward=1'
        - 'ssh -t worker-1 $(ssh control-plane kubeadm token create --print-join-command)  # ^C after 15s'
      fails: [rejoined, checks-are-met, runtime-is-enabled, module-at-boot, runs-a-pod]
      hint: kubelet-is-down
  trusted-ready:
    your-turn:
      run:
        - 'ssh worker-1 "sysctl -w net.ipv4.ip_forward=1; systemctl start containerd"'
        - 'ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)'
        - {wait: 20s}
        - 'kubectl scale deployment web --replicas=4'
      fails: [checks-are-met, runtime-is-enabled, module-at-boot, runs-a-pod]
      hint: ready-is-not-enough
  joined-twice:
    your-turn:
      run:
        - 'ssh worker-1 sysctl -w net.ipv4.ip_forward=1'
        - 'ssh -t worker-1 $(ssh control-plane kubeadm token create --print-join-command)  # ^C after 15s'
        - 'ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)'
      fails: [rejoined, checks-are-met, runtime-is-enabled, module-at-boot, runs-a-pod]
      hint: half-joined
waive:
  G4 try-it-out/one-more: A third replica shows the stuck Pod just as well.
  G4 try-it-out/one-more-2: A third replica shows the stuck Pod just as well.
  G20 ignored-the-warning: &scaled-early The note's remedy makes the join work. The solution has scaled web before that, so no new Pod is created.
  G20 joined-twice: *scaled-early
