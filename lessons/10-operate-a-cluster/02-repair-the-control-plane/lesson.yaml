format: 1
id: repair-the-control-plane
minutes: 15
topic: cluster
difficulty: advanced
bullets: [K2.3, A2.1, A2.2]
requires: [it-will-not-start, not-ready, logs-and-events]
teaches: [control-plane.repair, kubelet.repair]
curriculum: {CKA: [troubleshooting]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  run:
    - 'kubectl create deployment web --image=nginx:1.30 --replicas=2'
    - {wait: 10s}
    - 'ssh control-plane sed -i /--kubeconfig=/s/controller-manager.conf/admin.conf/ /etc/kubernetes/manifests/kube-controller-manager.yaml'
    - {wait: 5s}
  until: 'deploy["web"].status.readyReplicas == 2 && !("kube-controller-manager" in machines["control-plane"].daemons)'
names:
  host: 'machines["control-plane"]'
  manifest: 'machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"]'
steps:
  - id: scale-up
    subject: {show: replicas, of: deploy/web, fields: [replicaset, deployment], laterFields: [controller]}
    diagnosis: on-request
    predict:
      id: result
      done: 'deploy["web"].spec.replicas != 2'
      after: 5s
      options:
        refused: 'deploy["web"].spec.replicas == 2'
        pending: 'size(pods) > 2'
        no-pod: 'deploy["web"].spec.replicas > 2 && size(pods) == 2'
      answer: no-pod
    goals:
      - {id: scaled, cel: 'deploy["web"].spec.replicas == 3'}
    hints:
      - {id: run-both}
    wait: 5s
  - id: controller-manager
    subject:
      show: files
      files: ['control-plane:/etc/kubernetes/manifests/kube-controller-manager.yaml#--kubeconfig']
      fields: [static-pods]
      laterFields: [lines]
      numbers: []
    diagnosis: on-request
    goals:
      - {id: three-ready, cel: 'deploy["web"].status.readyReplicas == 3 && "kube-controller-manager" in host.daemons'}
    hints:
      - {id: read-the-log}
      - {id: compare-the-mounts}
      - {id: edit-the-flag}
      - {id: not-a-service, when: 'typed.exists(t, t.matches("systemctl.*start kube-contr"))'}
      - {id: mirror-pod, when: 'typed.exists(t, t.matches("kubectl.*(edit|delete) .*kube-controller-manager"))'}
    wait: 40s
  - id: pending-pod
    subject:
      show: files
      of: [machine/control-plane, pods -l app=web]
      files: ['control-plane:/etc/kubernetes/manifests/kube-scheduler.yaml#leader-elect']
      fields: [all-static-pods]
      laterFields: [files, lines]
      numbers: []
    diagnosis: on-request
    setup:
      run:
        - 'ssh control-plane "sed -i ''s/^ *- --leader-elect/   - --leader-elect/'' /etc/kubernetes/manifests/kube-scheduler.yaml"; sleep 22'
        - 'kubectl scale deployment web --replicas=4; sleep 2'
    goals:
      - {id: four-ready, cel: 'deploy["web"].status.readyReplicas == 4 && "kube-scheduler" in host.daemons'}
    hints:
      - {id: who-assigns-nodes}
      - {id: ask-the-kubelet}
      - {id: count-the-spaces}
    wait: 40s
  - id: node-not-ready
    subject:
      show: files
      of: [machine/worker-1]
      files: ['worker-1:/etc/kubernetes/kubelet.conf#server']
      fields: [kubelet, node]
      laterFields: [files, lines]
      numbers: []
    diagnosis: on-request
    setup:
      run:
        - 'ssh worker-1 "sed -i s/:6443/:6444/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet"'
      until: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status != "True")'
    goals:
      - {id: worker-1-ready, cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'}
    hints:
      - {id: compare-the-address}
      - {id: edit-the-kubeconfig}
      - id: restart-needed
        when: >-
          machines["worker-1"].files["/etc/kubernetes/kubelet.conf"].contains(":6443") && size(typed) > 0
          && typed[size(typed) - 1].matches("get no") && !typed.exists(t, t.matches("start|reboot"))
    wait: 15s
  - id: your-turn
    subject:
      show: files
      of: [machine/control-plane]
      files: ['control-plane:/etc/kubernetes/manifests/kube-apiserver.yaml#--client-ca-file', 'worker-2:/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf#bin/kubelet']
      fields: [all-static-pods]
      laterFields: [files, lines]
      numbers: []
    setup:
      run:
        - 'ssh worker-2 "sed -i s,=/usr/bin/kubelet,=/usr/local/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl daemon-reload; systemctl restart kubelet"; sleep 56'
        - 'ssh control-plane "sed -i s,--client-ca-file=.*,--client-ca-file=/etc/kubernetes/ca.crt, /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 5'
    goals:
      - id: api-server-runs
        cel: >-
          "kube-apiserver" in host.daemons
          && lines(start.machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"]).filter(l, l.startsWith("- --"))
          .all(l, manifest.matches("(?m)^[^#\n]*" + l.substring(2).split("=")[0] + "[^a-z-]"))
          && !manifest.contains("AlwaysAllow")
        holdFor: 5s
      - id: nodes-ready
        cel: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))'
    hints:
      - {id: api-server-first, for: [api-server-runs]}
      - {id: find-the-file, for: [api-server-runs]}
      - {id: then-the-node, for: [nodes-ready]}
      - {id: flag-deleted, when: '!manifest.contains("--client-ca-file=") && manifest.contains("kube-apiserver")'}
      - id: copy-in-manifests
        when: >-
          ["/etc/kubernetes/manifests/kube-apiserver.yaml.bak" in machines["control-plane"].files,
          "/etc/kubernetes/manifests/kube-apiserver.yaml.orig" in machines["control-plane"].files,
          "/etc/kubernetes/manifests/kube-apiserver.bak" in machines["control-plane"].files].exists(found, found)
      - id: reload-needed
        when: >-
          machines["worker-2"].files["/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf"].contains("=/usr/bin/kubelet")
          && !("kubelet" in machines["worker-2"].daemons) && typed.exists(t, t.contains("restart kubelet"))
          && !typed.exists(t, t.contains("daemon-reload"))
    wait: 30s
solutions:
  edit-the-files:
    scale-up: ['kubectl scale deployment web --replicas=3']
    controller-manager:
      - 'kubectl logs -n kube-system kube-controller-manager-control-plane'
      - 'ssh control-plane sed -i s/admin.conf/controller-manager.conf/ /etc/kubernetes/manifests/kube-controller-manager.yaml'
    pending-pod:
      - 'ssh control-plane "sed -i ''s/- --leader-elect/ &/'' /etc/kubernetes/manifests/kube-scheduler.yaml"'
    node-not-ready:
      - 'ssh worker-1 "sed -i s/:6444/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet"'
    your-turn:
      - >-
        ssh control-plane sed -i s,/etc/kubernetes/ca.crt,/etc/kubernetes/pki/ca.crt, /etc/kubernetes/manifests/kube-apiserver.yaml &&
        ssh worker-2 "sed -i s,/usr/local/bin,/usr/bin, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl daemon-reload; systemctl restart kubelet"
  other-ways:
    scale-up: ['kubectl patch deployment web -p ''{"spec": {"replicas": 3}}''']
    controller-manager:
      - 'ssh control-plane kubeadm init phase control-plane controller-manager --pod-network-cidr=10.244.0.0/16'
    pending-pod: ['ssh control-plane kubeadm init phase control-plane scheduler']
    node-not-ready:
      - 'ssh worker-1 "sed -i s/6444/6443/ /etc/kubernetes/kubelet.conf; reboot"'
    your-turn:
      - 'ssh control-plane kubeadm init phase control-plane apiserver; ssh worker-2 "ln -s /usr/bin/kubelet /usr/local/bin/kubelet; systemctl restart kubelet"'
rejects:
  only-restarted-it:
    controller-manager:
      run:
        - 'kubectl delete pod -n kube-system kube-controller-manager-control-plane'
        - 'ssh control-plane systemctl restart kube-controller-manager'
      fails: [three-ready]
      hint: mirror-pod
  no-restart:
    node-not-ready:
      run: ['ssh worker-1 sed -i s/:6444/:6443/ /etc/kubernetes/kubelet.conf', 'kubectl get nodes']
      fails: [worker-1-ready]
      hint: restart-needed
  deleted-the-flag-and-no-reload:
    your-turn:
      run:
        - 'ssh control-plane "cd /etc/kubernetes/manifests; cp kube-apiserver.yaml kube-apiserver.yaml.bak; sed -i /--client-ca-file/d kube-apiserver.yaml"'
        - 'ssh worker-2 "sed -i s,/usr/local/bin,/usr/bin, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl restart kubelet"'
      fails: [api-server-runs, nodes-ready]
      hint: reload-needed
