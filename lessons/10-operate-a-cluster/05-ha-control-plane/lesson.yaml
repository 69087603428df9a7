format: 1
id: ha-control-plane
minutes: 15
topic: cluster
difficulty: advanced
bullets: [A4.5]
requires: [two-out-of-three, the-second-machine]
teaches: [kubeadm.high-availability, etcd.replace-member]
curriculum: {CKA: [cluster-architecture-installation-and-configuration]}
world: {name: bare-ha, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [prepare.sh]
  run:
    - 'for m in control-plane-1 control-plane-2 control-plane-3 worker-1; do ssh $m bash < prepare.sh > /dev/null & done; wait'
  until: '["control-plane-1", "control-plane-2", "control-plane-3", "worker-1"].all(m, "kubectl" in machines[m].held)'
names:
  first: 'machines["control-plane-1"]'
  second: 'machines["control-plane-2"]'
  third: 'machines["control-plane-3"]'
  ready: '{"nodes": nodes.filter(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True")).map(n, n.metadata.name)}'
  balancing: 'machines["load-balancer"].units["haproxy"] == "active"'
steps:
  - id: first-node
    subject:
      show: files
      files: ['control-plane-1:/etc/kubernetes/admin.conf#server', 'load-balancer:/etc/haproxy/haproxy.cfg#bind#^server']
      fields: [lines, haproxy]
      numbers: []
    goals:
      - id: has-endpoint
        cel: >-
          first.kubeadm.outcome == "done" && allConfigmaps.exists(c, c.metadata.name == "kubeadm-config"
          && c.data["ClusterConfiguration"].matches("controlPlaneEndpoint: 192.168.56.5")
          && c.data["ClusterConfiguration"].contains("podSubnet: 10.244.0.0/16"))
    hints:
      - {id: use-the-button}
      - {id: no-endpoint, when: 'allConfigmaps.exists(c, c.metadata.name == "kubeadm-config" && !c.data["ClusterConfiguration"].contains("controlPlaneEndpoint")) && "kube-apiserver" in first.daemons'}
    wait: 5s
  - id: second-node
    subject:
      show: files
      files: ['control-plane-1:/etc/kubernetes/pki/etcd/ca.key', 'control-plane-1:/etc/kubernetes/manifests/etcd.yaml', 'control-plane-2:/etc/kubernetes/pki/etcd/ca.key', 'control-plane-2:/etc/kubernetes/manifests/etcd.yaml']
      fields: [static-pods]
      numbers: []
    setup:
      run:
        - 'mkdir -p ~/.kube && scp control-plane-1:/etc/kubernetes/admin.conf ~/.kube/config'
        - 'kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml'
        - 'ssh worker-1 $(ssh control-plane-1 kubeadm token create --print-join-command)'
    goals:
      - {id: second-joined, cel: 'second.kubeadm.outcome == "done" && second.raft.role in ["leader", "follower"] && "control-plane-2" in no'}
    hints:
      - {id: three-parts}
      - {id: joined-as-worker, when: '"control-plane-2" in no && "kubelet" in second.daemons && !("/etc/kubernetes/manifests/kube-apiserver.yaml" in machines["control-plane-2"].files)'}
    quiz:
      id: two-nodes
      options: [one-may-fail, none-may-fail]
      answer: none-may-fail
    wait: 5s
  - id: stop-the-load-balancer
    subject:
      show: files
      of: [machine/worker-1, machine/load-balancer, machine/control-plane-1]
      files: ['worker-1:/etc/kubernetes/kubelet.conf#server', 'control-plane-1:/etc/kubernetes/kubelet.conf#server']
      fields: [haproxy, node]
      laterFields: [files, lines]
      numbers: []
    diagnosis: on-request
    setup:
      run:
        - >-
          ssh control-plane-3 $(ssh control-plane-1 'kubeadm token create --print-join-command
          --certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -1)')
      until: 'size(ready.nodes) == 4'
    predict:
      id: who-is-not-ready
      done: '!balancing'
      after: 60s
      options:
        nobody: 'size(ready.nodes) == size(nodes)'
        worker: '!("worker-1" in ready.nodes) && "control-plane-1" in ready.nodes'
        all: 'size(ready.nodes) == 0'
      ordered: true
      answer: worker
    goals:
      - {id: a-minute-without, cel: '!balancing', holdFor: 60s}
    hints:
      - {id: wait-a-minute}
    camera:
      - {cue: waiting, when: '!balancing', speed: 5}
    wait: 10s
  - id: your-turn
    subject:
      show: files
      files: ['control-plane-1:/etc/kubernetes/manifests/etcd.yaml', 'control-plane-2:/etc/kubernetes/manifests/etcd.yaml', 'control-plane-3:/etc/kubernetes/manifests/etcd.yaml']
      fields: [static-pods]
      numbers: []
    setup:
      run:
        - 'ssh load-balancer systemctl start haproxy; sleep 10'
        - 'ssh control-plane-3 "kubeadm reset -f --skip-phases=remove-etcd-member; rm -rf /var/lib/etcd/*"; sleep 10'
        - 'kubectl delete node control-plane-3; kubectl delete secret -n kube-system kubeadm-certs'
    goals:
      - {id: three-members, cel: '[first, second, third].all(m, m.raft.role in ["leader", "follower"])'}
      - {id: third-is-ready, cel: '"control-plane-3" in ready.nodes && "kube-apiserver" in third.daemons'}
    hints:
      - {id: remove-then-join}
      - {id: new-key}
      - {id: old-member, when: 'third.kubeadm.outcome == "failed" && (third.kubeadm.problem.contains("etcd cluster is not healthy") || third.kubeadm.problem.contains("already exists"))'}
      - {id: key-expired, when: 'third.kubeadm.problem.matches("kubeadm-certs|decod|decrypt")'}
    wait: 20s
solutions:
  as-taught:
    first-node:
      - 'ssh control-plane-1 kubeadm init --control-plane-endpoint=192.168.56.5:6443 --upload-certs --pod-network-cidr=10.244.0.0/16'
    second-node:
      - >-
        ssh control-plane-2 $(ssh control-plane-1 kubeadm token create --print-join-command) --control-plane
        --certificate-key $(ssh control-plane-1 kubeadm init phase upload-certs --upload-certs | tail -1)
    stop-the-load-balancer: ['ssh load-balancer systemctl stop haproxy', {wait: 55s}]
    your-turn:
      - >-
        ssh control-plane-1 'cd /etc/kubernetes/pki/etcd; e="etcdctl --cacert=ca.crt --cert=server.crt --key=server.key";
        $e member remove $($e member list | grep control-plane-3 | cut -d, -f1)'
        && ssh control-plane-3 $(ssh control-plane-1 kubeadm token create --print-join-command) --control-plane
        --certificate-key $(ssh control-plane-1 kubeadm init phase upload-certs --upload-certs | tail -1)
  printed-command:
    first-node:
      - 'ssh control-plane-1 kubeadm init --control-plane-endpoint 192.168.56.5 --pod-network-cidr 10.244.0.0/16'
    second-node:
      - >-
        ssh control-plane-2 $(ssh control-plane-1 'kubeadm token create --print-join-command
        --certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -1)')
    stop-the-load-balancer: [{do: stop-unit, machine: load-balancer, unit: haproxy}, {wait: 55s}]
    your-turn:
      - >-
        ssh control-plane-2 'cd /etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key;
        etcdctl member remove $(etcdctl member list | grep 192.168.56.30 | cut -d, -f1)';
        ssh control-plane-3 $(ssh control-plane-2 'kubeadm token create --print-join-command
        --certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -1)')
rejects:
  without-endpoint:
    first-node:
      run: ['ssh control-plane-1 kubeadm init --pod-network-cidr=10.244.0.0/16']
      fails: [has-endpoint]
      hint: no-endpoint
  as-a-worker:
    second-node:
      run: ['ssh control-plane-2 $(ssh control-plane-1 kubeadm token create --print-join-command)']
      fails: [second-joined]
      hint: joined-as-worker
  only-joined:
    your-turn:
      run:
        - 'join=$(ssh control-plane-1 kubeadm token create --print-join-command)'
        - 'ssh control-plane-3 $join --control-plane --certificate-key $(ssh control-plane-1 kubeadm certs certificate-key)'
        - {wait: 3s}
        - 'ssh control-plane-3 $join --control-plane --certificate-key $(ssh control-plane-1 kubeadm init phase upload-certs --upload-certs | tail -1)'
      fails: [three-members, third-is-ready]
      hint: old-member
