- id: etcd-consistent-key-value-store
  lesson: eleven-steps
  text:
    en: Kubernetes keeps its objects in etcd. What kind of system is etcd?
    zh: Kubernetes 把对象保存在 etcd 中。etcd 是哪一类系统？
  right:
    en: A strongly consistent key-value store
    zh: 强一致键值存储
  wrong:
    - en: An eventually consistent document database
      zh: 最终一致的文档数据库
    - en: A relational database with read replicas
      zh: 带只读副本的关系型数据库
    - en: A distributed cache that lives only in memory
      zh: 只存在于内存中的分布式缓存
  explanation:
    en: etcd stores each object under a key, and writes it to disk. Its members agree on every change through the Raft consensus algorithm, so they never hold conflicting versions of the cluster's state. It has no tables or SQL.
    zh: etcd 把每个对象保存在一个键下，并写入磁盘。各成员通过 Raft 共识算法就每次变更达成一致，因此不会出现相互冲突的集群状态。它没有表，也不支持 SQL。
  link: https://kubernetes.io/docs/concepts/architecture/#etcd

- id: kubelet-watches-api-server
  lesson: borg-and-kubernetes
  text:
    en: A Pod has just been assigned to a node. How does the kubelet on that node find out?
    zh: 一个 Pod 刚被分配到某个节点。该节点上的 kubelet 如何得知这件事？
  right:
    en: It watches the API server for changes
    zh: 它监视 API 服务器
  wrong:
    - en: The scheduler sends it a request
      zh: 调度器向它发送请求
    - en: It reads the cluster's database directly
      zh: 它直接读取集群的数据库
    - en: The controller manager copies a file to it
      zh: 控制器管理器把一个文件复制给它
  explanation:
    en: The kubelet keeps a watch request open, and the API server sends it each change to the Pods of its node. The scheduler and the controllers also work through the API server, and never give orders to a kubelet. Only the API server accesses the cluster's database.
    zh: kubelet 保持着一个监视请求，本节点的 Pod 一有变更，API 服务器就会发给它。调度器和各个控制器同样通过 API 服务器工作，从不直接向 kubelet 下达指令。只有 API 服务器会访问集群的数据库。
  link: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/

- id: node-components
  lesson: nobody-lives-here
  text:
    en: Besides the kubelet and a container runtime, which component usually runs on every worker node?
    zh: 除了 kubelet 和容器运行时，通常还有哪个组件运行在每个工作节点上？
  right:
    en: "`kube-proxy`"
    zh: "`kube-proxy`"
  wrong:
    - en: "`kube-scheduler`"
      zh: "`kube-scheduler`"
    - en: "`kube-controller-manager`"
      zh: "`kube-controller-manager`"
    - en: "`coredns`"
      zh: "`coredns`"
  explanation:
    en: "`kube-proxy` maintains the network rules for Services on each node, unless the network plugin does this itself. The scheduler and the controller manager belong to the control plane. CoreDNS is an add-on that usually runs as a few replicas for the whole cluster."
    zh: "`kube-proxy` 在每个节点上维护 Service 的网络规则，除非网络插件自己承担了这项工作。调度器和控制器管理器属于控制平面。CoreDNS 是一个插件，通常只运行少量副本，为整个集群提供服务。"
  link: https://kubernetes.io/docs/concepts/architecture/#node-components

- id: cloud-controller-manager-role
  lesson: cloud-service-models
  text:
    en: Which of these tasks belongs to `cloud-controller-manager`?
    zh: 以下哪项任务由 `cloud-controller-manager` 负责？
  right:
    en: Removing Node objects of deleted VMs
    zh: 为已删除的虚拟机清理 Node 对象
  wrong:
    - en: Adding VMs when Pods do not fit on the existing nodes
      zh: 在现有节点容纳不下 Pod 时增加虚拟机
    - en: Pulling images from the provider's registry
      zh: 从云厂商的镜像仓库拉取镜像
    - en: Copying workloads to a cluster in another region
      zh: 把工作负载复制到另一个区域的集群
  explanation:
    en: "`cloud-controller-manager` connects a cluster to a cloud provider's API: it keeps Node objects in step with VMs, and sets up routes and load balancers. Adding VMs is the job of a node autoscaler, and the container runtime pulls images. No built-in component copies workloads between clusters."
    zh: "`cloud-controller-manager` 负责对接云厂商的 API：让 Node 对象与虚拟机保持一致，并配置路由和负载均衡器。增加虚拟机是节点自动扩缩器的工作，拉取镜像则由容器运行时完成。没有哪个内置组件会在集群之间复制工作负载。"
  link: https://kubernetes.io/docs/concepts/architecture/cloud-controller/

- id: kubelet-restarts-container
  lesson: your-first-pod
  text:
    en: The only container of a Deployment's Pod crashes once. What happens next?
    zh: 某个 Deployment 的 Pod 只有一个容器，这个容器崩溃了一次。接下来会发生什么？
  right:
    en: The kubelet starts a new container in the same Pod
    zh: kubelet 在同一个 Pod 中启动新容器
  wrong:
    - en: The ReplicaSet replaces the whole Pod
      zh: ReplicaSet 替换整个 Pod
    - en: The scheduler moves the Pod to another node
      zh: 调度器把这个 Pod 迁移到另一个节点
    - en: The Deployment returns to its previous revision
      zh: Deployment 回滚到上一个修订版本
  explanation:
    en: The kubelet restarts containers according to the Pod's `restartPolicy`. The Pod keeps its name, node and IP address, and `RESTARTS` goes up by one. The ReplicaSet has nothing to do because the Pod still exists, and a Deployment never rolls back by itself.
    zh: kubelet 按照 Pod 的 `restartPolicy` 重启容器。Pod 的名称、节点和 IP 地址都不变，`RESTARTS` 加一。由于 Pod 仍然存在，ReplicaSet 无需做任何事；Deployment 也从不自动回滚。
  link: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy

- id: pod-smallest-unit
  lesson: what-is-kubernetes
  text:
    en: What is the smallest deployable unit of computing that you can create through the Kubernetes API?
    zh: 通过 Kubernetes API 能创建的最小可部署计算单元是什么？
  right:
    en: A Pod
    zh: Pod
  wrong:
    - en: A container
      zh: 容器
    - en: A ReplicaSet
      zh: ReplicaSet
    - en: A Deployment
      zh: Deployment
  explanation:
    en: "A Pod is one or more containers that run together on one node, and share a network and volumes. A container is not an API object: it exists only as part of a Pod. ReplicaSets and Deployments manage groups of Pods."
    zh: Pod 由一个或多个容器组成，它们运行在同一个节点上，共享网络和卷。容器不是 API 对象，只能作为 Pod 的一部分存在。ReplicaSet 和 Deployment 管理的是一组 Pod。
  link: https://kubernetes.io/docs/concepts/workloads/pods/

- id: bare-pod-not-replaced
  lesson: your-first-pod
  text:
    en: You start a Pod with `kubectl run web --image=nginx`. Later its node is destroyed and removed from the cluster. What happens to `web`?
    zh: 你用 `kubectl run web --image=nginx` 启动了一个 Pod。后来它所在的节点被销毁，并从集群中移除。`web` 会怎样？
  right:
    en: It is deleted, and nothing replaces it
    zh: 它被删除，不会有新的 Pod 替代
  wrong:
    - en: "It starts elsewhere, because of `restartPolicy: Always`"
      zh: "由于 `restartPolicy: Always`，它在别处启动"
    - en: It returns to the scheduler's queue
      zh: 它回到调度器的队列中
    - en: Its Deployment creates a replacement
      zh: 它的 Deployment 会创建一个替代的 Pod
  explanation:
    en: "`kubectl run` creates a single Pod that no controller manages, so nothing replaces it. A Pod is scheduled only once in its life, and `restartPolicy` applies only to containers on that node. Use a workload resource such as a Deployment to survive the loss of a node."
    zh: "`kubectl run` 创建的是单个 Pod，不受任何控制器管理，因此不会被替换。Pod 一生只调度一次，`restartPolicy` 也只作用于该节点上的容器。要在节点丢失后继续运行，应使用 Deployment 等工作负载资源。"
  link: https://kubernetes.io/docs/concepts/workloads/pods/#working-with-pods

- id: deployment-selector-immutable
  lesson: one-too-many
  text:
    en: You edit an existing Deployment. Which field does the API server refuse to change?
    zh: 你正在编辑一个已有的 Deployment。API 服务器会拒绝修改哪个字段？
  right:
    en: "`spec.selector`"
    zh: "`spec.selector`"
  wrong:
    - en: "`spec.replicas`"
      zh: "`spec.replicas`"
    - en: "`spec.template.spec`"
      zh: "`spec.template.spec`"
    - en: "`spec.paused`"
      zh: "`spec.paused`"
  explanation:
    en: The selector of a Deployment is immutable, because it decides which ReplicaSets and Pods belong to it. To use another selector, create a new Deployment. You can change the number of replicas or the Pod template, and pause a rollout, at any time.
    zh: Deployment 的选择算符不可变更，因为它决定了哪些 ReplicaSet 和 Pod 属于这个 Deployment。要换用别的选择算符，只能新建 Deployment。副本数和 Pod 模板可以随时修改，上线过程也可以随时暂停。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#label-selector-updates

- id: replicaset-template-change
  lesson: one-too-many
  text:
    en: A ReplicaSet that belongs to no Deployment runs three Pods. You change the image in its Pod template. What happens to those Pods?
    zh: 一个不属于任何 Deployment 的 ReplicaSet 运行着三个 Pod。你修改了其 Pod 模板中的镜像。这三个 Pod 会怎样？
  right:
    en: They keep running the old image
    zh: 继续运行旧镜像
  wrong:
    - en: They are replaced one at a time
      zh: 被逐个替换
    - en: They restart in place with the new image
      zh: 使用新镜像原地重启
    - en: They are all replaced at once
      zh: 被同时全部替换
  explanation:
    en: A ReplicaSet only keeps the number of Pods right, and reads its template when it creates one. So only future Pods get the new image. Replacing Pods after a change of the template is what a Deployment adds.
    zh: ReplicaSet 只负责维持 Pod 的数量，仅在创建 Pod 时才读取模板，所以只有之后创建的 Pod 才会使用新镜像。在模板变更后替换 Pod，是 Deployment 额外提供的能力。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/

- id: relabel-pod-leaves-replicaset
  lesson: a-pod-drifts-away
  text:
    en: A ReplicaSet with the selector `app=web` runs three replicas. You change the label of one Pod to `app=debug`. What is the result?
    zh: 某个 ReplicaSet 的选择算符是 `app=web`，运行着三个副本。你把其中一个 Pod 的标签改成 `app=debug`。结果是什么？
  right:
    en: "Four Pods run: that one stays, and another is created"
    zh: 共四个 Pod：它继续运行，另外新建一个
  wrong:
    - en: "Three Pods run: that one is deleted, and another is created"
      zh: 共三个 Pod：它被删除，另外新建一个
    - en: "Three Pods run: the controller restores the label"
      zh: 共三个 Pod：控制器把标签改回原值
    - en: "Three Pods run: that one still counts, because of its name"
      zh: 共三个 Pod：由于名称没变，它仍被计入副本数
  explanation:
    en: A ReplicaSet counts the Pods that match its selector, whatever their names. It releases the Pod that no longer matches, finds only two, and creates a third. The released Pod keeps running, which is useful for examining it.
    zh: ReplicaSet 统计的是与选择算符匹配的 Pod，与名称无关。它会释放不再匹配的那个 Pod，发现只剩两个，于是再创建一个。被释放的 Pod 继续运行，便于你检查它。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#isolating-pods-from-a-replicaset

- id: selector-comma-means-and
  lesson: a-pod-drifts-away
  text:
    en: Which Pods does `kubectl get pods -l app=shop,env=test` list?
    zh: "`kubectl get pods -l app=shop,env=test` 会列出哪些 Pod？"
  right:
    en: Those with both labels, even if they have others
    zh: 同时带有这两个标签的，有其他标签也可以
  wrong:
    - en: Those with both labels, and no others
      zh: 同时带有这两个标签，且没有其他标签的
    - en: Those with at least one of the two labels
      zh: 至少带有其中一个标签的
    - en: Only those with the first of the two labels
      zh: 仅限带有第一个标签的
  explanation:
    en: "A comma in a selector means “and”: an object must meet every condition, and its other labels do not matter. Selectors have no “or” between conditions. For several values of one key, write `env in (test,prod)`."
    zh: 选择算符中的逗号表示“与”：对象必须满足每个条件，它的其他标签不影响结果。条件之间不支持“或”。要匹配同一个键的多个值，可以写成 `env in (test,prod)`。
  link: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors

- id: annotations-for-metadata
  lesson: a-pod-drifts-away
  text:
    en: A build tool must record a long URL and a free-form release note on each Deployment. Nobody will select objects by them. Where do they belong?
    zh: 某构建工具需要在每个 Deployment 上记录一个很长的 URL 和一段格式不限的发布说明，没有人会按这些内容筛选对象。应该把它们写在哪里？
  right:
    en: "`metadata.annotations`"
    zh: "`metadata.annotations`"
  wrong:
    - en: "`metadata.labels`"
      zh: "`metadata.labels`"
    - en: "`metadata.managedFields`"
      zh: "`metadata.managedFields`"
    - en: "`status.conditions`"
      zh: "`status.conditions`"
  explanation:
    en: Annotations hold any text that tools or people want to attach to an object. Labels are for selecting objects, and their values are limited to 63 characters from a small set. The API server maintains `managedFields`, and controllers write `status.conditions`.
    zh: 注解可以保存工具或用户想附加到对象上的任意文本。标签用于筛选对象，其值最长 63 个字符，可用的字符也有限制。`managedFields` 由 API 服务器维护，`status.conditions` 由控制器写入。
  link: https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/

- id: spec-and-status
  lesson: your-first-manifest
  text:
    en: How do the fields `spec` and `status` of an object differ?
    zh: 对象的 `spec` 和 `status` 字段有什么区别？
  right:
    en: "`spec` is the desired state, and `status` the observed state"
    zh: "`spec` 是期望状态，`status` 是观测到的状态"
  wrong:
    - en: "`spec` is the observed state, and `status` the desired state"
      zh: "`spec` 是观测到的状态，`status` 是期望状态"
    - en: "`spec` is the first version, and `status` the latest edit"
      zh: "`spec` 是最初的版本，`status` 是最近一次修改"
    - en: "`spec` is the schema of the kind, and `status` holds your values"
      zh: "`spec` 是该类别的结构定义，`status` 保存你填写的值"
  explanation:
    en: You describe what you want in `spec`. Controllers and kubelets report what they observe in `status`, and work to bring it in line with `spec`. That is why you leave `status` out of a manifest.
    zh: 你在 `spec` 中描述期望的结果。控制器和 kubelet 把观测到的情况写入 `status`，并设法让实际状态与 `spec` 一致。因此，编写清单时不需要写 `status`。
  link: https://kubernetes.io/docs/concepts/overview/working-with-objects/#object-spec-and-status

- id: apply-resets-manual-change
  lesson: your-first-manifest
  text:
    en: "You applied `web.yaml`, a Deployment with `replicas: 3`. A colleague scales it to 5 with `kubectl scale`. You run `kubectl apply -f web.yaml` again, with the file unchanged. What happens?"
    zh: "你应用了 `web.yaml`，其中的 Deployment 写着 `replicas: 3`。同事用 `kubectl scale` 把它扩容到 5。你没有修改文件，再次运行 `kubectl apply -f web.yaml`。会发生什么？"
  right:
    en: The Deployment goes back to 3 replicas
    zh: Deployment 恢复为 3 个副本
  wrong:
    - en: The Deployment stays at 5 replicas
      zh: Deployment 保持 5 个副本
    - en: The Deployment grows to 8 replicas
      zh: Deployment 增加到 8 个副本
    - en: The command fails, because the Deployment exists
      zh: 命令失败，因为 Deployment 已经存在
  explanation:
    en: "`kubectl apply` is declarative: it sets each field in the file to the file's value, even if the file has not changed. To keep a change, put it in the manifest. It is `kubectl create` that fails when the object already exists."
    zh: "`kubectl apply` 是声明式的：即使文件没有变化，它也会把文件中的每个字段设为文件里的值。要保留某项修改，就得把它写进清单。对象已存在时会失败的是 `kubectl create`。"
  link: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/

- id: controllers-level-triggered
  lesson: how-a-controller-works
  text:
    en: The controllers of a cluster are stopped. Meanwhile, you scale a Deployment with 3 Pods to 10, then to 0, then to 4. What do the controllers do when they start again?
    zh: 集群的控制器都停止了运行。在此期间，你把一个有 3 个 Pod 的 Deployment 依次扩缩到 10、0 和 4。控制器重新启动后会怎么做？
  right:
    en: They create one more Pod
    zh: 再创建一个 Pod
  wrong:
    - en: They replay the three changes in order
      zh: 按顺序重放这三次变更
    - en: They wait for another change
      zh: 等待下一次变更
    - en: They set `replicas` back to 3
      zh: 把 `replicas` 改回 3
  explanation:
    en: "A controller compares the current desired state with the actual state, and corrects the difference: 4 Pods are wanted, and 3 exist. It does not need the history of changes. This is called level-triggered, and it lets a controller recover from missed changes."
    zh: 控制器比较当前的期望状态和实际状态，并消除差异：期望 4 个 Pod，现有 3 个。它不需要知道变更的历史。这种方式称为水平触发，因此控制器即使错过了变更也能恢复。
  link: https://kubernetes.io/docs/concepts/architecture/controller/

- id: daemonset-per-node
  lesson: jobs-and-daemonsets
  text:
    en: A monitoring agent must run once on every worker node, including nodes that join later. Which kind of object fits best?
    zh: 某监控代理需要在每个工作节点上各运行一份，以后加入的节点也不例外。哪种对象最合适？
  right:
    en: DaemonSet
    zh: DaemonSet
  wrong:
    - en: Deployment
      zh: Deployment
    - en: StatefulSet
      zh: StatefulSet
    - en: Job
      zh: Job
  explanation:
    en: A DaemonSet creates one Pod for each eligible node, and follows as nodes join and leave. A Deployment or a StatefulSet runs a set number of replicas, and several may land on one node. A Job is for work that ends.
    zh: DaemonSet 为每个符合条件的节点创建一个 Pod，并随节点的加入和移除而增减。Deployment 和 StatefulSet 运行指定数量的副本，多个副本可能落在同一个节点上。Job 用于会结束的任务。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/

- id: job-runs-to-completion
  lesson: jobs-and-daemonsets
  text:
    en: A data migration must run once. If it fails or its node is lost, it should be tried again. After it succeeds, it must not start again. What should you create?
    zh: 一项数据迁移只需执行一次。如果失败或所在节点丢失，应当重试；成功之后不能再次启动。你应该创建什么？
  right:
    en: A Job with a `backoffLimit`
    zh: 设置了 `backoffLimit` 的 Job
  wrong:
    - en: "A Deployment with `replicas: 1`"
      zh: "设置了 `replicas: 1` 的 Deployment"
    - en: "A Pod with `restartPolicy: OnFailure`"
      zh: "设置了 `restartPolicy: OnFailure` 的 Pod"
    - en: A StatefulSet with one replica
      zh: 只有一个副本的 StatefulSet
  explanation:
    en: A Job creates Pods until one succeeds, and gives up after `backoffLimit` retries. Deployments and StatefulSets are for programs that keep running, so they would repeat the migration. `OnFailure` on a single Pod retries only on the same node.
    zh: Job 会不断创建 Pod，直到有一个成功，重试达到 `backoffLimit` 次后才放弃。Deployment 和 StatefulSet 面向持续运行的程序，会反复执行迁移。单个 Pod 的 `OnFailure` 只能在同一个节点上重试。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/job/

- id: cronjob-forbid-overlap
  lesson: jobs-and-daemonsets
  text:
    en: A CronJob starts a report every ten minutes, but a run sometimes takes fifteen. A run must be allowed to finish, and two must never overlap. Which setting does this?
    zh: 某个 CronJob 每十分钟生成一次报表，但有时一次要运行十五分钟。要求每次运行都能执行完，且两次运行不能重叠。应使用哪项设置？
  right:
    en: "`concurrencyPolicy: Forbid`"
    zh: "`concurrencyPolicy: Forbid`"
  wrong:
    - en: "`concurrencyPolicy: Replace`"
      zh: "`concurrencyPolicy: Replace`"
    - en: "`parallelism: 1`"
      zh: "`parallelism: 1`"
    - en: "`successfulJobsHistoryLimit: 1`"
      zh: "`successfulJobsHistoryLimit: 1`"
  explanation:
    en: With `Forbid`, the CronJob starts no new Job while the previous one is running. `Replace` would stop the running Job. `parallelism` limits the Pods within one Job, and the history limit only decides how many finished Jobs are kept.
    zh: 设为 `Forbid` 后，只要上一个 Job 还在运行，CronJob 就不会启动新的 Job。`Replace` 会终止正在运行的 Job。`parallelism` 限制的是单个 Job 内的 Pod 数量，历史限制只决定保留多少个已完成的 Job。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#concurrency-policy

- id: statefulset-stable-name
  lesson: statefulsets
  text:
    en: The StatefulSet `db` runs the Pods `db-0`, `db-1` and `db-2`. You delete `db-1`. What does the controller do?
    zh: StatefulSet `db` 运行着 `db-0`、`db-1` 和 `db-2` 三个 Pod。你删除了 `db-1`。控制器会怎么做？
  right:
    en: It recreates `db-1`
    zh: 重新创建 `db-1`
  wrong:
    - en: It creates a new Pod named `db-3`
      zh: 创建一个名为 `db-3` 的新 Pod
    - en: It creates a Pod with a random suffix
      zh: 创建一个带随机后缀的 Pod
    - en: It renames `db-2` to `db-1`, and adds a Pod
      zh: 把 `db-2` 改名为 `db-1`，再补一个 Pod
  explanation:
    en: Each Pod of a StatefulSet has a stable identity. Its replacement gets the same name and the same volume claims, although its IP address may change. Random suffixes are what ReplicaSets use, and no Pod is ever renamed.
    zh: StatefulSet 的每个 Pod 都有稳定的标识。替代它的 Pod 沿用相同的名称和卷申领，不过 IP 地址可能改变。使用随机后缀的是 ReplicaSet，而 Pod 从不会被改名。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity

- id: init-containers-run-in-order
  lesson: init-containers-and-sidecars
  text:
    en: A Pod has two regular init containers and one application container. In which order do they run?
    zh: 某个 Pod 有两个普通的 Init 容器和一个应用容器。它们按什么顺序运行？
  right:
    en: The init containers finish one by one, then the application starts
    zh: Init 容器逐个运行完毕，然后应用启动
  wrong:
    - en: The init containers run in parallel, then the application starts
      zh: Init 容器并行运行，然后应用启动
    - en: All three start together, and run side by side
      zh: 三者同时启动，并行运行
    - en: The application starts, then the init containers configure it
      zh: 应用先启动，再由 Init 容器对它进行配置
  explanation:
    en: Init containers run in the order in which they are listed, and each must exit successfully before the next starts. The application container starts only after the last one. So they suit preparation, such as downloading a file or waiting for a dependency.
    zh: Init 容器按列出的顺序运行，前一个成功退出后，下一个才会启动。最后一个结束后，应用容器才启动。因此它们适合做准备工作，例如下载文件或等待依赖就绪。
  link: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/

- id: sidecar-pattern
  lesson: init-containers-and-sidecars
  text:
    en: Which of these programs is best run as a sidecar container in the Pods of a web application?
    zh: 以下哪个程序最适合作为边车容器，运行在 Web 应用的 Pod 中？
  right:
    en: A helper that keeps each replica's local files in sync with Git
    zh: 让每个副本的本地文件与 Git 持续同步的辅助程序
  wrong:
    - en: A database that all replicas of the application share
      zh: 应用的所有副本共用的数据库
    - en: A queue worker that must scale on its own
      zh: 需要独立扩缩的队列处理程序
    - en: A script that must finish before the web server starts
      zh: 必须先于应用执行完的脚本
  explanation:
    en: A sidecar runs beside the main container for the life of the Pod, and can share its volumes and network. Every replica gets its own copy, so a shared database or a worker that scales separately needs its own Pods. A script that must finish first is a regular init container.
    zh: 边车容器在 Pod 的整个生命周期中与主容器一起运行，可以与它共享卷和网络。每个副本都有自己的边车，所以共用的数据库或需要独立扩缩的程序应放在单独的 Pod 中。必须先执行完的脚本应使用普通的 Init 容器。
  link: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/

- id: configmap-separates-settings
  lesson: configmaps
  text:
    en: A team wants to run the same image in test and in production, with a different log level and different feature flags. Which object is meant to hold these values?
    zh: 某团队希望在测试和生产环境中运行同一个镜像，但使用不同的日志级别和功能开关。哪种对象专门用来保存这类值？
  right:
    en: ConfigMap
    zh: ConfigMap
  wrong:
    - en: Secret
      zh: Secret
    - en: PersistentVolumeClaim
      zh: PersistentVolumeClaim
    - en: ServiceAccount
      zh: ServiceAccount
  explanation:
    en: A ConfigMap keeps settings that are not confidential outside the image, and Pods read them as environment variables or files. A Secret is meant for confidential values, such as passwords. A PersistentVolumeClaim requests storage, and a ServiceAccount is an identity.
    zh: ConfigMap 把非机密的配置保存在镜像之外，Pod 可以通过环境变量或文件读取。Secret 用于密码等机密数据。PersistentVolumeClaim 用于申请存储，ServiceAccount 则是一种身份。
  link: https://kubernetes.io/docs/concepts/configuration/configmap/

- id: configmap-env-needs-restart
  lesson: configmaps
  text:
    en: A container takes an environment variable from a ConfigMap. You change the value in the ConfigMap. When does the program get the new value?
    zh: 某个容器的环境变量取自 ConfigMap。你修改了 ConfigMap 中的值。程序什么时候能得到新值？
  right:
    en: When its container is next started
    zh: 在容器下一次启动时
  wrong:
    - en: As soon as the change is stored
      zh: 变更保存后立即得到
    - en: After the kubelet's next sync, in about a minute
      zh: 约一分钟后，kubelet 下一次同步时
    - en: When it next reads the variable
      zh: 在它下一次读取该变量时
  explanation:
    en: Environment variables are set when a container starts, and are not updated while it runs. Kubernetes does not restart Pods when a ConfigMap changes, so use `kubectl rollout restart`. The kubelet's periodic sync updates only ConfigMaps that are mounted as volumes.
    zh: 环境变量在容器启动时设置，运行期间不会更新。ConfigMap 变更时 Kubernetes 不会重启 Pod，所以需要运行 `kubectl rollout restart`。kubelet 的定期同步只更新以卷的形式挂载的 ConfigMap。
  link: https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically

- id: custom-resource-needs-controller
  lesson: crds-and-operators
  text:
    en: You install only a CustomResourceDefinition for the kind `Database`, then create a valid `Database` object. What happens?
    zh: 你只安装了定义 `Database` 类别的 CustomResourceDefinition，然后创建了一个合法的 `Database` 对象。会发生什么？
  right:
    en: The object is stored, and nothing else happens
    zh: 对象被保存，此外什么也不会发生
  wrong:
    - en: The object is refused until a controller is installed
      zh: 对象被拒绝，直到安装了控制器为止
    - en: The built-in controllers create Pods from its schema
      zh: 内置控制器根据它的结构定义创建 Pod
    - en: The object is refused until the API server restarts
      zh: 对象被拒绝，直到 API 服务器重启为止
  explanation:
    en: A CustomResourceDefinition adds a kind to the API without a restart, so the API server can validate and store such objects. The built-in controllers do not know what they mean. To act on them, you need a custom controller, often called an Operator.
    zh: CustomResourceDefinition 无需重启就能为 API 添加新类别，API 服务器随即可以校验并保存这类对象。但内置控制器并不理解它们的含义。要让它们产生效果，还需要定制控制器，通常称为 Operator。
  link: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/#custom-controllers

- id: owner-references-cascade
  lesson: a-pod-drifts-away
  text:
    en: When you delete a Deployment, its ReplicaSets and Pods disappear too. What does the garbage collector use to find them?
    zh: 删除 Deployment 时，它的 ReplicaSet 和 Pod 也会随之消失。垃圾收集器靠什么找到它们？
  right:
    en: Their owner references
    zh: 它们的属主引用
  wrong:
    - en: Their name prefixes
      zh: 它们的名称前缀
    - en: Their `pod-template-hash` labels
      zh: 它们的 `pod-template-hash` 标签
    - en: Their ServiceAccounts
      zh: 它们的服务账号
  explanation:
    en: "Each dependent object names its owner in `metadata.ownerReferences`: a Pod names its ReplicaSet, and the ReplicaSet its Deployment. The garbage collector deletes objects whose owners are gone, and ignores names and labels. `--cascade=orphan` removes the references and keeps the dependents."
    zh: 每个附属对象都在 `metadata.ownerReferences` 中记录自己的属主：Pod 指向 ReplicaSet，ReplicaSet 指向 Deployment。垃圾收集器会删除属主已不存在的对象，不看名称和标签。使用 `--cascade=orphan` 则只移除引用，保留附属对象。
  link: https://kubernetes.io/docs/concepts/architecture/garbage-collection/#owners-dependents

- id: finalizer-delays-deletion
  lesson: how-a-controller-works
  text:
    en: You delete an object that has an entry in `metadata.finalizers`. What does the API server do?
    zh: 你删除了一个对象，它的 `metadata.finalizers` 中有一个条目。API 服务器会怎么做？
  right:
    en: It marks the object for deletion, and keeps it until the entry is removed
    zh: 把对象标记为待删除，等该条目被移除后才真正删除
  wrong:
    - en: It refuses the request, and leaves the object unchanged
      zh: 拒绝请求，对象保持不变
    - en: It runs the entry as a command, then removes the object
      zh: 把该条目当作命令执行，然后删除对象
    - en: It removes the object at once, then notifies a controller
      zh: 立即删除对象，再通知控制器清理
  explanation:
    en: "The API server accepts the request and sets `deletionTimestamp`. A finalizer is only a key: the controller responsible for it cleans up, then removes the key. If that controller is not running, the object stays, and is often shown as `Terminating`."
    zh: API 服务器会接受请求并设置 `deletionTimestamp`。终结器只是一个键：负责它的控制器完成清理后会移除这个键。如果该控制器没有运行，对象就会一直存在，通常显示为 `Terminating`。
  link: https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/

- id: pod-phase-succeeded
  lesson: your-first-pod
  text:
    en: All containers of a Pod have exited with code 0, and will not be restarted. What is the value of the Pod's `status.phase`?
    zh: 某个 Pod 的所有容器都以退出码 0 结束，并且不会再重启。该 Pod 的 `status.phase` 是什么？
  right:
    en: "`Succeeded`"
    zh: "`Succeeded`"
  wrong:
    - en: "`Completed`"
      zh: "`Completed`"
    - en: "`Terminated`"
      zh: "`Terminated`"
    - en: "`Unknown`"
      zh: "`Unknown`"
  explanation:
    en: The five phases are `Pending`, `Running`, `Succeeded`, `Failed` and `Unknown`, which means that the Pod's state could not be obtained. `Completed` is what kubectl shows in its `STATUS` column, but it is not a phase. `Terminated` is a state of a container.
    zh: Pod 的阶段共有五种：`Pending`、`Running`、`Succeeded`、`Failed`，以及表示无法获取状态的 `Unknown`。`Completed` 是 kubectl 在 `STATUS` 列中显示的内容，并不是阶段。`Terminated` 是容器的状态。
  link: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-phase

- id: pod-graceful-termination
  lesson: your-first-pod
  text:
    en: You delete a Pod that has default settings. How is the main process of its container stopped?
    zh: 你删除了一个使用默认设置的 Pod。它的容器主进程是如何被停止的？
  right:
    en: SIGTERM comes first, then SIGKILL 30 seconds later if necessary
    zh: 先发 SIGTERM，30 秒内不退出再发 SIGKILL
  wrong:
    - en: It gets SIGKILL at once, and the Pod is removed after 30 seconds
      zh: 立即收到 SIGKILL，30 秒后 Pod 被移除
    - en: It gets SIGTERM, and may take as long as it needs
      zh: 收到 SIGTERM，之后想运行多久都可以
    - en: It gets SIGTERM only after its last connection has closed
      zh: 等最后一个连接关闭之后，才会收到 SIGTERM
  explanation:
    en: SIGTERM asks the program to finish its work and exit. When the grace period ends, any process that remains is killed. `terminationGracePeriodSeconds` sets this period, and its default is 30; Kubernetes does not track open connections.
    zh: SIGTERM 通知程序处理完手头的工作后退出。宽限期结束时，仍在运行的进程会被强制终止。宽限期由 `terminationGracePeriodSeconds` 设置，默认为 30 秒；Kubernetes 并不跟踪尚未关闭的连接。
  link: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination

- id: core-group-api-version
  lesson: api-versions
  text:
    en: "A manifest for a Deployment starts with `apiVersion: apps/v1`, but one for a Pod has only `apiVersion: v1`. Why?"
    zh: "Deployment 的清单以 `apiVersion: apps/v1` 开头，而 Pod 的清单只写 `apiVersion: v1`。为什么？"
  right:
    en: Pods are in the core API group, whose name is empty
    zh: Pod 属于核心 API 组，该组的名称为空
  wrong:
    - en: Pods are in `apps` too, which is the default API group
      zh: Pod 也属于 `apps`，而它是默认的 API 组
    - en: Pods are stable, and the prefix marks a beta API
      zh: Pod 已经稳定，而前缀表示 Beta 版 API
    - en: Pods are built in, and the prefix marks a custom resource
      zh: Pod 是内置的，而前缀表示定制资源
  explanation:
    en: "`apiVersion` has the form `GROUP/VERSION`. The oldest kinds, such as Pod, Service and ConfigMap, are in the core group, which is written without a name. Deployment is also built in and stable, but belongs to the group `apps`."
    zh: "`apiVersion` 的格式是 `GROUP/VERSION`。Pod、Service 和 ConfigMap 等最早出现的类别属于核心组，书写时不带组名。Deployment 同样是内置且稳定的类别，只是属于 `apps` 组。"
  link: https://kubernetes.io/docs/reference/using-api/#api-groups

- id: pods-survive-control-plane-outage
  lesson: two-out-of-three
  text:
    en: The only control plane node of a cluster loses power. The worker nodes are healthy. What happens to the applications on them?
    zh: 集群唯一的控制平面节点断电了，各工作节点正常。工作节点上的应用会怎样？
  right:
    en: They keep running, but cannot be scaled or updated
    zh: 继续运行，但无法扩缩或更新
  wrong:
    - en: They stop, because the kubelets lose their connection
      zh: 全部停止，因为 kubelet 失去了连接
    - en: They are evicted after five minutes
      zh: 五分钟后被驱逐
    - en: They keep running, and a worker becomes the control plane
      zh: 继续运行，并由一个工作节点接任控制平面
  explanation:
    en: Each kubelet keeps running the Pods that it already has. Every change needs the control plane, and so does an eviction from an unreachable node. A worker is never promoted automatically, so production clusters have several control plane nodes.
    zh: 各个 kubelet 会继续运行已有的 Pod。任何变更都需要控制平面，从不可达的节点上驱逐 Pod 也是如此。工作节点不会自动升级为控制平面节点，所以生产集群会配置多个控制平面节点。
  link: https://kubernetes.io/docs/tasks/debug/debug-cluster/#specific-scenarios
