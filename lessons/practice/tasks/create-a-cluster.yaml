minutes: 10
lesson: eleven-steps
bullets: [A4.3]
world: prepared
docs:
  - url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
    en: Creating a cluster with kubeadm
    zh: 使用 kubeadm 创建集群
  - { url: 'https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init/', en: kubeadm init, zh: kubeadm init }
version: 1.37
random: by-purpose
vary:
  pods: [10.32.0.0/16, 10.48.0.0/16, 172.20.0.0/16]
  services: [10.112.0.0/16, 10.128.0.0/20, 172.24.0.0/16]
  site: [lab, staging, training]
  node: [worker-1, worker-2]
run:
  - >-
    curl -fsSL https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml | sed s,10.244.0.0/16,__pods__,
    | ssh control-plane "mkdir -p /opt/network; cat > /opt/network/flannel.yaml"
title: { en: Create a cluster with kubeadm, zh: 用 kubeadm 创建集群 }
text:
  en: |
    The machines `control-plane` and `__node__` are prepared for kubeadm. Make them a cluster, with their host names as node names. To log in to the worker, return to the laptop first.

    - The Pod network must be `__pods__`, and the Service network `__services__`.
    - The API server's certificate must also be valid for `api.__site__.example.com`. That name is not in DNS yet.
    - On `control-plane`, the user that you log in as must have an administrator's kubeconfig in `~/.kube/config`.
    - Apply the network plugin's manifest, `/opt/network/flannel.yaml`. Both nodes and CoreDNS must be ready.
  zh: |
    机器 `control-plane` 和 `__node__` 已经具备运行 kubeadm 的条件。请用它们组建集群，节点名使用各自的主机名。要登录工作节点，请先退回笔记本电脑。

    - Pod 网段必须是 `__pods__`，Service 网段必须是 `__services__`。
    - API 服务器的证书还必须对 `api.__site__.example.com` 有效。DNS 中目前还没有这个域名。
    - 在 `control-plane` 上，你登录所用的用户必须在 `~/.kube/config` 中有管理员的 kubeconfig。
    - 应用网络插件的清单 `/opt/network/flannel.yaml`。两个节点和 CoreDNS 都必须就绪。
goals:
  - id: api-server
    points: 0
    run: ssh control-plane curl -ksS -m 5 '$(yq .clusters[0].cluster.server /etc/kubernetes/admin.conf)/readyz'
    prints: ^ok$
    en: An API server is ready on `control-plane`
    zh: '`control-plane` 上的 API 服务器已就绪'
  - id: networks
    points: 2
    needs: [api-server]
    run: |
      admin() { ssh control-plane kubectl --kubeconfig /etc/kubernetes/admin.conf "$@"; }
      echo podSubnet: $(admin -n kube-system get pods -l component=kube-controller-manager -o yaml | grep -o 'cluster-cidr=.*' | cut -d= -f2)
      echo serviceSubnet: $(admin get servicecidr kubernetes -o json | jq -r '.spec.cidrs[]')
    values:
      podSubnet: '__pods__'
      serviceSubnet: '__services__'
    en: The Pod network is `__pods__`, and the Service network is `__services__`
    zh: Pod 网段是 `__pods__`，Service 网段是 `__services__`
  - id: certificate
    points: 1
    lesson: certificates-and-users
    run: ssh control-plane kubectl --kubeconfig /etc/kubernetes/admin.conf --tls-server-name api.__site__.example.com get --raw /readyz
    en: The API server presents a certificate that is valid for `api.__site__.example.com`
    zh: API 服务器出示的证书对 `api.__site__.example.com` 有效
  - id: kubeconfig
    points: 1
    # Without exam conditions, there is no user `candidate`.
    run: >-
      ssh control-plane 'su - $(id -un candidate 2> /dev/null || echo root) -c "kubectl --kubeconfig .kube/config auth can-i \* \* -A"'
    en: Your user can administer the cluster with `~/.kube/config`
    zh: 你的用户可以通过 `~/.kube/config` 管理集群
  - id: joined
    points: 2
    lesson: the-second-machine
    needs: [api-server]
    cel: '"control-plane" in no && "__node__" in no && machines["__node__"].units["kubelet"] == "active"'
    en: '`control-plane` and `__node__` are nodes of the cluster'
    zh: '`control-plane` 和 `__node__` 都是集群的节点'
  - id: ready
    points: 1
    lesson: not-ready
    needs: [joined]
    cel: >-
      isReady(allDaemonsets.byName("kube-flannel", "kube-flannel-ds")) && isReady(no["control-plane"]) && isReady(no["__node__"])
      && isReady(allDeployments.byName("kube-system", "coredns"))
    en: flannel, both nodes and CoreDNS are ready
    zh: flannel、两个节点和 CoreDNS 均已就绪
explanation:
  en: |
    `kubeadm init` takes the two networks and the extra name as flags, or in a ClusterConfiguration. The networks are hard to change later: after a wrong value, run `kubeadm reset` on each node and start again. `--control-plane-endpoint` also adds a name to the certificate, but the nodes then connect to that name, so it must resolve. Only root can read `admin.conf`, so copy it and change the copy's owner. The nodes stay `NotReady`, and CoreDNS `Pending`, until a network plugin is installed. See [Creating a cluster with kubeadm](https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/).
  zh: |
    两个网段和额外的域名既可以作为 `kubeadm init` 的参数，也可以写在 ClusterConfiguration 中。网段事后很难修改，写错了就在每个节点上执行 `kubeadm reset`，然后重来。`--control-plane-endpoint` 也会把域名加入证书，但节点随后会连接这个域名，所以它必须能够解析。`admin.conf` 只有 root 能读，因此复制之后还要修改副本的属主。安装网络插件之前，节点一直是 `NotReady`，CoreDNS 一直是 `Pending`。参见[使用 kubeadm 创建集群](https://kubernetes.io/zh-cn/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/)。
solutions:
  flags:
    - &init sudo kubeadm init --pod-network-cidr=__pods__ --service-cidr=__services__ --apiserver-cert-extra-sans=api.__site__.example.com
    - mkdir -p $HOME/.kube
    - sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
    - sudo chown $(id -u):$(id -g) $HOME/.kube/config
    - k apply -f /opt/network/flannel.yaml
    - exit
    - &join ssh __node__ sudo $(ssh control-plane sudo kubeadm token create --print-join-command)
  configuration-file:
    - kubeadm config print init-defaults | yq 'select(.kind == "ClusterConfiguration") | del(.kubernetesVersion)' > cluster.yaml
    - yq -i '.networking.podSubnet = "__pods__" | .networking.serviceSubnet = "__services__"' cluster.yaml
    - yq -i '.apiServer.certSANs = ["api.__site__.example.com"]' cluster.yaml
    - sudo kubeadm init --config cluster.yaml | tee init.log
    - &kubeconfig mkdir -p ~/.kube; sudo cat /etc/kubernetes/admin.conf > ~/.kube/config; chmod 600 ~/.kube/config
    - k create -f /opt/network/flannel.yaml
    - exit
    - ssh control-plane tail -n 2 init.log | ssh __node__ sudo sh
wrong:
  default-settings:
    points: 3
    run:
      - sudo kubeadm init
      - *kubeconfig
      - k apply -f /opt/network/flannel.yaml
      - exit
      - *join
  only-init:
    points: 3
    run:
      - *init
      - export KUBECONFIG=/etc/kubernetes/admin.conf
undo:
  - ssh control-plane sudo kubeadm reset -f
