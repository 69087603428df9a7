minutes: 9
lesson: ha-control-plane
bullets: [A4.5, A4.3]
world: ha
host: control-plane-1
docs:
  - url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/
    en: Creating Highly Available Clusters with kubeadm
    zh: 利用 kubeadm 创建高可用集群
  - { url: 'https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-token/', en: kubeadm token, zh: kubeadm token }
version: 1.37
random: by-purpose
vary:
  node: [{ name: control-plane-2, ip: 192.168.56.20 }, { name: control-plane-3, ip: 192.168.56.30 }]
  zone: [hall-b, hall-c, annex]
run:
  - ssh load-balancer "sed -i /__node.name__/d /etc/haproxy/haproxy.cfg; systemctl restart haproxy"
  - ssh __node.name__ "kubeadm reset -f; rm -rf .kube /etc/cni/net.d/*"
  - kubectl delete node __node.name__
  - kubectl delete pods -A --field-selector spec.nodeName=__node.name__ --force
  - kubectl -n kube-system delete secrets --field-selector type=bootstrap.kubernetes.io/token
  - ssh __node.name__ reboot || true
  - sleep 20
until: 'machines["__node.name__"].units["containerd"] == "active"'
title: { en: Add a control plane node, zh: 添加控制平面节点 }
text:
  en: |
    The cluster has two control plane nodes, and needs a third. The machine `__node.name__` (`__node.ip__`) is prepared for kubeadm. To log in to another machine, return to the laptop first.

    - Join `__node.name__` as a control plane node with its own etcd member. The node and its control plane Pods must be ready.
    - Give the node the label `topology.kubernetes.io/zone=__zone__`.
    - The service `haproxy` on the machine `load-balancer` must forward to all three API servers. Its configuration is `/etc/haproxy/haproxy.cfg`.
  zh: |
    集群现有两个控制平面节点，还需要第三个。机器 `__node.name__`（`__node.ip__`）已经具备运行 kubeadm 的条件。要登录其他机器，请先退回笔记本电脑。

    - 把 `__node.name__` 作为控制平面节点加入集群，并让它运行自己的 etcd 成员。该节点及其控制平面 Pod 都必须就绪。
    - 给该节点加上标签 `topology.kubernetes.io/zone=__zone__`。
    - 机器 `load-balancer` 上的 `haproxy` 服务必须向全部三个 API 服务器转发请求。它的配置文件是 `/etc/haproxy/haproxy.cfg`。
goals:
  - id: joined
    points: 3
    cel: >-
      isReady(no["__node.name__"]) && "node-role.kubernetes.io/control-plane" in no["__node.name__"].metadata.labels
      && isReady(allPods.byName("kube-system", "kube-apiserver-__node.name__"))
      && isReady(allPods.byName("kube-system", "kube-controller-manager-__node.name__"))
      && isReady(allPods.byName("kube-system", "kube-scheduler-__node.name__"))
      && isReady(allPods.byName("kube-system", "etcd-__node.name__"))
    en: '`__node.name__` is a ready control plane node, and its four static Pods are ready'
    zh: '`__node.name__` 是就绪的控制平面节点，它的四个静态 Pod 均已就绪'
  - id: etcd
    points: 1
    run: >-
      ssh control-plane-1 "cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list"
      | grep 'false$' | cut -d, -f3 | sort | xargs
    prints: ^control-plane-1 control-plane-2 control-plane-3$
    en: All three control plane nodes are voting members of etcd
    zh: 三个控制平面节点都是 etcd 中有投票权的成员
  - id: label
    points: 1
    assert: { kind: Node, metadata: { name: __node.name__, labels: { topology.kubernetes.io/zone: __zone__ } } }
    en: The node has the label `topology.kubernetes.io/zone=__zone__`
    zh: 节点带有标签 `topology.kubernetes.io/zone=__zone__`
  - id: balanced
    points: 2
    # Each API server's certificate names its node.
    run: >-
      for node in control-plane-{1,2,3}; do for try in $(seq 9); do
      kubectl --tls-server-name $node get --raw /readyz &> /dev/null && echo $node && break; done; done | xargs
    prints: ^control-plane-1 control-plane-2 control-plane-3$
    en: Connections to the load balancer reach all three API servers
    zh: 发往负载均衡器的连接能到达全部三个 API 服务器
explanation:
  en: |
    A new control plane node needs a bootstrap token, as a worker does, and also the cluster's CA keys and ServiceAccount key. `kubeadm init phase upload-certs --upload-certs` stores them in an encrypted Secret for two hours, and prints the key for `--certificate-key`. You can also copy the files yourself. Without `--control-plane`, the machine joins as a worker. kubeadm adds the etcd member, but does not configure the load balancer, and HAProxy reads its file only when it starts or reloads. See [Creating Highly Available Clusters with kubeadm](https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/).
  zh: |
    新的控制平面节点和工作节点一样需要引导令牌，此外还需要集群的 CA 私钥和 ServiceAccount 密钥。`kubeadm init phase upload-certs --upload-certs` 把它们加密后存入 Secret，保留两小时，并输出 `--certificate-key` 所需的密钥。也可以自己复制这些文件。不加 `--control-plane`，机器会成为工作节点。kubeadm 会添加 etcd 成员，但不会配置负载均衡器；HAProxy 只在启动或重新加载时读取配置文件。参见[利用 kubeadm 创建高可用集群](https://kubernetes.io/zh-cn/docs/setup/production-environment/tools/kubeadm/high-availability/)。
wait: 40s
solutions:
  upload-certificates:
    - &upload KEY=$(sudo kubeadm init phase upload-certs --upload-certs | tail -n 1)
    - &token sudo kubeadm token create --print-join-command --certificate-key $KEY | tee join.txt
    - exit
    - &join ssh __node.name__ sudo $(ssh control-plane-1 cat join.txt)
    - &label ssh control-plane-1 kubectl label node __node.name__ topology.kubernetes.io/zone=__zone__
    - ssh load-balancer
    - &server echo '    server __node.name__ __node.ip__:6443' | sudo tee -a /etc/haproxy/haproxy.cfg
    - sudo systemctl reload haproxy
  copy-certificates:
    - exit
    - >-
      ssh control-plane-1 'sudo tar -C /etc/kubernetes -cf - pki/{ca,front-proxy-ca,etcd/ca}.{crt,key} pki/sa.{key,pub}'
      | ssh __node.name__ sudo tar -C /etc/kubernetes -xf -
    - ssh __node.name__ sudo $(ssh control-plane-1 sudo kubeadm token create --print-join-command) --control-plane
    - *label
    - ssh load-balancer
    - sudo sed -i '/server control-plane-1/a server third __node.ip__:6443 check' /etc/haproxy/haproxy.cfg
    - sudo systemctl restart haproxy
wrong:
  joined-as-a-worker:
    points: 1
    run:
      - exit
      - ssh __node.name__ sudo $(ssh control-plane-1 sudo kubeadm token create --print-join-command)
      - ssh control-plane-1 kubectl label node __node.name__ node-role.kubernetes.io/control-plane=
      - *label
  not-reloaded:
    points: 5
    run: [*upload, *token, exit, *join, *label, ssh load-balancer, *server]
undo:
  - exit
  - ssh __node.name__ sudo kubeadm reset -f
  - ssh control-plane-1 kubectl delete node __node.name__
