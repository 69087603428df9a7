minutes: 7
lesson: not-ready
bullets: [A5.1, A4.7]
world: prepared
docs:
  - url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#pod-network
    en: Installing a Pod network add-on
    zh: 安装 Pod 网络附加组件
version: 1.37
random: by-purpose
vary:
  pods: [10.40.0.0/16, 10.200.0.0/18, 172.22.0.0/16, 172.28.0.0/20]
  ns: [checks, smoke-test, acceptance]
run:
  - ssh control-plane "kubeadm init --pod-network-cidr=__pods__ && mkdir -p .kube && cp /etc/kubernetes/admin.conf .kube/config"
  - mkdir -p .kube; scp control-plane:.kube/config .kube/config
  - for node in worker-1 worker-2; do ssh $node $(ssh control-plane kubeadm token create --print-join-command); done
  - kubectl create namespace __ns__
  - >-
    kubectl create deployment web --image=nginx:1.30 --dry-run=client -o yaml
    | yq '.spec.template.spec.nodeSelector["kubernetes.io/hostname"] = "worker-1"' | kubectl -n __ns__ create -f -
  - >-
    kubectl create deployment client --image=busybox:1.36 --dry-run=client -o yaml -- sleep infinity
    | yq '.spec.template.spec.nodeSelector["kubernetes.io/hostname"] = "worker-2"' | kubectl -n __ns__ create -f -
  - kubectl -n __ns__ expose deployment web --port=80
until: 'isReady(allDaemonsets.byName("kube-system", "kube-proxy"), 3) && nodes.all(n, n.spec.podCIDR != "")'
title: { en: Install a network plugin, zh: 安装网络插件 }
text:
  en: |
    This new cluster has no network plugin. Install flannel from `https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml`.

    - flannel must use exactly the Pod network with which the cluster was created. Do not change the nodes' Pod CIDRs.
    - All three nodes, and flannel's Pod on each, must be ready.
    - In the namespace `__ns__`, the Pod of the Deployment `client` must reach `http://web`. Do not change the Deployments or the Service there.
  zh: |
    这个新集群还没有网络插件。请用 `https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml` 安装 flannel。

    - flannel 使用的网段必须与创建集群时指定的 Pod 网段完全一致。不要修改节点的 Pod CIDR。
    - 三个节点以及每个节点上的 flannel Pod 都必须就绪。
    - 在命名空间 `__ns__` 中，Deployment `client` 的 Pod 必须能访问 `http://web`。不要修改其中的 Deployment 和 Service。
goals:
  - id: ranges-kept
    points: 0
    cel: 'start.nodes.all(n, no[n.metadata.name].spec.podCIDR == n.spec.podCIDR)'
    en: Each node still has its Pod CIDR
    zh: 每个节点的 Pod CIDR 都没有改变
  - id: ready
    points: 3
    needs: [ranges-kept]
    cel: >-
      allDaemonsets.exists(d, d.metadata.name == "kube-flannel-ds" && isReady(d, 3)) && nodes.all(n, isReady(n))
    en: All three nodes, and flannel's Pod on each, are ready
    zh: 三个节点以及每个节点上的 flannel Pod 均已就绪
  - id: network
    points: 2
    needs: [ready]
    cel: >-
      allConfigmaps.exists(c, c.metadata.name == "kube-flannel-cfg" && fromYaml(c.data["net-conf.json"])[0].Network == "__pods__")
      && "FLANNEL_NETWORK=__pods__" in lines(machines["control-plane"].files["/run/flannel/subnet.env"])
      && "FLANNEL_NETWORK=__pods__" in lines(machines["worker-1"].files["/run/flannel/subnet.env"])
      && "FLANNEL_NETWORK=__pods__" in lines(machines["worker-2"].files["/run/flannel/subnet.env"])
    en: flannel is configured with the network `__pods__`, and uses it on every node
    zh: flannel 配置的网段是 `__pods__`，且已在每个节点上生效
  - id: workloads-kept
    points: 0
    cel: >-
      changes(start.allDeployments.filter(d, d.metadata.namespace == "__ns__")) == []
      && changes(start.allServices.byName("__ns__", "web")) == []
    en: The Deployments and the Service in `__ns__` are unchanged
    zh: '`__ns__` 中的 Deployment 和 Service 未被修改'
  - id: connected
    points: 2
    needs: [ready, workloads-kept]
    request: { to: 'http://web', from: deploy/client, namespace: __ns__, body: nginx }
    en: '`client` reaches `http://web`, whose Pod is on another node'
    zh: '`client` 能访问 `http://web`，后者的 Pod 位于另一个节点'
explanation:
  en: |
    flannel's manifest assumes the Pod network `10.244.0.0/16`. This cluster's is `podSubnet` in the ConfigMap `kubeadm-config`, and `--cluster-cidr` of the controller manager. A node's `podCIDR` is only a part of it. With the unchanged manifest the nodes become `Ready`, because the CNI configuration file exists, but flannel crashes and Pods get no address. Set `Network` in `net-conf.json`. flannel reads it only when it starts, so restart its Pods after a later change. See [Installing a Pod network add-on](https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#pod-network).
  zh: |
    flannel 的清单假定 Pod 网段是 `10.244.0.0/16`。本集群的网段可以从 ConfigMap `kubeadm-config` 的 `podSubnet` 或控制器管理器的 `--cluster-cidr` 查到，节点的 `podCIDR` 只是其中一段。原样应用清单后，由于 CNI 配置文件已经存在，节点会变为 `Ready`，但 flannel 会反复崩溃，Pod 得不到地址。应当修改 `net-conf.json` 中的 `Network`。flannel 只在启动时读取它，所以事后修改还要重启 flannel 的 Pod。参见[安装 Pod 网络附加组件](https://kubernetes.io/zh-cn/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#pod-network)。
solutions:
  edit-then-apply:
    - k -n kube-system get configmap kubeadm-config -o yaml | grep podSubnet
    - &download wget https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
    - |-
      vim kube-flannel.yml
      :%s,10.244.0.0/16,__pods__,
      :wq
    - k apply -f kube-flannel.yml
  apply-then-correct:
    - &apply k apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
    - sudo grep cluster-cidr /etc/kubernetes/manifests/kube-controller-manager.yaml
    - k -n kube-flannel get configmap kube-flannel-cfg -o yaml | sed s,10.244.0.0/16,__pods__, | k replace -f -
    - k -n kube-flannel rollout restart daemonset kube-flannel-ds
wrong:
  unchanged-manifest:
    points: 0
    run: [*apply]
  wider-network:
    points: 5
    run:
      - *download
      - sed "s,10.244.0.0/16,$(dirname __pods__)/15," kube-flannel.yml | k apply -f -
  removed-a-node:
    points: 0
    run:
      - k -n __ns__ patch deployment client -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
      - k delete node worker-2
undo:
  - k delete -f kube-flannel.yml
