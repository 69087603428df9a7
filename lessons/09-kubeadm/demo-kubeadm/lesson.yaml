format: 1
id: kubeadm-demo
kind: demo
minutes: 10
topic: cluster
difficulty: intermediate
world: {name: prepared, seed: 1, version: 1.37, random: by-purpose}
setup: {}
names:
  host: 'machines["control-plane"]'
  flannel: 'allPods.filter(p, p.metadata.namespace == "kube-flannel" && p.spec.nodeName == "worker-1")'
steps:
  - id: init
    subject: {show: files, of: machine/control-plane, files: ['control-plane:/etc/kubernetes/manifests'], fields: [containerd, kubelet, static-pods], laterFields: [files], numbers: []}
    predict:
      id: who-starts-it
      done: '"kube-apiserver" in host.daemons'
      options:
        systemd: '"kube-apiserver" in host.units'
        kubelet: '"/etc/kubernetes/manifests/kube-apiserver.yaml" in machines["control-plane"].files'
        deployment: 'allDeployments.exists(d, d.metadata.name == "kube-apiserver")'
      answer: kubelet
    goals:
      - {id: initialized, cel: 'host.kubeadm.outcome == "done"'}
    camera:
      - {cue: writes-files, when: 'host.kubeadm.command == "init"', speed: 5}
  - id: copy-the-kubeconfig
    subject: {show: trust, files: [.kube/config], path: request, fields: [issuer], numbers: []}
    goals:
      - {id: has-kubeconfig, cel: '".kube/config" in files'}
      - {id: asked, history: {used: [kubectl get namespaces]}}
    wait: 10s
  - id: join
    subject:
      show: files
      of: [machine/worker-1]
      files: ['worker-1:/etc/kubernetes/pki/ca.crt', 'worker-1:/var/lib/kubelet/pki/kubelet-client-current.pem']
      fields: [kinds, kubeadm, kubelet]
      numbers: []
    goals:
      - {id: joined, cel: '"worker-1" in no && machines["worker-1"].kubeadm.outcome == "done"'}
    camera:
      - {cue: joins, when: 'machines["worker-1"].kubeadm.command == "join"', speed: 2}
  - id: first-pod
    subject: {show: files, of: [machine/control-plane, machine/worker-1, pods], fields: [kubelet], laterFields: [node, errors], numbers: []}
    predict:
      id: where-it-runs
      done: 'size(pods) > 0'
      after: 3s
      options:
        worker: 'pods.exists(p, p.spec.nodeName == "worker-1")'
        control-plane: 'pods.exists(p, p.spec.nodeName == "control-plane")'
        nowhere: 'pods.all(p, p.spec.nodeName == "")'
      answer: nowhere
    goals:
      - {id: pod-exists, cel: 'size(pods) == 1', holdFor: 3s}
    wait: 10s
  - id: network-plugin
    subject:
      show: files
      of: [machine/worker-1, '{flannel}', pods]
      files: ['worker-1:/etc/cni/net.d/*.conflist']
      fields: [node, address]
      numbers: []
    goals:
      - {id: pod-runs, cel: 'isReady(deploy["web"]) && nodes.all(n, isReady(n))'}
    camera:
      - {cue: flannel-starts, when: 'size(allDaemonsets) == 2', speed: 3}
  - id: remove-kubeadm
    subject: {show: files, of: machine/control-plane, files: ['control-plane:/usr/bin/kubeadm', 'control-plane:/etc/kubernetes/manifests'], fields: [kubelet, static-pods], numbers: []}
    predict:
      id: does-it-return
      done: 'host.boots > start.machines["control-plane"].boots'
      after: 30s
      options:
        returns: 'host.kubeApiserver.isReady && "web" in deploy'
        empty: 'host.kubeApiserver.isReady && !("web" in deploy)'
        stays-down: '!host.kubeApiserver.isReady'
      answer: returns
    goals:
      - {id: is-back, cel: 'host.boots > start.machines["control-plane"].boots && host.kubeApiserver.isReady'}
    camera:
      - {cue: boots, when: '!("kube-apiserver" in host.daemons)', speed: 5}
solutions:
  shown:
    init: ['ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16']
    copy-the-kubeconfig: ['mkdir -p .kube; scp control-plane:/etc/kubernetes/admin.conf .kube/config', 'kubectl get namespace default']
    join: ['ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)']
    first-pod: ['kubectl create deployment web --image=nginx:1.30', 'kubectl get nodes']
    network-plugin: ['kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml']
    remove-kubeadm: ['ssh control-plane "rm /usr/bin/kubeadm; reboot"', {wait: 30s}, 'kubectl get deployments']
