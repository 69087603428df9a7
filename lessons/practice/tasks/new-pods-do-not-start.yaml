minutes: 6
lesson: repair-the-control-plane
bullets: [A2.2]
version: 1.37
random: by-purpose
vary:
  ns: [reports, invoices, tickets]
  app: [exporter, indexer, renderer]
  replicas: { from: 2, to: 4 }
  file: [kube-scheduler.conf, scheduler.yaml, scheduler.kubeconfig]
run:
  - >-
    ssh control-plane "sed -i -e /--kubeconfig=/s/scheduler.conf/__file__/ -e s/--leader-elect=/--leader-election=/
    /etc/kubernetes/manifests/kube-scheduler.yaml"
  - sleep 25
  - kubectl create namespace __ns__
  - kubectl -n __ns__ create deployment __app__ --image=nginx:1.30 --replicas=__replicas__
until: >-
  !("kube-scheduler" in machines["control-plane"].daemons)
  && size(allPods.filter(p, p.metadata.namespace == "__ns__" && p.spec.nodeName == "")) == __replicas__
title: { en: New Pods do not start, zh: 新的 Pod 无法启动 }
text:
  en: |
    No new Pod has started since a colleague worked on this cluster. The Deployment `__app__` in the namespace `__ns__` is affected.

    - Repair the cluster. Every control plane component must be ready, and run as a static Pod.
    - `__app__` must have __replicas__ ready replicas. Do not change its Pod template, or assign its Pods to nodes yourself.
  zh: |
    自从一位同事操作过这个集群，新的 Pod 都无法启动。命名空间 `__ns__` 中的 Deployment `__app__` 也受到影响。

    - 修复集群。每个控制平面组件都必须就绪，并以静态 Pod 的形式运行。
    - `__app__` 必须有 __replicas__ 个就绪的副本。不要修改它的 Pod 模板，也不要手动为它的 Pod 指定节点。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-cluster/
    en: Troubleshooting Clusters
    zh: 集群故障排查
  - url: https://kubernetes.io/docs/concepts/overview/components/
    en: Kubernetes Components
    zh: Kubernetes 组件
repair: true
goals:
  - id: components-ready
    about: cause
    points: 5
    cel: >-
      ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"].filter(name, !allPods.exists(p,
      p.metadata.namespace == "kube-system" && "kubernetes.io/config.mirror" in p.metadata.annotations
      && containerOf(p).image.contains("/" + name + ":") && isReady(p))) == []
    en: The static Pods of etcd, kube-apiserver, kube-controller-manager and kube-scheduler are ready
    zh: etcd、kube-apiserver、kube-controller-manager 和 kube-scheduler 的静态 Pod 均已就绪
  - id: template-kept
    about: side-effects
    points: 0
    cel: changes(start.allDeployments.byName("__ns__", "__app__"), ["metadata", "spec.replicas", "spec.strategy"]) == []
    en: The Pod template of `__app__` is unchanged
    zh: '`__app__` 的 Pod 模板没有改动'
  - id: pods-run
    points: 2
    needs: [components-ready, template-kept]
    cel: isReady(allDeployments.byName("__ns__", "__app__"), __replicas__)
    en: '`__app__` has __replicas__ ready replicas'
    zh: '`__app__` 有 __replicas__ 个就绪的副本'
explanation:
  en: |
    A Pod that is `Pending` with no node and no events has not been seen by a scheduler.
    The scheduler's manifest had two errors: the unknown flag `--leader-election`, and a `--kubeconfig` path that is not mounted in the container.
    Its log shows only the first error that stops it, so read the log again after each fix.
    Edit the file in `/etc/kubernetes/manifests`, because changing or deleting the mirror Pod has no effect, and keep backup copies outside that directory.
    The file belongs to root, so open it with `sudo vim`.
    See [Create static Pods](https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/).
  zh: |
    Pod 处于 `Pending`，既没有节点也没有事件，说明没有调度器处理过它。调度器的清单中有两处错误：未知的参数 `--leader-election`，以及 `--kubeconfig` 指向了容器中没有挂载的路径。日志只显示导致退出的第一个错误，所以每修复一处都要再看一次日志。修改或删除镜像 Pod 不起作用，必须编辑 `/etc/kubernetes/manifests` 中的文件，备份文件则要放在该目录之外。该文件属于 root，所以要用 `sudo vim` 打开。参见[创建静态 Pod](https://kubernetes.io/zh-cn/docs/tasks/configure-pod-container/static-pod/)。
solutions:
  edit-the-manifest:
    - k -n kube-system get pods
    - k -n kube-system logs kube-scheduler-control-plane --tail=5
    - |
      sudo vim /etc/kubernetes/manifests/kube-scheduler.yaml
      :%s/--leader-election=/--leader-elect=/
      :wq
    - { wait: 25s }
    - k -n kube-system logs kube-scheduler-control-plane --tail=5
    - |
      sudo vim /etc/kubernetes/manifests/kube-scheduler.yaml
      :%s#--kubeconfig=.*#--kubeconfig=/etc/kubernetes/scheduler.conf#
      :wq
  regenerate:
    - sudo kubeadm init phase control-plane scheduler
wrong:
  first-error-only:
    points: 0
    run:
      - sudo sed -i s/--leader-election=/--leader-elect=/ /etc/kubernetes/manifests/kube-scheduler.yaml
  assigned-by-hand:
    points: 5
    run:
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'
      - sudo kubeadm init phase control-plane scheduler
undo:
  - sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml ~
