minutes: 10
lesson: upgrade-a-cluster
bullets: [A4.4, A4.3]
version: 1.36.6
random: by-purpose
vary:
  file: [plan, upgrade-plan, before-upgrade]
  app: [audit-relay, cert-watcher, log-relay]
apply:
  - kind: Deployment
    metadata: { name: __app__ }
    spec:
      template:
        spec:
          nodeSelector: { node-role.kubernetes.io/control-plane: '' }
          tolerations: [{ key: node-role.kubernetes.io/control-plane, operator: Exists }]
          containers: [{ image: 'nginx:1.30', volumeMounts: [{ name: cache, mountPath: /cache }] }]
          volumes: [{ name: cache, emptyDir: {} }]
until: 'deploy["__app__"].status.readyReplicas == 1'
title: { en: Upgrade the control plane node, zh: 升级控制平面节点 }
text:
  en: |
    The cluster runs Kubernetes `v1.36.6`. Upgrade the node `control-plane` to `v1.37.4`, and leave the workers at their version.

    - Save kubeadm's plan for this upgrade to `/opt/answers/__file__.txt`.
    - Upgrade the control plane components with kubeadm.
    - Upgrade the node's kubelet and kubectl.
    - Drain the node before you upgrade its kubelet; temporary data of Pods may be lost. In the end, the Deployment `__app__` in `default` must run there again.
  zh: |
    集群当前的 Kubernetes 版本是 `v1.36.6`。把节点 `control-plane` 升级到 `v1.37.4`，工作节点的版本保持不变。

    - 把 kubeadm 为这次升级给出的计划保存到 `/opt/answers/__file__.txt`。
    - 用 kubeadm 升级控制平面组件。
    - 升级该节点的 kubelet 和 kubectl。
    - 升级 kubelet 之前先腾空节点，允许丢失 Pod 的临时数据。完成后，`default` 中的 Deployment `__app__` 必须重新在该节点上运行。
docs:
  - url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
    en: Upgrading kubeadm clusters
    zh: 升级 kubeadm 集群
  - url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/
    en: Changing The Kubernetes Package Repository
    zh: 更改 Kubernetes 软件包仓库
  - url: https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
    en: Safely Drain a Node
    zh: 安全地清空一个节点
wait: 30s
goals:
  - id: workers-unchanged
    points: 0
    cel: '["worker-1", "worker-2"].map(w, no[w].status.nodeInfo.kubeletVersion) == ["v1.36.6", "v1.36.6"]'
    en: Both workers still run `v1.36.6`
    zh: 两个工作节点仍然是 `v1.36.6`
  - id: plan
    points: 1
    cel: 'machines["control-plane"].files["/opt/answers/__file__.txt"].matches("kube-apiserver .*v1.36.6 +v1.37.4")'
    en: '`/opt/answers/__file__.txt` has the output of `kubeadm upgrade plan`, from `v1.36.6` to `v1.37.4`'
    zh: '`/opt/answers/__file__.txt` 中是 `kubeadm upgrade plan` 从 `v1.36.6` 升级到 `v1.37.4` 的输出'
  - id: components
    points: 3
    cel: >-
      allPods.filter(p, p.metadata.namespace == "kube-system" && p.metadata.name.matches("^kube-.*-control-plane$") && p.status.phase == "Running")
      .map(p, p.spec.containers[0].image.split(":")[1]) == ["v1.37.4", "v1.37.4", "v1.37.4"]
      && fromYaml(allConfigmaps.filter(c, c.metadata.name == "kubeadm-config")[0].data["ClusterConfiguration"])[0].kubernetesVersion == "v1.37.4"
    en: kubeadm has upgraded the API server, the controller manager and the scheduler to `v1.37.4`
    zh: kubeadm 已把 API 服务器、控制器管理器和调度器升级到 `v1.37.4`
  - id: kubelet
    points: 2
    needs: [workers-unchanged]
    cel: >-
      no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4"
      && machines["control-plane"].files["/var/lib/dpkg/status"].matches("Package: kubectl\n(.+\n)*Version: 1.37.4")
    en: The kubelet and kubectl of `control-plane` are at `v1.37.4`
    zh: '`control-plane` 的 kubelet 和 kubectl 版本是 `v1.37.4`'
  - id: drained-first
    points: 0
    # The new package is installed before the node reports its version. A quick uncordon may fall into that time.
    never: >-
      no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4"
      ? pods.exists(p, start.pods.exists(s, s.metadata.uid == p.metadata.uid))
      : machines["control-plane"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4")
      && (allPods.exists(p, p.spec.nodeName == "control-plane" && p.status.phase == "Running" && p.metadata.ownerReferences.exists(o, o.kind == "ReplicaSet"))
      || !no["control-plane"].spec.unschedulable
      && !writes.exists(w, w.kind == "Node" && w.name == "control-plane" && "spec.unschedulable" in w.fields))
    en: The node was cordoned and drained when its kubelet was upgraded
    zh: 升级 kubelet 时，节点已被封锁并腾空
  - id: back-in-service
    points: 2
    needs: [drained-first]
    cel: >-
      no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4" && no["control-plane"].spec.unschedulable == false
      && isReady(deploy["__app__"]) && podsOf(deploy["__app__"]).exists(p, p.spec.nodeName == "control-plane")
    en: The upgraded node is uncordoned, and `__app__` runs on it again
    zh: 升级后的节点已解除封锁，`__app__` 重新在其上运行
explanation:
  en: |
    Each minor version has its own package repository, so first check the version in `/etc/apt/sources.list.d/kubernetes.list`, and change it if it is not the target's.
    Then the order is: the kubeadm package, `kubeadm upgrade plan` and `apply`, drain, the kubelet and kubectl packages, uncordon.
    The packages are on hold, and `apt-cache madison kubeadm` shows their exact versions.
    Do not install all three at once, because the kubelet would be upgraded before the drain and before the API server.
    The drain needs `--delete-emptydir-data` here, since `__app__` has an `emptyDir` volume.
    `kubeadm`, `apt-get`, `apt-mark` and the restart of the kubelet need `sudo`; `kubectl` does not.
    Copy the commands from [Upgrading kubeadm clusters](https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/).
  zh: |
    每个次要版本都有自己的软件源，所以先检查 `/etc/apt/sources.list.d/kubernetes.list` 中的版本，与目标不同就要修改。之后的顺序是：升级 kubeadm 软件包，运行 `kubeadm upgrade plan` 和 `apply`，腾空节点，升级 kubelet 和 kubectl 软件包，解除封锁。这些软件包的版本已被锁定，`apt-cache madison kubeadm` 可以列出确切的版本号。不要一次安装三个软件包，否则 kubelet 会在腾空节点和升级 API 服务器之前就被升级。`__app__` 使用了 `emptyDir` 卷，所以腾空时需要加 `--delete-emptydir-data`。`kubeadm`、`apt-get`、`apt-mark` 和重启 kubelet 都需要 `sudo`，`kubectl` 则不需要。命令可以从[升级 kubeadm 集群](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/)中复制。
solutions:
  as-documented:
    - sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update && apt-cache madison kubeadm
    - sudo apt-mark unhold kubeadm && sudo apt-get install -y kubeadm=1.37.4-1.1 && sudo apt-mark hold kubeadm
    - sudo kubeadm upgrade plan | tee /opt/answers/__file__.txt
    - sudo kubeadm upgrade apply v1.37.4 -y
    - k drain control-plane --ignore-daemonsets --delete-emptydir-data
    - sudo apt-mark unhold kubelet kubectl && sudo apt-get install -y kubelet=1.37.4-1.1 kubectl=1.37.4-1.1 && sudo apt-mark hold kubelet kubectl
    - sudo systemctl daemon-reload && sudo systemctl restart kubelet
    - k uncordon control-plane
  drain-first:
    - k drain control-plane --ignore-daemonsets --delete-emptydir-data
    - sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; sudo apt-get update; sudo apt-get install -y --allow-change-held-packages kubeadm
    - sudo kubeadm upgrade plan v1.37.4 > /opt/answers/__file__.txt; sudo kubeadm upgrade apply 1.37.4 --yes
    - sudo apt-get install -y --allow-change-held-packages kubelet kubectl; sudo systemctl restart kubelet; k uncordon control-plane
wrong:
  packages-only:
    points: 2
    run: ['sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; sudo apt-get update; sudo apt-get install -y --allow-change-held-packages kubeadm kubelet kubectl; sudo systemctl restart kubelet']
  wrong-node:
    points: 0
    run: [exit, 'ssh worker-1 "sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; sudo apt-get update; sudo apt-get install -y --allow-change-held-packages kubelet; sudo systemctl restart kubelet"']
  pods-deleted:
    points: 2
    run:
      - k delete pods --all
      - sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; sudo apt-get update; sudo apt-get install -y --allow-change-held-packages kubelet kubectl; sudo systemctl restart kubelet
  uncordoned-too-early:
    points: 2
    run:
      - k drain control-plane --ignore-daemonsets --delete-emptydir-data
      - k uncordon control-plane
      - { wait: 15s }
      - sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; sudo apt-get update; sudo apt-get install -y --allow-change-held-packages kubelet kubectl; sudo systemctl restart kubelet
undo:
  - rm /opt/answers/__file__.txt
  - sudo sed -i s/v1.37/v1.36/ /etc/apt/sources.list.d/kubernetes.list; sudo apt-get update
  - sudo apt-get install -y --allow-change-held-packages --allow-downgrades kubelet=1.36.6-1.1; sudo systemctl restart kubelet
  - sudo sed -i s/v1.37.4/v1.36.6/ /etc/kubernetes/manifests/kube-scheduler.yaml
