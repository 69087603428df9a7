# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'ha@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [{name: control-plane-2, ip: '192.168.56.20'}, {name: control-plane-3, ip: '192.168.56.30'}]
  zone: [hall-b, hall-c, annex]
wait: '40s'
editions:
  task/1:
  - {id: joined, points: 3, cel: 'isReady(no["__node.name__"]) && "node-role.kubernetes.io/control-plane" in no["__node.name__"].metadata.labels && isReady(allPods.byName("kube-system", "kube-apiserver-__node.name__")) && isReady(allPods.byName("kube-system", "kube-controller-manager-__node.name__")) && isReady(allPods.byName("kube-system", "kube-scheduler-__node.name__")) && isReady(allPods.byName("kube-system", "etcd-__node.name__"))', en: '`__node.name__` is a ready control plane node, and its four static Pods are ready', zh: '`__node.name__` 是就绪的控制平面节点，它的四个静态 Pod 均已就绪'}
  - {id: etcd, points: 1, run: 'ssh control-plane-1 "cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list" | grep ''false$'' | cut -d, -f3 | sort | xargs', prints: '^control-plane-1 control-plane-2 control-plane-3$', en: 'All three control plane nodes are voting members of etcd', zh: '三个控制平面节点都是 etcd 中有投票权的成员'}
  - {id: label, points: 1, assert: {kind: Node, metadata: {name: __node.name__, labels: {topology.kubernetes.io/zone: __zone__}}}, en: 'The node has the label `topology.kubernetes.io/zone=__zone__`', zh: '节点带有标签 `topology.kubernetes.io/zone=__zone__`'}
  - {id: balanced, points: 2, run: 'for node in control-plane-{1,2,3}; do for try in $(seq 9); do kubectl --tls-server-name $node get --raw /readyz &> /dev/null && echo $node && break; done; done | xargs', prints: '^control-plane-1 control-plane-2 control-plane-3$', en: 'Connections to the load balancer reach all three API servers', zh: '发往负载均衡器的连接能到达全部三个 API 服务器'}
