format: 1
id: cri-cni-csi
minutes: 14
topic: cluster
difficulty: advanced
bullets: [A4.7, A2.1]
requires: [not-ready, it-will-not-start, storage-classes]
teaches: [interface.cri, interface.cni, interface.csi]
curriculum: {CKA: [cluster-architecture-installation-and-configuration]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  run:
    - 'kubectl create deployment web --image=nginx:1.30 --replicas=2'
  until: 'deploy["web"].status.readyReplicas == 2'
names:
  localPod: 'pods.filter(p, p.spec.nodeName == "worker-1")'
  installer: 'allPods.filter(p, p.metadata.namespace == "kube-flannel" && p.spec.nodeName == "worker-1")'
  firstIsReady: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'
steps:
  - id: stop-the-runtime
    subject:
      show: files
      of: ['{localPod}']
      files: ['worker-1:/var/lib/kubelet/config.yaml#containerRuntimeEndpoint']
      fields: [lines, containerd, kubelet, node]
      numbers: []
    diagnosis: on-request
    predict:
      id: without-containerd
      done: 'machines["worker-1"].units["containerd"] == "inactive"'
      after: 45s
      options:
        all-stops: '!firstIsReady && !containers.exists(c, c.node == "worker-1" && c.name == "nginx")'
        keeps-running: '!firstIsReady && containers.exists(c, c.node == "worker-1" && c.name == "nginx")'
        no-change: 'firstIsReady'
      answer: keeps-running
    goals:
      - {id: status-changed, cel: 'machines["worker-1"].units["containerd"] == "inactive" && !firstIsReady'}
    hints:
      - {id: wait-and-look}
      - {id: wrong-service, when: 'machines["worker-1"].units["kubelet"] == "inactive"'}
    wait: 45s
  - id: remove-the-plugin
    subject:
      show: files
      of: [machine/worker-1, machine/worker-2, pods -l app=web]
      files: ['worker-1:/etc/cni/net.d/10-flannel.conflist#flannel', 'worker-1:/opt/cni/bin/flannel']
      fields: [lines, node, address]
      numbers: []
    diagnosis: on-request
    setup:
      run: ['ssh worker-1 systemctl start containerd kubelet']
      until: 'firstIsReady && no["worker-1"].spec.taints.size() == 0'
    predict:
      id: without-the-program
      done: '!("/opt/cni/bin/flannel" in machines["worker-1"].files) && deploy["web"].spec.replicas > 2'
      after: 15s
      options:
        not-ready: '!firstIsReady'
        stuck: 'firstIsReady && deploy["web"].status.readyReplicas < deploy["web"].spec.replicas'
        starts: 'firstIsReady && deploy["web"].status.readyReplicas == deploy["web"].spec.replicas'
      answer: stuck
    goals:
      - {id: program-removed, cel: '!("/opt/cni/bin/flannel" in machines["worker-1"].files)'}
      - id: new-pod-there
        cel: 'deploy["web"].spec.replicas == 4 && pods.exists(p, p.spec.nodeName == "worker-1" && p.status.podIP == "")'
        holdFor: 5s
    hints:
      - {id: remove-then-scale}
    wait: 20s
  - id: reinstall-the-plugin
    subject:
      show: files
      of: [machine/worker-1, machine/worker-2, pods -l app=web, '{installer}']
      files: ['worker-1:/opt/cni/bin/flannel']
      fields: [address]
      numbers: []
    reveal: [kube-flannel]
    goals:
      - {id: program-is-back, cel: '"/opt/cni/bin/flannel" in machines["worker-1"].files'}
      - {id: four-ready, cel: 'deploy["web"].status.readyReplicas == 4'}
    hints:
      - {id: find-the-flannel-pod}
      - {id: deleted-a-web-pod, when: 'typed.exists(t, t.matches("delete.*web|rollout restart.*web")) && !("/opt/cni/bin/flannel" in machines["worker-1"].files)'}
    wait: 30s
  - id: storage-driver
    subject: {of: [pvc/data, sc/cloud-disk], fields: [status.phase, spec.storageClassName], laterFields: [.provisioner]}
    setup:
      apply: [storage.yaml]
      run: [{wait: 2s}]
    goals:
      - {id: driver-name, answer: {type: text, cel: 'answer == sc["cloud-disk"].provisioner'}}
    hints:
      - {id: read-the-event}
    quiz:
      id: which-interface
      type: match
      answer: {runtime-down: cri, no-address: cni, no-disk: csi}
    wait: 5s
  - id: your-turn
    subject:
      show: files
      of: [machine/worker-1, machine/worker-2, pods -l app=shop]
      files: ['worker-1:/var/lib/kubelet/config.yaml#containerRuntimeEndpoint', 'worker-2:/etc/cni/net.d/*.conflist']
      fields: [node]
      laterFields: [files, lines]
      numbers: []
    setup:
      files:
        - path: /etc/cni/net.d/10-calico.conflist
          on: worker-2
          text: |
            {
              "name": "k8s-pod-network",
              "cniVersion": "0.3.1",
              "plugins": [{"type": "calico"}]
            }
      run:
        # In a stored session on 1.33, the socket is a flag.
        - 'ssh worker-1 "sed -i s,containerd/containerd.sock,crio/crio.sock, /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet"; sleep 57'
        - 'kubectl delete deployment shop --ignore-not-found; kubectl create deployment shop --image=nginx:1.30 --replicas=2; sleep 3'
    goals:
      - id: nodes-ready
        cel: 'size(nodes) == 3 && nodes.all(n, isReady(n) && !n.spec.unschedulable)'
      - id: worker-2-starts-pods
        cel: 'pods.exists(p, p.spec.nodeName == "worker-2" && !(p.metadata.name in start.po && start.po[p.metadata.name].status.podIP != "") && p.status.podIP.startsWith("10.244."))'
      - id: shop-ready
        cel: 'isReady(deploy["shop"], 2) && !podSpecOf(deploy["shop"]).hostNetwork'
    hints:
      - {id: two-symptoms}
      - {id: the-socket, for: [nodes-ready]}
      - {id: the-first-file, for: [worker-2-starts-pods, shop-ready]}
      - {id: removed-flannel, when: '!("/etc/cni/net.d/10-flannel.conflist" in machines["worker-2"].files)'}
    wait: 30s
solutions:
  as-taught:
    stop-the-runtime: ['ssh worker-1 systemctl stop containerd']
    remove-the-plugin: ['ssh worker-1 rm /opt/cni/bin/flannel && kubectl scale deployment web --replicas=4']
    reinstall-the-plugin: ['kubectl delete pods -n kube-flannel --field-selector spec.nodeName=worker-1']
    storage-driver: [{answer: driver-name, type: ebs.csi.aws.com}]
    your-turn:
      - >-
        ssh worker-2 rm /etc/cni/net.d/10-calico.conflist &&
        ssh worker-1 "sed -i s,crio/crio.sock,containerd/containerd.sock, /var/lib/kubelet/config.yaml; systemctl restart kubelet"
  other-ways:
    stop-the-runtime: [{do: stop-unit, machine: worker-1, unit: containerd}]
    remove-the-plugin: ['ssh worker-1 mv /opt/cni/bin/flannel /root; kubectl scale deploy/web --replicas 4']
    reinstall-the-plugin: ['ssh worker-1 mv /root/flannel /opt/cni/bin']
    storage-driver: [{answer: driver-name, type: ebs.csi.aws.com}]
    your-turn:
      - >-
        ssh worker-2 mv /etc/cni/net.d/10-calico.conflist /root;
        ssh worker-2 cat /var/lib/kubelet/config.yaml | ssh worker-1 tee /var/lib/kubelet/config.yaml
rejects:
  stopped-the-kubelet:
    stop-the-runtime:
      run: ['ssh worker-1 systemctl stop kubelet']
      fails: [status-changed]
      hint: wrong-service
  replaced-the-web-pods:
    reinstall-the-plugin:
      run: ['kubectl delete pods -l app=web']
      fails: [program-is-back, four-ready]
      hint: deleted-a-web-pod
  removed-both-files:
    your-turn:
      run: ['ssh worker-2 "rm /etc/cni/net.d/*"']
      fails: [nodes-ready, worker-2-starts-pods, shop-ready]
      hint: removed-flannel
