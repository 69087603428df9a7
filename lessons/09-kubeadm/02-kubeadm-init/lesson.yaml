format: 1
id: eleven-steps
minutes: 15
topic: cluster
difficulty: intermediate
bullets: [K1.2, K1.3, K2.2, A2.2, A4.3]
requires: [only-a-computer]
teaches: [kubeadm.init, static-pod, kubeconfig]
curriculum: {KCNA: [kubernetes-fundamentals], CKA: [cluster-architecture-installation-and-configuration]}
world: {name: prepared, seed: 1, version: 1.37, random: by-purpose}
setup: {}
names:
  box: 'machines["control-plane"]'
  mirror: 'allPods.filter(p, p.metadata.name == "status-control-plane")'
steps:
  - id: papers
    subject:
      show: files
      files:
        - 'control-plane:/etc/kubernetes/pki/ca.crt'
        - 'control-plane:/etc/kubernetes/pki/ca.key'
        - 'control-plane:/etc/kubernetes/pki/apiserver.crt'
        - 'control-plane:/etc/kubernetes/admin.conf#server:#client-certificate'
        - 'control-plane:/etc/kubernetes/scheduler.conf#server:#client-certificate'
      fields: [lines, kinds, kubeadm, phases]
      numbers: []
    goals:
      - {id: checked, cel: '"preflight" in box.kubeadm.done'}
      - {id: certificates, cel: '"certs" in box.kubeadm.done'}
      - {id: kubeconfigs, cel: '"kubeconfig" in box.kubeadm.done', holdFor: 2s}
      - {id: nothing-runs-yet, never: '"kubelet-start" in box.kubeadm.done'}
    hints:
      - {id: images-take-time}
      - {id: all-at-once, when: '"kubelet-start" in box.kubeadm.done'}
      - id: nobody-to-sign
        when: 'box.kubeadm.problem.contains("phase kubeconfig") && !("certs" in box.kubeadm.done)'
    wait: 10s
  - id: a-folder
    subject: {show: files, files: ['control-plane:/etc/kubernetes/manifests'], fields: [kubelet, static-pods], numbers: []}
    diagnosis: on-request
    predict:
      id: without-a-list
      done: '"control-plane" in box.kubeadm.done && "kubelet-start" in box.kubeadm.done'
      after: 5s
      options:
        dies: 'box.units["kubelet"] != "active"'
        waits: 'box.units["kubelet"] == "active" && !("kube-scheduler" in box.daemons)'
        starts: 'box.units["kubelet"] == "active" && "kube-scheduler" in box.daemons'
      answer: starts
    goals:
      - {id: three-files, cel: '"control-plane" in box.kubeadm.done || "kube-apiserver" in box.daemons'}
      - {id: kubelet-has-read, cel: '["kube-scheduler", "kube-controller-manager"].all(p, p in box.daemons)'}
    hints:
      - {id: look-into-it}
    wait: 30s
  - id: a-memory
    subject: {show: files, files: ['control-plane:/etc/kubernetes/manifests'], fields: [kubelet, static-pods, node], numbers: []}
    diagnosis: on-request
    goals:
      - {id: etcd-runs, cel: '"etcd" in box.daemons'}
      - {id: on-the-list, assert: {kind: Node, metadata: {name: control-plane}}}
    hints:
      - {id: it-rests}
      - id: not-the-kubelet
        when: 'typed.exists(t, t.contains("restart")) && !("etcd/local" in box.kubeadm.done)'
    wait: 60s
  - id: entries
    subject:
      show: files
      of: [machine/control-plane, secrets -n kube-system, cm/kubelet-config -n kube-system, ds/kube-proxy -n kube-system, deploy/coredns -n kube-system]
      fields: [kubeadm, phases]
      numbers: []
    diagnosis: on-request
    goals:
      - {id: a-token, assert: {kind: ConfigMap, metadata: {name: cluster-info, namespace: kube-public}}}
      - {id: settings, assert: {kind: ConfigMap, metadata: {name: kubelet-config, namespace: kube-system}}}
      - id: add-ons
        cel: 'allDeployments.exists(d, d.metadata.name == "coredns") && allDaemonsets.exists(d, d.metadata.name == "kube-proxy")'
    hints:
      - {id: any-order}
    quiz:
      id: who-needs-whom
      type: order
      answer: [certificates, kubelet, api-server, add-ons]
    wait: 10s
  - id: no-scheduler
    subject:
      show: files
      files: ['control-plane:/etc/kubernetes/manifests']
      fields: [kubelet, static-pods]
      laterFields: [mirror-pods]
      numbers: []
    diagnosis: on-request
    goals:
      - id: it-stays-away
        cel: '!("kube-scheduler" in box.daemons) && !allPods.exists(p, p.metadata.name.startsWith("kube-scheduler"))'
        holdFor: 5s
      - {id: the-rest-runs, cel: '["kubelet", "etcd", "kube-apiserver"].all(p, p in box.daemons)'}
    hints:
      - {id: where-it-came-from}
      - {id: move-the-file}
      - id: whole-path
        when: 'typed.exists(t, t.contains("mv kube-scheduler")) && "/etc/kubernetes/manifests/kube-scheduler.yaml" in box.files'
      - {id: only-a-reflection, when: 'typed.exists(t, t.matches("delete po.*kube-scheduler"))'}
      - {id: they-run-on, when: 'box.units["kubelet"] == "inactive"'}
    wait: 30s
  - id: your-turn
    subject:
      show: files
      of: machine/control-plane
      files: ['control-plane:/etc/kubernetes/manifests']
      fields: [kubelet, all-static-pods, mirror-pods]
      laterFields: [files]
      numbers: []
    edition: 2
    setup:
      run: ['mkdir -p ~/.kube && scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config']
    goals:
      - id: is-static
        cel: >-
          "kubernetes.io/config.mirror" in mirror.metadata.annotations
          && fromYaml(box.files["/etc/kubernetes/manifests/status.yaml"]).exists(d, d.metadata.name == "status")
      - id: serves
        cel: 'mirror.spec.hostNetwork && mirror.spec.containers.exists(c, c.image.matches("(^|/)nginx(:|$)")) && mirror.status.containerStatuses.exists(c, c.ready)'
      - id: page-answers
        request: {to: 'http://192.168.56.10', from: machine/control-plane}
    hints:
      - {id: which-directory, for: [is-static]}
      - {id: shape-of-a-pod}
      - {id: read-the-log}
      - {id: through-the-api, when: '"status" in po'}
      - id: no-pod-network
        when: 'fromYaml(box.files["/etc/kubernetes/manifests/status.yaml"]).exists(d, has(d.spec.containers) && (!has(d.spec.hostNetwork) || d.spec.hostNetwork == false))'
      - id: not-a-pod
        when: '!fromYaml(box.files["/etc/kubernetes/manifests/status.yaml"]).exists(d, has(d.apiVersion) && has(d.kind) && d.kind == "Pod" && has(d.metadata) && has(d.spec) && has(d.spec.containers))'
      - id: wrong-directory
        when: >-
          mirror == null && !("/etc/kubernetes/manifests/status.yaml" in box.files)
          && ("/root/status.yaml" in box.files || "/etc/kubernetes/status.yaml" in box.files || "/etc/kubernetes/manifest" in box.files)
    wait: 35s
solutions:
  phase-by-phase:
    papers:
      - 'ssh control-plane kubeadm init phase preflight'
      - 'ssh control-plane kubeadm init phase certs all'
      - 'ssh control-plane kubeadm init phase kubeconfig all'
    a-folder:
      - 'ssh control-plane kubeadm init phase control-plane all'
      - 'ssh control-plane kubeadm init phase kubelet-start'
    a-memory: ['ssh control-plane kubeadm init phase etcd local']
    entries:
      - 'ssh control-plane kubeadm init phase bootstrap-token'
      - 'ssh control-plane kubeadm init phase upload-config all'
      - 'ssh control-plane kubeadm init phase addon all'
    no-scheduler: ['ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root']
    your-turn:
      - {write: status.yaml, from: solutions/status.yaml}
      - 'scp status.yaml control-plane:/etc/kubernetes/manifests/'
  in-fewer-lines:
    papers:
      - 'for phase in preflight "certs ca" "certs all" "kubeconfig all"; do ssh control-plane kubeadm init phase $phase; done'
    a-folder:
      - 'for phase in "control-plane all" kubelet-start; do ssh control-plane kubeadm init phase $phase; done'
    a-memory: ['ssh control-plane "kubeadm init phase etcd local && systemctl restart kubelet"']
    entries:
      - 'ssh control-plane kubeadm init --skip-phases=preflight,certs,kubeconfig,etcd,control-plane,kubelet-start'
    no-scheduler: ['ssh control-plane rm /etc/kubernetes/manifests/kube-scheduler.yaml']
    your-turn:
      - >-
        printf '%s\n' 'apiVersion: v1' 'kind: Pod' 'metadata: {name: status, namespace: kube-system}'
        'spec: {hostNetwork: true, containers: [{name: web, image: "nginx:1.30"}]}'
        | ssh control-plane tee /etc/kubernetes/manifests/status.yaml
rejects:
  in-one-go:
    papers: {run: ['ssh control-plane kubeadm init'], fails: [nothing-runs-yet], hint: all-at-once}
  from-the-bottom:
    papers:
      run: ['ssh control-plane kubeadm init phase kubeconfig all']
      fails: [checked, certificates, kubeconfigs]
      hint: nobody-to-sign
  off-and-on-again:
    a-memory:
      run: ['ssh control-plane systemctl restart kubelet']
      fails: [etcd-runs, on-the-list]
      hint: not-the-kubelet
  deleted-the-pod:
    no-scheduler:
      run: ['ssh control-plane kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system delete pod kube-scheduler-control-plane']
      fails: [it-stays-away]
      hint: only-a-reflection
  stopped-the-kubelet:
    no-scheduler:
      run: ['ssh control-plane mv kube-scheduler.yaml /root', {wait: 3s}, 'ssh control-plane systemctl stop kubelet']
      fails: [it-stays-away, the-rest-runs]
      hint: they-run-on
  applied-it:
    your-turn:
      run: [{write: status.yaml, from: solutions/status.yaml}, 'kubectl apply -f status.yaml']
      fails: [is-static, serves]
      hint: through-the-api
  three-mistakes-with-the-file:
    your-turn:
      run:
        - {write: status.yaml, text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: status\n spec:\n"}
        - 'scp status.yaml control-plane:/root/'
        - {wait: 3s}
        - 'scp status.yaml control-plane:/etc/kubernetes/manifests/'
        - {wait: 3s}
        - {write: status.yaml, text: '{apiVersion: v1, kind: Pod, metadata: {name: status}, spec: {containers: [{name: web, image: nginx, hostNetwork: true}]}}'}
        - 'scp status.yaml control-plane:/etc/kubernetes/manifests/'
      fails: [is-static, serves]
      hint: no-pod-network
