- id: kubeconfig-context-parts
  lesson: one-node-cluster
  text:
    en: What does a context in a kubeconfig file combine?
    zh: kubeconfig 文件中的上下文由哪些内容组成？
  right:
    en: A cluster, a user and a default namespace
    zh: 集群、用户和默认命名空间
  wrong:
    - en: A cluster, a node and a container runtime
      zh: 集群、节点和容器运行时
    - en: A user, a Role and a RoleBinding
      zh: 用户、Role 和 RoleBinding
    - en: A namespace, a quota and a ServiceAccount
      zh: 命名空间、配额和服务账号
  explanation:
    en: A context names the cluster that kubectl calls, the credentials that it uses, and optionally a namespace. `kubectl config use-context` switches between contexts. Permissions and quotas are objects in the cluster, and are not part of a kubeconfig.
    zh: 上下文指明 kubectl 访问哪个集群、使用哪份凭据，还可以指定命名空间。`kubectl config use-context` 用于切换上下文。权限和配额是集群中的对象，不属于 kubeconfig。
  link: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/#context

- id: kubeconfig-default-path
  lesson: one-node-cluster
  text:
    en: You run kubectl on your laptop, with no flags and no `KUBECONFIG` variable. Which file gives it the address of the API server?
    zh: 你在笔记本电脑上运行 kubectl，没有加任何参数，也没有设置 `KUBECONFIG` 变量。它从哪个文件获得 API 服务器的地址？
  right:
    en: "`$HOME/.kube/config`"
    zh: "`$HOME/.kube/config`"
  wrong:
    - en: "`/etc/kubernetes/admin.conf`"
      zh: "`/etc/kubernetes/admin.conf`"
    - en: "`/var/lib/kubelet/config.yaml`"
      zh: "`/var/lib/kubelet/config.yaml`"
    - en: "`/etc/hosts`"
      zh: "`/etc/hosts`"
  explanation:
    en: kubectl uses the file named by `--kubeconfig`, then the files in `KUBECONFIG`, and otherwise `.kube/config` in your home directory. kubeadm writes `admin.conf` on a control plane node, but kubectl does not look for it there. `config.yaml` holds the kubelet's settings.
    zh: kubectl 优先使用 `--kubeconfig` 指定的文件，其次是 `KUBECONFIG` 中的文件，否则读取主目录下的 `.kube/config`。kubeadm 会在控制平面节点上生成 `admin.conf`，但 kubectl 不会自动查找它。`config.yaml` 保存的是 kubelet 的配置。
  link: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/

- id: cluster-scoped-kinds
  lesson: namespaces
  text:
    en: Objects of which kind do not belong to any namespace?
    zh: 哪种类别的对象不属于任何命名空间？
  right:
    en: PersistentVolume
    zh: PersistentVolume
  wrong:
    - en: PersistentVolumeClaim
      zh: PersistentVolumeClaim
    - en: ServiceAccount
      zh: ServiceAccount
    - en: DaemonSet
      zh: DaemonSet
  explanation:
    en: PersistentVolumes, like Nodes and StorageClasses, belong to the whole cluster. Claims, ServiceAccounts and DaemonSets are each in a namespace, even though a DaemonSet runs Pods across the cluster. `kubectl api-resources --namespaced=false` lists the cluster-scoped kinds.
    zh: PersistentVolume 与 Node、StorageClass 一样，属于整个集群。持久卷申领、ServiceAccount 和 DaemonSet 都位于某个命名空间中，尽管 DaemonSet 的 Pod 遍布整个集群。`kubectl api-resources --namespaced=false` 可以列出集群作用域的类别。
  link: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/#not-all-objects-are-in-a-namespace

- id: namespace-scopes-names
  lesson: namespaces
  text:
    en: Two teams share a cluster, and each gets a new namespace. With no other configuration, what does this give them?
    zh: 两个团队共用一个集群，各自分到一个新的命名空间。在不做其他配置的情况下，这能带来什么？
  right:
    en: Each can name its objects without conflicts with the other
    zh: 双方的对象可以使用相同的名称而不冲突
  wrong:
    - en: Their Pods cannot connect to each other
      zh: 双方的 Pod 无法互相连接
    - en: Their Pods run on separate nodes
      zh: 双方的 Pod 运行在不同的节点上
    - en: Each gets an equal share of the cluster's CPU
      zh: 双方平分集群的 CPU
  explanation:
    en: "A namespace is a scope for names: a name must be unique only among objects of one kind in one namespace. By itself, it does not separate the network, the nodes or their resources. For that, you add policies and scheduling rules."
    zh: 命名空间是名称的作用域：名称只需在同一命名空间的同类对象中唯一。命名空间本身并不隔离网络、节点或节点的资源，这些需要另外配置策略和调度规则。
  link: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/

- id: namespace-deletion
  lesson: namespaces
  text:
    en: The namespace `test` contains Deployments, Services and Secrets. What does `kubectl delete namespace test` do?
    zh: 命名空间 `test` 中有若干 Deployment、Service 和 Secret。`kubectl delete namespace test` 会做什么？
  right:
    en: It removes `test` with everything in it
    zh: 删除命名空间及其中的所有对象
  wrong:
    - en: It fails, because the namespace is not empty
      zh: 执行失败，因为命名空间不为空
    - en: It deletes the namespace, and moves the objects to `default`
      zh: 删除命名空间，并把对象移到 `default`
    - en: It deletes the workloads, but keeps the Secrets
      zh: 删除工作负载，但保留 Secret
  explanation:
    en: Deleting a namespace deletes everything in it, and kubectl does not ask for confirmation by default. The namespace shows `Terminating` until its contents are gone. Objects can never move to another namespace.
    zh: 删除命名空间会删除其中的一切，而且 kubectl 默认不会要求确认。在内容清理完之前，命名空间显示为 `Terminating`。对象永远不能移到另一个命名空间。
  link: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/#deleting-a-namespace

- id: kubectl-explain-fields
  lesson: your-first-manifest
  text:
    en: You are writing a manifest, and want to read which fields a Deployment can have and what they mean. Which command shows this?
    zh: 你正在编写清单，想查看 Deployment 可以有哪些字段以及它们的含义。应使用哪条命令？
  right:
    en: "`kubectl explain deployment`"
    zh: "`kubectl explain deployment`"
  wrong:
    - en: "`kubectl describe deployment`"
      zh: "`kubectl describe deployment`"
    - en: "`kubectl get deployment -o wide`"
      zh: "`kubectl get deployment -o wide`"
    - en: "`kubectl api-resources`"
      zh: "`kubectl api-resources`"
  explanation:
    en: "`kubectl explain` prints the documentation of a kind from the API server's schema, and accepts paths such as `deployment.spec.strategy`. `describe` and `get` show objects that already exist. `api-resources` lists the kinds, but not their fields."
    zh: "`kubectl explain` 根据 API 服务器提供的结构定义显示某个类别的文档，也接受 `deployment.spec.strategy` 这样的路径。`describe` 和 `get` 显示的是已有的对象。`api-resources` 只列出类别，不列出字段。"
  link: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_explain/

- id: server-side-dry-run
  lesson: api-request
  text:
    en: You want to know whether the cluster's admission checks would accept a new Pod, without creating it. Which flag of `kubectl apply` does this?
    zh: 你想知道集群的准入检查是否会接受一个新的 Pod，但不想真正创建它。应使用 `kubectl apply` 的哪个参数？
  right:
    en: "`--dry-run=server`"
    zh: "`--dry-run=server`"
  wrong:
    - en: "`--dry-run=client`"
      zh: "`--dry-run=client`"
    - en: "`--server-side`"
      zh: "`--server-side`"
    - en: "`--validate=strict`"
      zh: "`--validate=strict`"
  explanation:
    en: A server-side dry run passes through authorization, admission and validation, but stores nothing. A client-side dry run never submits the object, so admission does not see it. With `--server-side` or `--validate=strict` alone, a valid Pod is really created.
    zh: 服务器端试运行会经过鉴权、准入和校验，但不保存任何内容。客户端试运行不会提交对象，因此不经过准入检查。如果只加 `--server-side` 或 `--validate=strict`，合法的 Pod 会被真正创建。
  link: https://kubernetes.io/docs/reference/using-api/api-concepts/#dry-run

- id: cordon-keeps-pods
  lesson: cut-off
  text:
    en: A node's Pods must keep running there for now, but no more Deployment Pods should be placed on it. Which command does this?
    zh: 某个节点上现有的 Pod 暂时要留在原处运行，但不应再有 Deployment 的 Pod 被调度上去。应使用哪条命令？
  right:
    en: "`kubectl cordon worker-1`"
    zh: "`kubectl cordon worker-1`"
  wrong:
    - en: "`kubectl drain worker-1`"
      zh: "`kubectl drain worker-1`"
    - en: "`kubectl uncordon worker-1`"
      zh: "`kubectl uncordon worker-1`"
    - en: "`kubectl delete node worker-1`"
      zh: "`kubectl delete node worker-1`"
  explanation:
    en: "`cordon` marks a node as unschedulable, and leaves its Pods alone. `drain` does the same, but also evicts the Pods, as you would before maintenance. `uncordon` allows new Pods again, and deleting the Node object also removes its Pods."
    zh: "`cordon` 把节点标记为不可调度，不影响已有的 Pod。`drain` 除此之外还会驱逐 Pod，通常在维护前使用。`uncordon` 让节点重新接受新的 Pod，而删除 Node 对象会连带移除其上的 Pod。"
  link: https://kubernetes.io/docs/concepts/architecture/nodes/#manual-node-administration

- id: pdb-limits-evictions
  lesson: upgrade-a-cluster
  text:
    en: "An application has three replicas, and a PodDisruptionBudget with `minAvailable: 3`. Which of these does the budget block?"
    zh: "某应用有三个副本，并配置了 `minAvailable: 3` 的 PodDisruptionBudget。这个预算能阻止以下哪种情况？"
  right:
    en: Evicting a ready Pod for maintenance
    zh: 为了维护节点而驱逐其中一个就绪的副本
  wrong:
    - en: Removing a replica with `kubectl delete pod`
      zh: 用 `kubectl delete pod` 删除副本
    - en: Scaling the Deployment down to two replicas
      zh: 把 Deployment 缩容到两个副本
    - en: Losing a replica when its node runs out of memory
      zh: 节点内存耗尽导致失去一个副本
  explanation:
    en: A PodDisruptionBudget limits requests to the Eviction API, which tools use to empty a node. This one allows no eviction of a ready Pod, so the maintenance waits. Direct deletion and scaling bypass the budget, and it cannot prevent involuntary disruptions.
    zh: PodDisruptionBudget 限制的是对驱逐 API 的请求，各种工具正是通过这个 API 腾空节点的。这个预算不允许驱逐任何就绪的 Pod，因此维护操作只能等待。直接删除和缩容都会绕过预算，它也无法阻止非自愿干扰。
  link: https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets

- id: kubelet-version-skew
  lesson: upgrade-a-cluster
  text:
    en: All API servers of a cluster run Kubernetes v1.37. Which kubelet version is *not* supported on its nodes?
    zh: 某集群的所有 API 服务器都运行 Kubernetes v1.37。节点上的 kubelet *不能*使用哪个版本？
  right:
    en: "v1.38"
    zh: "v1.38"
  wrong:
    - en: "v1.36"
      zh: "v1.36"
    - en: "v1.35"
      zh: "v1.35"
    - en: "v1.34"
      zh: "v1.34"
  explanation:
    en: A kubelet may be up to three minor versions older than the API server, but it must not be newer. That is why you upgrade the control plane first, and the worker nodes afterwards.
    zh: kubelet 最多可以比 API 服务器低三个次要版本，但不能比它更新。因此升级时要先升级控制平面，再升级工作节点。
  link: https://kubernetes.io/releases/version-skew-policy/#kubelet

- id: upgrade-one-minor-at-a-time
  lesson: upgrade-a-cluster
  text:
    en: A kubeadm control plane runs 1.35.2, and must reach 1.37.1. Which upgrade path is supported?
    zh: 一个由 kubeadm 搭建的控制平面运行着 1.35.2，需要升级到 1.37.1。哪种升级方式是受支持的？
  right:
    en: Upgrade to a 1.36 release, then to 1.37.1
    zh: 先升级到 1.36 的某个版本，再升级到 1.37.1
  wrong:
    - en: Upgrade directly to 1.37.1, after a backup
      zh: 备份之后直接升级到 1.37.1
    - en: Upgrade to the last 1.35 patch, then to 1.37.1
      zh: 先升级到 1.35 的最后一个补丁版本，再升级到 1.37.1
    - en: Add a 1.37.1 control plane node, and remove the old one
      zh: 加入一个 1.37.1 的控制平面节点，再移除旧节点
  explanation:
    en: The control plane must not skip a minor version, which is the second number. Patch versions may be skipped. Adding a newer node does not avoid the rule, because the API servers of one cluster may differ by only one minor version.
    zh: 控制平面不能跳过次要版本，也就是版本号中的第二个数字；补丁版本则可以跳过。加入新版本的节点也绕不开这条规则，因为同一集群的各个 API 服务器最多只能相差一个次要版本。
  link: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/

- id: snapshot-excludes-volume-data
  lesson: etcd-backup
  text:
    en: A team's only backup is a nightly etcd snapshot. What can they *not* recover from it?
    zh: 某团队唯一的备份是每晚的 etcd 快照。他们*无法*从中恢复什么？
  right:
    en: The files that a database wrote to its persistent volume
    zh: 数据库写入其持久卷中的数据文件
  wrong:
    - en: The passwords that were stored in Secrets
      zh: 保存在 Secret 中的密码
    - en: The custom resources that an Operator manages
      zh: Operator 的定制资源
    - en: The Roles that were granted to each user
      zh: 授予各个用户的角色
  explanation:
    en: A snapshot contains API objects, including Secrets, custom resources and RBAC rules, so protect it well. It has the PersistentVolume objects, but not the data on those volumes. Application data needs its own backup.
    zh: 快照包含的是 API 对象，其中有 Secret、定制资源和 RBAC 规则，所以必须妥善保管。快照里有 PersistentVolume 对象，但没有卷上的数据。应用数据需要单独备份。
  link: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster

- id: etcd-quorum-of-five
  lesson: two-out-of-three
  text:
    en: An etcd cluster has five members. At most how many can fail while it still accepts writes?
    zh: 某 etcd 集群有五个成员。最多有几个成员发生故障时，它仍能接受写入？
  right:
    en: Two
    zh: 两个
  wrong:
    - en: One
      zh: 一个
    - en: Three
      zh: 三个
    - en: Four
      zh: 四个
  explanation:
    en: "A write needs a quorum, which is a majority of all members: three of five. So two may fail. Six members need four, and also tolerate only two failures, which is why an odd number is recommended."
    zh: 写入需要达到法定人数，即全体成员的多数：五个中的三个，所以可以容忍两个成员故障。六个成员需要四个才构成多数，同样只能容忍两个故障，因此建议使用奇数个成员。
  link: https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance

- id: static-pod-manifest-file
  lesson: eleven-steps
  text:
    en: In a kubeadm cluster, you want to add a flag to the scheduler that runs on a control plane node. What do you edit?
    zh: 在 kubeadm 集群中，你想给某个控制平面节点上运行的调度器添加一个参数。应该编辑什么？
  right:
    en: Its manifest in `/etc/kubernetes/manifests`
    zh: "`/etc/kubernetes/manifests` 中它的清单"
  wrong:
    - en: Its Deployment in the namespace `kube-system`
      zh: "`kube-system` 命名空间中它的 Deployment"
    - en: Its Pod, with `kubectl edit`
      zh: 它的 Pod，使用 `kubectl edit`
    - en: Its systemd unit in `/etc/systemd/system`
      zh: "`/etc/systemd/system` 中它的 systemd 单元文件"
  explanation:
    en: "kubeadm runs the control plane components as static Pods: the kubelet reads their manifests from a directory, and recreates a Pod when its file changes. kubectl shows only a mirror Pod, through which you cannot change the real one. The scheduler has no Deployment or systemd unit."
    zh: kubeadm 以静态 Pod 的形式运行控制平面组件：kubelet 从一个目录读取它们的清单，文件变化时就重建 Pod。kubectl 显示的只是镜像 Pod，无法通过它修改真正的 Pod。调度器既没有 Deployment，也没有 systemd 单元。
  link: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/

- id: kubeadm-scope
  lesson: eleven-steps
  text:
    en: Which of these tasks does `kubeadm init` perform?
    zh: "`kubeadm init` 会完成以下哪项任务？"
  right:
    en: Generating certificates for the control plane
    zh: 为控制平面的组件生成证书
  wrong:
    - en: Creating the virtual machines for the nodes
      zh: 为节点创建虚拟机
    - en: Installing a container runtime
      zh: 安装容器运行时
    - en: Installing the kubelet's package
      zh: 安装 kubelet 软件包
  explanation:
    en: "kubeadm bootstraps a cluster on machines that you have prepared: it creates certificates, kubeconfig files and the control plane. You provide the machines, a container runtime and the kubelet beforehand, and install a network plugin afterwards."
    zh: kubeadm 在你准备好的机器上引导集群：生成证书和 kubeconfig 文件，并搭建控制平面。机器、容器运行时和 kubelet 需要事先准备好，网络插件则要在之后自行安装。
  link: https://kubernetes.io/docs/reference/setup-tools/kubeadm/

- id: kubeadm-join-worker
  lesson: the-second-machine
  text:
    en: A new machine has all the required software installed. How do you add it to a kubeadm cluster as a worker?
    zh: 一台新机器已经装好了所需的全部软件。如何把它作为工作节点添加到 kubeadm 集群？
  right:
    en: Run `kubeadm join` on it, with a bootstrap token
    zh: 在它上面运行 `kubeadm join`，并提供引导令牌
  wrong:
    - en: Run `kubeadm init` on it, with the API server's address
      zh: 在它上面运行 `kubeadm init`，并提供 API 服务器的地址
    - en: Run `kubeadm join` on the control plane, with an SSH key
      zh: 在控制平面上运行 `kubeadm join`，并提供 SSH 密钥
    - en: Apply a Node manifest that has its IP address
      zh: 应用一份写有其 IP 地址的 Node 清单
  explanation:
    en: "`kubeadm join` runs on the new machine. The token lets its kubelet request a certificate, and the kubelet then registers the node. `kubeadm init` would start a separate cluster, and a Node object alone configures nothing on the machine."
    zh: "`kubeadm join` 要在新机器上运行。kubelet 凭令牌申请证书，然后注册节点。`kubeadm init` 会另建一个集群，而仅创建 Node 对象不会对机器做任何配置。"
  link: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/

- id: removed-api-version
  lesson: api-versions
  text:
    en: After a cluster upgrade, applying an old manifest fails with `no matches for kind "CronJob" in version "batch/v1beta1"`. What is the fix?
    zh: 集群升级后，应用一份旧清单时报错 `no matches for kind "CronJob" in version "batch/v1beta1"`。应该如何解决？
  right:
    en: Switch to a supported `apiVersion`
    zh: 换成仍受支持的 `apiVersion`
  wrong:
    - en: Install the CustomResourceDefinition for CronJobs
      zh: 安装 CronJob 的 CustomResourceDefinition
    - en: Apply the manifest again with `--force`
      zh: 加上 `--force` 重新应用清单
    - en: Use the kubectl release that matches the old cluster
      zh: 改用与旧集群版本一致的 kubectl
  explanation:
    en: Beta API versions are deprecated and later removed, and the API server then no longer accepts them from any client. CronJob is a built-in kind, now served as `batch/v1`. Existing objects stay available in the newer version, but you must update your manifests.
    zh: Beta 版的 API 会先被弃用，之后被移除，此后无论使用哪个客户端，API 服务器都不再接受它。CronJob 是内置类别，现在的版本是 `batch/v1`。已有的对象仍可通过新版本访问，但清单需要你自己更新。
  link: https://kubernetes.io/docs/reference/using-api/deprecation-guide/

- id: resourcequota-caps-total
  lesson: requests-and-limits
  text:
    en: All Pods in the namespace `team-a` together may request at most 20 CPUs. Which object enforces this?
    zh: 命名空间 `team-a` 中所有 Pod 请求的 CPU 总量不得超过 20 个。哪种对象可以强制执行这一限制？
  right:
    en: ResourceQuota
    zh: ResourceQuota
  wrong:
    - en: LimitRange
      zh: LimitRange
    - en: PriorityClass
      zh: PriorityClass
    - en: HorizontalPodAutoscaler
      zh: HorizontalPodAutoscaler
  explanation:
    en: A ResourceQuota caps the totals of a namespace, and the API server refuses a Pod that would exceed them. A LimitRange applies to each Pod or container separately. A PriorityClass ranks Pods, and a HorizontalPodAutoscaler changes the replicas of one workload.
    zh: ResourceQuota 限制命名空间的资源总量，会导致超额的 Pod 将被 API 服务器拒绝。LimitRange 作用于单个 Pod 或容器。PriorityClass 决定 Pod 的优先级，HorizontalPodAutoscaler 调整的是单个工作负载的副本数。
  link: https://kubernetes.io/docs/concepts/policy/resource-quotas/

- id: limitrange-only-new-pods
  lesson: requests-and-limits
  text:
    en: Several Pods without memory limits run in a namespace. You add a LimitRange with a default memory limit of `256Mi`. What is the effect?
    zh: 某个命名空间中运行着几个没有内存限制的 Pod。你添加了一个 LimitRange，默认内存限制为 `256Mi`。效果是什么？
  right:
    en: Only Pods that are created from now on get the default
    zh: 只有此后创建的 Pod 会获得默认值
  wrong:
    - en: The running Pods get the default without a restart
      zh: 正在运行的 Pod 无需重启就获得默认值
    - en: The running Pods are evicted, and return with the default
      zh: 正在运行的 Pod 被驱逐，重建后获得默认值
    - en: New Pods are refused unless they set a limit themselves
      zh: 新的 Pod 若不自行设置限制就会被拒绝
  explanation:
    en: A LimitRange is applied during admission, when the API server receives a new Pod. Containers that set no limit get the default, so they are not refused. Pods that already exist stay as they are until they are replaced.
    zh: LimitRange 在准入阶段生效，也就是 API 服务器收到新 Pod 的时候。没有设置限制的容器会获得默认值，因此不会被拒绝。已有的 Pod 在被替换之前保持不变。
  link: https://kubernetes.io/docs/concepts/policy/limit-range/

- id: minikube-local-cluster
  lesson: minikube
  text:
    en: A developer wants a disposable cluster on a laptop, created with one command. Which tool is made for this?
    zh: 一位开发者想用一条命令在笔记本电脑上创建一个用完即弃的集群。哪个工具是为此设计的？
  right:
    en: minikube
    zh: minikube
  wrong:
    - en: kubectl
      zh: kubectl
    - en: Kustomize
      zh: Kustomize
    - en: kOps
      zh: kOps
  explanation:
    en: minikube creates a local cluster in a container or a virtual machine; kind is a similar tool. kOps builds production clusters at cloud providers. kubectl and Kustomize manage objects and manifests, and do not create clusters.
    zh: minikube 在容器或虚拟机中创建本地集群，kind 是与之类似的工具。kOps 用于在云厂商处搭建生产集群。kubectl 和 Kustomize 管理的是对象和清单，不能创建集群。
  link: https://kubernetes.io/docs/tasks/tools/#minikube
