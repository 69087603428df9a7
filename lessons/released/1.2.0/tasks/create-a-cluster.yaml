# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  pods: ['10.32.0.0/16', '10.48.0.0/16', '172.20.0.0/16']
  services: ['10.112.0.0/16', '10.128.0.0/20', '172.24.0.0/16']
  site: [lab, staging, training]
  node: [worker-1, worker-2]
editions:
  task/2:
  - {id: api-server, points: 0, run: 'ssh control-plane curl -ksS -m 5 ''$(yq .clusters[0].cluster.server /etc/kubernetes/admin.conf)/readyz''', prints: '^ok$', en: 'An API server is ready on `control-plane`', zh: '`control-plane` 上的 API 服务器已就绪'}
  - {id: networks, points: 2, needs: [api-server], run: "admin() { ssh control-plane kubectl --kubeconfig /etc/kubernetes/admin.conf \"$@\"; }\necho podSubnet: $(admin -n kube-system get pods -l component=kube-controller-manager -o yaml | grep -o 'cluster-cidr=.*' | cut -d= -f2)\necho serviceSubnet: $(admin get servicecidr kubernetes -o json | jq -r '.spec.cidrs[]')\n", values: {podSubnet: '__pods__', serviceSubnet: '__services__'}, en: 'The Pod network is `__pods__`, and the Service network is `__services__`', zh: 'Pod 网段是 `__pods__`，Service 网段是 `__services__`'}
  - {id: certificate, points: 1, lesson: certificates-and-users, run: 'ssh control-plane kubectl --kubeconfig /etc/kubernetes/admin.conf --tls-server-name api.__site__.example.com get --raw /readyz', en: 'The API server presents a certificate that is valid for `api.__site__.example.com`', zh: 'API 服务器出示的证书对 `api.__site__.example.com` 有效'}
  - {id: kubeconfig, points: 1, run: 'ssh control-plane ''su - $(id -un candidate 2> /dev/null || echo root) -c "kubectl --kubeconfig .kube/config auth can-i \* \* -A"''', en: 'Your user can administer the cluster with `~/.kube/config`', zh: '你的用户可以通过 `~/.kube/config` 管理集群'}
  - {id: joined, points: 2, lesson: the-second-machine, needs: [api-server], cel: '"control-plane" in no && "__node__" in no && machines["__node__"].units["kubelet"] == "active"', en: '`control-plane` and `__node__` are nodes of the cluster', zh: '`control-plane` 和 `__node__` 都是集群的节点'}
  - {id: ready, points: 1, lesson: not-ready, needs: [joined], cel: 'isReady(allDaemonsets.byName("kube-flannel", "kube-flannel-ds")) && isReady(no["control-plane"]) && isReady(no["__node__"]) && isReady(allDeployments.byName("kube-system", "coredns"))', en: 'flannel, both nodes and CoreDNS are ready', zh: 'flannel、两个节点和 CoreDNS 均已就绪'}
