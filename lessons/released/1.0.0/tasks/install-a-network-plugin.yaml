# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  pods: ['10.40.0.0/16', '10.200.0.0/18', '172.22.0.0/16', '172.28.0.0/20']
  ns: [checks, smoke-test, acceptance]
editions:
  task/1:
  - {id: ranges-kept, points: 0, cel: 'start.nodes.all(n, no[n.metadata.name].spec.podCIDR == n.spec.podCIDR)', en: 'Each node still has its Pod CIDR', zh: '每个节点的 Pod CIDR 都没有改变'}
  - {id: ready, points: 3, needs: [ranges-kept], cel: 'allDaemonsets.exists(d, d.metadata.name == "kube-flannel-ds" && isReady(d, 3)) && nodes.all(n, isReady(n))', en: 'All three nodes, and flannel''s Pod on each, are ready', zh: '三个节点以及每个节点上的 flannel Pod 均已就绪'}
  - {id: network, points: 2, needs: [ready], cel: 'allConfigmaps.exists(c, c.metadata.name == "kube-flannel-cfg" && fromYaml(c.data["net-conf.json"])[0].Network == "__pods__") && "FLANNEL_NETWORK=__pods__" in lines(machines["control-plane"].files["/run/flannel/subnet.env"]) && "FLANNEL_NETWORK=__pods__" in lines(machines["worker-1"].files["/run/flannel/subnet.env"]) && "FLANNEL_NETWORK=__pods__" in lines(machines["worker-2"].files["/run/flannel/subnet.env"])', en: 'flannel is configured with the network `__pods__`, and uses it on every node', zh: 'flannel 配置的网段是 `__pods__`，且已在每个节点上生效'}
  - {id: workloads-kept, points: 0, cel: 'changes(start.allDeployments.filter(d, d.metadata.namespace == "__ns__")) == [] && changes(start.allServices.byName("__ns__", "web")) == []', en: 'The Deployments and the Service in `__ns__` are unchanged', zh: '`__ns__` 中的 Deployment 和 Service 未被修改'}
  - {id: connected, points: 2, needs: [ready, workloads-kept], request: {to: 'http://web', from: deploy/client, namespace: __ns__, body: nginx}, en: '`client` reaches `http://web`, whose Pod is on another node', zh: '`client` 能访问 `http://web`，后者的 Pod 位于另一个节点'}
