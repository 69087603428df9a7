# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'bare-ha@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  first: 'machines["control-plane-1"]'
  second: 'machines["control-plane-2"]'
  balancing: 'machines["load-balancer"].units["haproxy"] == "active"'
  third: 'machines["control-plane-3"]'
  ready: '{"nodes": nodes.filter(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True")).map(n, n.metadata.name)}'
editions:
  first-node/1:
  - {id: has-endpoint, cel: 'first.kubeadm.outcome == "done" && allConfigmaps.exists(c, c.metadata.name == "kubeadm-config" && c.data["ClusterConfiguration"].matches("controlPlaneEndpoint: 192.168.56.5") && c.data["ClusterConfiguration"].contains("podSubnet: 10.244.0.0/16"))', en: 'The cluster uses the load balancer as its endpoint', zh: '集群以负载均衡器作为端点', enFail: '`kubeadm init` must finish with the endpoint and the Pod network from the task.', zhFail: '`kubeadm init` 必须使用任务里的端点和 Pod 网段，并且执行完毕。'}
  second-node/1:
  - {id: second-joined, cel: 'second.kubeadm.outcome == "done" && second.raft.role in ["leader", "follower"] && "control-plane-2" in no', en: '`control-plane-2` is a control plane node with an etcd member', zh: '`control-plane-2` 成为控制平面节点，并运行 etcd 成员', enFail: 'It has not joined as a control plane node yet.', zhFail: '它还没有作为控制平面节点加入。'}
  stop-the-load-balancer/1:
  - {id: a-minute-without, cel: '!balancing', holdFor: '60s', en: 'HAProxy is stopped for a minute', zh: 'HAProxy 停止了一分钟', enFail: 'Stop it, and wait.', zhFail: '停止它，然后等待。'}
  your-turn/1:
  - {id: three-members, cel: '[first, second, third].all(m, m.raft.role in ["leader", "follower"])', en: 'All three machines run an etcd member', zh: '三台机器都运行着 etcd 成员', enFail: '`crictl ps` on each machine shows whether etcd runs there. If you removed a healthy member, press *Restart this step*.', zhFail: '在每台机器上用 `crictl ps` 可以查看 etcd 是否在运行。如果移除了健康的成员，请点“重做这一步”。'}
  - {id: third-is-ready, cel: '"control-plane-3" in ready.nodes && "kube-apiserver" in third.daemons', en: '`control-plane-3` is `Ready`, and runs an API server', zh: '`control-plane-3` 是 `Ready`，并运行着 API 服务器', enFail: 'It has not joined as a control plane node, or is still starting.', zhFail: '它还没有作为控制平面节点加入，或者仍在启动。'}
