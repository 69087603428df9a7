format: 1
id: operations-demo
kind: demo
minutes: 10
topic: cluster
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.36.6, random: by-purpose}
chart: folded
setup:
  files: [upgrade-node.sh, backup.sh, restore.sh]
  apply: [shop.yaml]
  run:
    - >-
      for node in control-plane worker-1; do
      ssh $node "sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update
      && apt-mark unhold kubeadm && apt-get install -y kubeadm=1.37.4-1.1 && apt-mark hold kubeadm"; done
    - 'ssh worker-2 "mkdir -p /data; echo 120 orders > /data/orders.txt"'
  until: 'isReady(deploy["web"], 2) && isReady(deploy["db"]) && "/data/orders.txt" in machines["worker-2"].files'
  visitors: {to: svc/web, rate: 1}
names:
  host: 'machines["control-plane"]'
steps:
  - id: upgrade-the-control-plane
    subject: {show: placement, of: [nodes, deploy/web], fields: [version], numbers: []}
    predict:
      id: what-visitors-see
      done: 'host.kubeadm.command == "upgrade" && host.kubeadm.outcome == "done"'
      options:
        nothing: 'visitors.failed == 0 && pods.all(p, p.metadata.name in start.po)'
        replaced: 'visitors.failed == 0 && !pods.all(p, p.metadata.name in start.po)'
        outage: 'visitors.failed > 0'
      answer: nothing
    goals:
      - {id: upgraded, cel: 'host.kubeadm.command == "upgrade" && host.kubeadm.outcome == "done"'}
    camera:
      - {cue: replaces-components, when: 'host.kubeadm.command == "upgrade"', speed: 10}
    wait: 5m
  - id: upgrade-a-worker
    subject: {show: placement, of: [nodes, deploy/web], fields: [version], numbers: []}
    goals:
      - {id: kubelet-is-new, cel: 'no["worker-1"].status.nodeInfo.kubeletVersion == "v1.37.4" && !no["worker-1"].spec.unschedulable && isReady(deploy["web"], 2)'}
    camera:
      - {cue: drained, when: 'no["worker-1"].spec.unschedulable', speed: 3}
  - id: a-typo
    subject: &manifest {show: files, files: ['control-plane:/etc/kubernetes/manifests/kube-apiserver.yaml#--etcd-server'], fields: [lines, static-pods, errors], numbers: []}
    predict:
      id: is-it-rolled-back
      done: 'machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"].contains("--etcd-server=")'
      after: 10s
      options:
        keeps-old: 'host.kubeApiserver.isReady'
        kubectl-fails: '!host.kubeApiserver.isReady && visitors.failed == 0'
        all-fails: '!host.kubeApiserver.isReady && visitors.failed > 0'
      answer: kubectl-fails
    goals:
      - {id: is-down, cel: '!host.kubeApiserver.isReady', holdFor: 10s}
    wait: 20s
  - id: fix-the-file
    subject: *manifest
    goals:
      - {id: is-up, cel: 'host.kubeApiserver.isReady'}
  - id: take-a-snapshot
    subject: &data
      show: files
      of: [deploy/db]
      files: ['control-plane:/backup/etcd.db', 'worker-2:/data']
      fields: [lines]
      numbers: []
    goals:
      - {id: saved, cel: '"/backup/etcd.db" in machines["control-plane"].files'}
    wait: 10s
  - id: an-accident
    subject: *data
    goals:
      - {id: both-gone, cel: '!("db" in deploy) && !("/data/orders.txt" in machines["worker-2"].files)'}
    wait: 10s
  - id: restore
    subject: *data
    predict:
      id: what-returns
      done: '"db" in deploy'
      options:
        both: '"db" in deploy && "/data/orders.txt" in machines["worker-2"].files'
        deployment: '"db" in deploy && !("/data/orders.txt" in machines["worker-2"].files)'
        file: '!("db" in deploy) && "/data/orders.txt" in machines["worker-2"].files'
      answer: deployment
    goals:
      - {id: restored, cel: '"db" in deploy && host.kubeApiserver.isReady'}
    camera:
      - {cue: switches-etcd, when: '!host.kubeApiserver.isReady', speed: 3}
solutions:
  shown:
    upgrade-the-control-plane: ['ssh control-plane kubeadm upgrade apply v1.37.4 -y']
    upgrade-a-worker: ['kubectl drain worker-1 --ignore-daemonsets', 'sh upgrade-node.sh worker-1', 'kubectl uncordon worker-1']
    a-typo:
      - 'ssh control-plane sed -i s/etcd-servers=/etcd-server=/ /etc/kubernetes/manifests/kube-apiserver.yaml'
      - {wait: 5s}
      - 'kubectl get pods'
    fix-the-file: ['ssh control-plane sed -i s/etcd-server=/etcd-servers=/ /etc/kubernetes/manifests/kube-apiserver.yaml']
    take-a-snapshot: ['sh backup.sh']
    an-accident: ['kubectl delete deployment db', 'ssh worker-2 rm /data/orders.txt']
    restore: ['sh restore.sh']
