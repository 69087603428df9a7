format: 1
id: not-ready
minutes: 14
topic: cluster
difficulty: intermediate
bullets: [K2.1, A3.5, A4.3, A4.7, A5.1]
requires: [eleven-steps]
teaches: [node.ready, network.cni]
curriculum: {CKA: [cluster-architecture-installation-and-configuration, services-and-networking]}
world: {name: prepared, seed: 1, version: 1.37, random: by-purpose}
setup:
  run: ['ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16']
  until: 'allPods.filter(p, p.status.phase == "Running").size() == 5'
names:
  node: 'nodes'
steps:
  - id: let-me-in
    subject:
      show: files
      files:
        - 'control-plane:/etc/kubernetes/admin.conf#server:#client-certificate'
        - '.kube/config#server:#client-certificate'
      fields: [lines]
      laterFields: [node]
      numbers: []
    diagnosis: on-request
    goals:
      - {id: kubectl-works, history: {used: [kubectl get nodes]}}
    hints:
      - {id: ask-again}
      - {id: not-with-sudo, when: 'typed.exists(t, t.startsWith("sudo kubectl"))'}
    wait: 5s
  - id: who-waits
    subject: {show: files, of: [machine/control-plane, pods -n kube-system], fields: [node], laterFields: [address, errors], numbers: []}
    diagnosis: on-request
    reveal: [coredns]
    goals:
      - id: count-them
        answer: {type: number, cel: 'answer == allPods.filter(p, p.status.phase == "Running").size()'}
    hints:
      - {id: the-column}
    wait: 5s
  - id: a-network
    subject:
      show: files
      of: [machine/control-plane, pods -n kube-flannel, pods -n kube-system -l k8s-app=kube-dns, pod/web]
      fields: [node, address]
      numbers: []
    diagnosis: on-request
    reveal: [coredns, kube-flannel]
    predict:
      id: who-starts
      done: '"web" in po && allPods.exists(p, p.metadata.name.startsWith("coredns") && p.status.phase == "Running")'
      after: 3s
      options:
        both: 'po["web"].spec.nodeName != ""'
        only-dns: 'po["web"].spec.nodeName == ""'
      answer: only-dns
    goals:
      - {id: asked-for-web, assert: {kind: Pod, metadata: {name: web}}}
      - {id: ready, cel: 'node.status.conditions.exists(c, c.type == "Ready" && c.status == "True")'}
      - id: somebody-has-an-address
        cel: 'allPods.exists(p, !p.spec.hostNetwork && p.status.phase == "Running")'
    hints:
      - {id: in-its-own-words}
      - {id: nothing-is-stuck, when: 'typed.exists(t, t.matches(" restart|reboot|delete po.*(kube-system|dns)")) && !("kube-flannel" in ns)'}
    wait: 40s
  - id: staff-only
    subject: {show: files, of: [machine/control-plane, pod/web], fields: [node, taints], numbers: []}
    diagnosis: on-request
    goals:
      - {id: web-runs, assert: {kind: Pod, metadata: {name: web}, status: {phase: Running}}}
    hints:
      - {id: the-minus}
      - {id: only-a-label, when: '!("node-role.kubernetes.io/control-plane" in node.metadata.labels) && size(node.spec.taints) > 0'}
      - {id: no-more-masters, when: 'typed.exists(t, t.contains("io/master"))'}
    wait: 30s
  - id: one-file
    subject:
      show: files
      of: pod/web
      files: ['control-plane:/etc/cni/net.d', 'control-plane:/root/*.conflist']
      fields: [node, address]
      laterFields: [errors]
      numbers: []
    predict:
      id: what-web-does
      done: 'node.status.conditions.exists(c, c.type == "Ready" && c.status == "False")'
      after: 5s
      options:
        ends: '!("web" in po) || po["web"].status.phase != "Running"'
        no-address: 'po["web"].status.phase == "Running" && po["web"].status.podIP == ""'
        runs-on: 'po["web"].status.phase == "Running" && po["web"].status.podIP != ""'
      answer: runs-on
    goals:
      - id: not-ready-again
        cel: 'node.status.conditions.exists(c, c.type == "Ready" && c.message.contains("NetworkPluginNotReady"))'
    hints:
      - {id: now-and-then}
    wait: 30s
  - id: your-turn
    subject:
      show: files
      of: [machine/control-plane, pods -n kube-flannel, pod/web]
      files: ['kube-flannel.yml#"Network"']
      fields: [lines, node, address]
      laterFields: [files]
      numbers: []
    edition: 2
    setup:
      run:
        - 'ssh control-plane "kubeadm reset -f; rm -f /etc/cni/net.d/* /root/10-flannel.conflist; reboot"'
        - 'sleep 20; ssh control-plane kubeadm init --pod-network-cidr=10.50.0.0/16'
        - 'curl -sL -o ~/kube-flannel.yml https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml'
      until: 'nodes.exists(n, n.spec.podCIDR.startsWith("10.50.")) && "default" in sa'
    open: kube-flannel.yml
    goals:
      - {id: node-is-ready, cel: 'nodes.exists(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))'}
      - id: web-in-new-range
        cel: >-
          isReady(po["web"]) && po["web"].status.podIP.startsWith("10.50.") && po["web"].spec.containers.exists(c, c.image.matches("(^|/)nginx(:|$)"))
          && allConfigmaps.all(m, m.metadata.name != "kube-flannel-cfg" || fromYaml(m.data["net-conf.json"])[0].Network == "10.50.0.0/16")
      - id: web-answers
        request: {to: pod/web, port: 80}
    hints:
      - {id: three-things}
      - {id: find-the-range}
      - {id: ask-the-pod}
      - id: old-kubeconfig
        when: 'typed.exists(t, t.matches("^kubectl +(apply|create|run|taint) ")) && !typed.exists(t, t.contains("admin.conf"))'
      - id: wrong-range
        when: 'allConfigmaps.exists(m, m.metadata.name == "kube-flannel-cfg" && !m.data["net-conf.json"].contains("10.50.")) && allPods.exists(p, p.metadata.namespace == "kube-flannel" && p.status.containerStatuses.exists(c, c.restartCount > 0))'
    wait: 45s
solutions:
  as-taught:
    let-me-in: ['mkdir -p ~/.kube && scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config', 'kubectl get nodes']
    who-waits: ['kubectl get pods -A -o wide', {answer: count-them, type: 5}]
    a-network:
      - 'kubectl run web --image=nginx'
      - 'kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml'
    staff-only: ['kubectl taint node control-plane node-role.kubernetes.io/control-plane-']
    one-file: ['ssh control-plane mv /etc/cni/net.d/10-flannel.conflist /root']
    your-turn:
      - 'scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config'
      - 'sed -i s/10.244.0.0/10.50.0.0/ kube-flannel.yml && kubectl apply -f kube-flannel.yml'
      - 'kubectl taint node control-plane node-role.kubernetes.io/control-plane-'
      - 'kubectl run web --image=nginx'
  with-a-toleration:
    let-me-in: ['scp control-plane:/etc/kubernetes/admin.conf . && export KUBECONFIG=~/admin.conf', 'kubectl get no']
    who-waits: ['kubectl get pods -A --field-selector status.phase=Running', {answer: count-them, type: 5}]
    a-network:
      - 'F=https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml; curl -sL $F | kubectl create -f - && kubectl run web --image=nginx'
    staff-only:
      - >-
        kubectl patch pod web --type=json -p '[{"op": "add", "path": "/spec/tolerations/-",
        "value": {"key": "node-role.kubernetes.io/control-plane", "operator": "Exists"}}]'
    one-file: ['ssh control-plane "rm /etc/cni/net.d/*"']
    your-turn:
      - >-
        scp control-plane:/etc/kubernetes/admin.conf . && sed s/10.244/10.50/ kube-flannel.yml | kubectl create -f -
        && kubectl run web --image=nginx --overrides='{"spec": {"tolerations": [{"operator": "Exists"}]}}'
rejects:
  with-more-force:
    let-me-in: {run: ['sudo kubectl get nodes'], fails: [kubectl-works], hint: not-with-sudo}
  new-dns-pods:
    a-network:
      run: ['kubectl delete pods -n kube-system -l k8s-app=kube-dns']
      fails: [asked-for-web, ready, somebody-has-an-address]
      hint: nothing-is-stuck
  as-in-2019:
    staff-only:
      run: ['kubectl taint nodes --all node-role.kubernetes.io/master-']
      fails: [web-runs]
      hint: no-more-masters
  took-the-label:
    staff-only:
      run: ['kubectl label node control-plane node-role.kubernetes.io/control-plane-']
      fails: [web-runs]
      hint: only-a-label
  with-the-old-kubeconfig:
    your-turn:
      run: ['kubectl apply -f kube-flannel.yml']
      fails: [node-is-ready, web-in-new-range]
      hint: old-kubeconfig
  flannel-as-downloaded:
    your-turn:
      run:
        - 'scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config'
        - 'kubectl apply -f kube-flannel.yml'
        - 'kubectl taint node control-plane node-role.kubernetes.io/control-plane-'
        - 'kubectl run web --image=nginx'
      fails: [web-in-new-range]
      hint: wrong-range
