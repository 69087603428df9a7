- id: scheduler-filters-scores-binds
  lesson: how-the-scheduler-decides
  text:
    en: Which steps does `kube-scheduler` take for a new Pod?
    zh: "`kube-scheduler` 处理一个新 Pod 时要经过哪些步骤？"
  right:
    en: It filters nodes, ranks them, then binds
    zh: 先过滤，再打分，最后绑定
  wrong:
    - en: It scores the nodes, pulls the image, and starts the Pod
      zh: 为节点打分，拉取镜像，然后启动 Pod
    - en: It asks all kubelets, and takes the first reply
      zh: 询问所有 kubelet，选择最先响应的
    - en: It takes the next node in turn, and binds the Pod
      zh: 按轮询顺序取下一个节点，然后绑定 Pod
  explanation:
    en: Filtering finds the nodes on which the Pod can run, and scoring ranks them. The scheduler then records the best node through the API server, which is called binding. It never contacts a kubelet, and pulling images and starting containers happen on the node.
    zh: 过滤阶段找出能运行该 Pod 的节点，打分阶段为它们排序。随后调度器通过 API 服务器记录得分最高的节点，这一步称为绑定。调度器从不联系 kubelet，拉取镜像和启动容器都在节点上完成。
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/#kube-scheduler-implementation

- id: scheduler-counts-requests
  lesson: requests-and-limits
  text:
    en: A Pod is `Pending` with the event `Insufficient cpu`, although every node uses less than 10% of its CPU. Why?
    zh: 某个 Pod 处于 `Pending` 状态，事件显示 `Insufficient cpu`，但每个节点的 CPU 使用率都不到 10%。原因是什么？
  right:
    en: Its request exceeds what other Pods' requests leave free
    zh: 扣除其他 Pod 的请求后，余量小于它的请求
  wrong:
    - en: Its limit exceeds what other Pods' limits leave free
      zh: 扣除其他 Pod 的限制后，余量小于它的限制
    - en: The scheduler's measurements of the load are out of date
      zh: 调度器掌握的负载数据已经过时
    - en: Its namespace has used up its quota
      zh: 它所在命名空间的配额已经用完
  explanation:
    en: The scheduler adds up the requests on a node, and compares the sum with the node's allocatable resources. It considers neither actual use nor limits for this. If a quota were exceeded, the Pod would not have been created at all.
    zh: 调度器把节点上的资源请求相加，再与节点的可分配资源比较，既不看实际用量，也不看资源限制。如果是超出了配额，这个 Pod 根本不会被创建。
  link: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-requests-are-scheduled

- id: node-selector-by-label
  lesson: affinity-and-taints
  text:
    en: "Some nodes have the label `disk=ssd`. Where in a Pod's manifest do you write `disk: ssd`, so that it runs only on those nodes?"
    zh: "部分节点带有 `disk=ssd` 标签。要让某个 Pod 只在这些节点上运行，应把 `disk: ssd` 写在其清单的什么位置？"
  right:
    en: "`spec.nodeSelector`"
    zh: "`spec.nodeSelector`"
  wrong:
    - en: "`spec.tolerations`"
      zh: "`spec.tolerations`"
    - en: "`metadata.labels`"
      zh: "`metadata.labels`"
    - en: "`metadata.annotations`"
      zh: "`metadata.annotations`"
  explanation:
    en: "`nodeSelector` lists labels that a node must have, and is the simplest way to restrict a Pod to certain nodes. Tolerations refer to taints, not to labels. Giving the Pod the same label or an annotation has no such effect."
    zh: "`nodeSelector` 列出节点必须具有的标签，是把 Pod 限定在特定节点上最简单的方法。容忍度针对的是污点，而不是标签。给 Pod 加上相同的标签或注解不会有这种效果。"
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodeselector

- id: preferred-affinity-falls-back
  lesson: affinity-and-taints
  text:
    en: A Pod has a node affinity for `zone-a`, of the type `preferredDuringSchedulingIgnoredDuringExecution`. That zone is full, and `zone-b` has room. What happens?
    zh: 某个 Pod 对 `zone-a` 设置了 `preferredDuringSchedulingIgnoredDuringExecution` 类型的节点亲和性。该可用区已满，而 `zone-b` 还有空间。会发生什么？
  right:
    en: It is placed in `zone-b` at once
    zh: 它立即被调度到 `zone-b`
  wrong:
    - en: It stays `Pending` until `zone-a` has room
      zh: 它保持 `Pending`，直到 `zone-a` 有空间
    - en: It is placed in `zone-b` after a five-minute wait
      zh: 它等待五分钟后被调度到 `zone-b`
    - en: It replaces a Pod in `zone-a`
      zh: 它顶替 `zone-a` 中的一个 Pod
  explanation:
    en: A preferred rule only raises the score of matching nodes. If none of them fits, the scheduler chooses another node without waiting. Only a required rule can leave a Pod `Pending`.
    zh: 偏好规则只会提高匹配节点的得分。如果这些节点都容纳不下，调度器会直接选择其他节点，不会等待。只有硬性规则才可能让 Pod 停留在 `Pending` 状态。
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#node-affinity

- id: node-label-removed
  lesson: affinity-and-taints
  text:
    en: A Deployment's Pod has a required node affinity for the label `tier=fast`, and runs on a node with that label. You remove the label from the node. What happens to the Pod?
    zh: 某个 Deployment 的 Pod 设置了硬性节点亲和性，要求标签 `tier=fast`，并已运行在带有该标签的节点上。你移除了节点的这个标签。Pod 会怎样？
  right:
    en: It keeps running on that node
    zh: 继续在该节点上运行
  wrong:
    - en: It is evicted at once
      zh: 立即被驱逐
    - en: It is evicted after 300 seconds
      zh: 300 秒后被驱逐
    - en: It stays, but is marked as not ready
      zh: 留在原处，但被标记为未就绪
  explanation:
    en: "Node affinity applies when a Pod is placed, as the field's name says: `requiredDuringSchedulingIgnoredDuringExecution`. A later change to the node's labels does not affect a running Pod. Its replacement would need a matching node again."
    zh: 节点亲和性在调度 Pod 时起作用，字段名 `requiredDuringSchedulingIgnoredDuringExecution` 正是这个意思。之后节点标签再变化，不会影响正在运行的 Pod。不过，替代它的新 Pod 仍然需要匹配的节点。
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#node-affinity

- id: toleration-does-not-attract
  lesson: affinity-and-taints
  text:
    en: You taint one node with `team=data:NoSchedule`, and give a Pod a matching toleration. The other workers have no taints, and all have room. Where can the Pod be placed?
    zh: 你给一个节点添加了污点 `team=data:NoSchedule`，并为某个 Pod 设置了匹配的容忍度。其他工作节点没有污点，所有节点都有空间。这个 Pod 可能被调度到哪里？
  right:
    en: On any of the workers
    zh: 任意一个工作节点
  wrong:
    - en: Only on the tainted node
      zh: 只能是有污点的节点
    - en: Only on the other workers
      zh: 只能是其他工作节点
    - en: On another worker only if the tainted node is full
      zh: 仅当有污点的节点已满时，才会去其他节点
  explanation:
    en: A toleration allows a Pod onto a tainted node, but does not attract it there. To dedicate nodes, combine a taint, which keeps other Pods out, with a node selector or node affinity, which keeps yours in.
    zh: 容忍度只是允许 Pod 调度到有污点的节点，并不会把它吸引过去。要让节点专用，需要两者结合：用污点挡住其他 Pod，再用节点选择算符或节点亲和性把自己的 Pod 限定在这些节点上。
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#example-use-cases

- id: noexecute-evicts
  lesson: pull-the-plug
  text:
    en: Which taint effect also removes Pods that already run on the node and have no matching toleration?
    zh: 哪种污点效果还会移除已在节点上运行、且没有匹配容忍度的 Pod？
  right:
    en: "`NoExecute`"
    zh: "`NoExecute`"
  wrong:
    - en: "`NoSchedule`"
      zh: "`NoSchedule`"
    - en: "`PreferNoSchedule`"
      zh: "`PreferNoSchedule`"
    - en: "`Evict`"
      zh: "`Evict`"
  explanation:
    en: "`NoExecute` keeps new Pods away, and evicts running Pods that do not tolerate it. `NoSchedule` affects only new Pods, and `PreferNoSchedule` is its soft form. These three are the only effects."
    zh: "`NoExecute` 既阻止新的 Pod，也会驱逐不能容忍它的现有 Pod。`NoSchedule` 只影响新的 Pod，`PreferNoSchedule` 是它的软性版本。污点效果只有这三种。"
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#concepts

- id: anti-affinity-one-per-node
  lesson: affinity-and-taints
  text:
    en: "A Deployment has four replicas, and a required Pod anti-affinity against its own label with `topologyKey: kubernetes.io/hostname`. Three nodes are available, all with plenty of room. What is the result?"
    zh: "某个 Deployment 有四个副本，并针对自身的标签设置了硬性 Pod 反亲和性，其中 `topologyKey: kubernetes.io/hostname`。可用的节点有三个，空间都很充足。结果是什么？"
  right:
    en: Three Pods run, and one stays `Pending`
    zh: 三个 Pod 运行，一个保持 `Pending`
  wrong:
    - en: Four Pods run, two of them on one node
      zh: 四个 Pod 都运行，其中两个在同一节点上
    - en: One Pod runs, and three stay `Pending`
      zh: 一个 Pod 运行，三个保持 `Pending`
    - en: No Pod runs until a fourth node joins
      zh: 第四个节点加入之前，没有 Pod 运行
  explanation:
    en: With this topology key, each node is one domain, and the rule allows only one of these Pods in each. The scheduler places the Pods one at a time, so three get a node and the fourth waits. A preferred rule would let two share a node.
    zh: 使用这个拓扑键时，每个节点就是一个拓扑域，而规则只允许每个域中有一个这样的 Pod。调度器逐个调度 Pod，所以三个分到了节点，第四个只能等待。如果改用偏好规则，两个 Pod 就可以共用一个节点。
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity

- id: topology-spread-zones
  lesson: affinity-and-taints
  text:
    en: Nine replicas must be placed in three zones, so that the numbers per zone differ by at most one. Which feature expresses this?
    zh: 九个副本要分布到三个可用区，且各可用区的副本数最多相差一个。哪项功能可以表达这个要求？
  right:
    en: A topology spread constraint
    zh: Pod 拓扑分布约束
  wrong:
    - en: A required Pod anti-affinity
      zh: 硬性 Pod 反亲和性
    - en: A required node affinity
      zh: 硬性节点亲和性
    - en: A PodDisruptionBudget for each zone
      zh: 每个可用区一个 PodDisruptionBudget
  explanation:
    en: A topology spread constraint limits the difference between domains with `maxSkew`, here 1. Required anti-affinity by zone would allow only one replica in each. Node affinity chooses zones without counting Pods, and a PodDisruptionBudget limits evictions.
    zh: 拓扑分布约束用 `maxSkew` 限制各拓扑域之间的数量差，这里应设为 1。按可用区设置硬性反亲和性，每个可用区就只能有一个副本。节点亲和性只选择可用区，不统计 Pod 数量；PodDisruptionBudget 限制的是驱逐。
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/

- id: priority-preemption
  lesson: how-the-scheduler-decides
  text:
    en: All nodes are full of Pods with priority 0. You create a Pod whose PriorityClass has the value 1000 and otherwise default settings. What does the scheduler do?
    zh: 所有节点都被优先级为 0 的 Pod 占满。你创建了一个 Pod，它的 PriorityClass 值为 1000，其余设置均为默认。调度器会怎么做？
  right:
    en: It evicts Pods to make room
    zh: 驱逐部分 Pod，腾出空间
  wrong:
    - en: It waits until a running Pod ends by itself
      zh: 等待某个正在运行的 Pod 自行结束
    - en: It lowers the requests of the running Pods
      zh: 调低正在运行的 Pod 的资源请求
    - en: It overcommits the least busy node
      zh: 让最空闲的节点超额分配
  explanation:
    en: "When no node fits, the scheduler looks for one where removing Pods of lower priority would make room. This is called preemption. The Pod would only wait at the front of the queue if its class had `preemptionPolicy: Never`."
    zh: "没有合适的节点时，调度器会寻找这样的节点：移除其上优先级较低的 Pod 就能腾出空间。这称为抢占。只有 PriorityClass 设置了 `preemptionPolicy: Never`，Pod 才会只排在队列前面等待。"
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#preemption

- id: node-name-bypasses-scheduler
  lesson: how-the-scheduler-decides
  text:
    en: "You create a Pod with `nodeName: worker-1`. That node has room, but also a `NoSchedule` taint that the Pod does not tolerate. What happens?"
    zh: "你创建了一个写有 `nodeName: worker-1` 的 Pod。该节点有空间，但带有一个此 Pod 不能容忍的 `NoSchedule` 污点。会发生什么？"
  right:
    en: The Pod starts on `worker-1`
    zh: Pod 在 `worker-1` 上启动
  wrong:
    - en: The Pod stays `Pending` until the taint is removed
      zh: Pod 保持 `Pending`，直到污点被移除
    - en: The Pod starts on another node
      zh: Pod 在另一个节点上启动
    - en: The API server refuses it
      zh: API 服务器拒绝创建
  explanation:
    en: A Pod that already has a `nodeName` bypasses the scheduler, and the kubelet of that node runs it. `NoSchedule` is enforced only by the scheduler. To choose a node and keep the scheduler's checks, use a node selector or node affinity.
    zh: 已经设置了 `nodeName` 的 Pod 会绕过调度器，直接由该节点的 kubelet 运行。而 `NoSchedule` 只由调度器检查。如果既要指定节点，又要保留调度器的检查，应使用节点选择算符或节点亲和性。
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename

- id: scheduler-name-unmatched
  lesson: how-the-scheduler-decides
  text:
    en: "A Pod has `schedulerName: batch-scheduler`, but only the default scheduler runs in the cluster. What happens?"
    zh: "某个 Pod 设置了 `schedulerName: batch-scheduler`，但集群中只运行着默认调度器。会发生什么？"
  right:
    en: It stays `Pending`, with no scheduling events
    zh: 它保持 `Pending`，没有任何调度事件
  wrong:
    - en: It stays `Pending`, with a `FailedScheduling` event
      zh: 它保持 `Pending`，并有 `FailedScheduling` 事件
    - en: The default scheduler takes it after a timeout
      zh: 超时之后由默认调度器接手
    - en: The API server refuses the unknown name
      zh: API 服务器拒绝这个未知的名称
  explanation:
    en: A cluster can run several schedulers, and each handles only the Pods that name it. The API server does not check the name, and there is no fallback. No scheduler tries this Pod, so none reports a failure.
    zh: 一个集群可以运行多个调度器，每个调度器只处理指定了自己名称的 Pod。API 服务器不检查这个名称，也没有回退机制。没有调度器尝试调度这个 Pod，自然也就不会报告失败。
  link: https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/

- id: scheduler-does-not-rebalance
  lesson: pull-the-plug
  text:
    en: Six replicas of a Deployment run on two busy nodes. You add an empty third node to the cluster. What does the default scheduler do with these replicas?
    zh: 某个 Deployment 的六个副本运行在两个繁忙的节点上。你向集群添加了第三个空节点。默认调度器会如何处理这些副本？
  right:
    en: It leaves all six in place
    zh: 让它们全部留在原处
  wrong:
    - en: It moves two of them, with their memory
      zh: 把其中两个连同内存状态一起迁移过去
    - en: It deletes two, so that they are recreated there
      zh: 删除其中两个，让它们在新节点上重建
    - en: It moves each at its next container restart
      zh: 在各自的容器下次重启时迁移
  explanation:
    en: The scheduler handles only Pods that have no node, and a Pod stays on its node for life. The new node is used when new Pods are created, for example by `kubectl rollout restart`. A separate tool, the descheduler, can evict Pods to restore the balance.
    zh: 调度器只处理还没有节点的 Pod，而 Pod 一生都留在同一个节点上。只有创建新的 Pod 时才会用到新节点，例如运行 `kubectl rollout restart` 之后。独立的工具 descheduler 可以通过驱逐 Pod 来恢复均衡。
  link: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-lifetime

- id: qos-guaranteed
  lesson: requests-and-limits
  text:
    en: What gives a Pod the QoS class `Guaranteed`?
    zh: 满足什么条件时，Pod 的 QoS 类是 `Guaranteed`？
  right:
    en: CPU and memory limits equal the requests in all containers
    zh: 所有容器的 CPU、内存请求与限制相等
  wrong:
    - en: Every container has CPU and memory requests, and no limits
      zh: 每个容器都有 CPU 和内存请求，且没有限制
    - en: One container has requests below its limits
      zh: 有一个容器的请求低于其限制
    - en: It has the highest priority in the cluster
      zh: 它具有集群中最高的优先级
  explanation:
    en: Kubernetes derives the QoS class from requests and limits, and priority plays no part. A Pod with none at all is `BestEffort`, and one that has some but does not meet this rule is `Burstable`. `Guaranteed` Pods are the least likely to be evicted when a node is short of memory.
    zh: Kubernetes 根据资源请求和限制确定 QoS 类，与优先级无关。完全没有设置的 Pod 是 `BestEffort`，设置了但不满足上述条件的是 `Burstable`。节点内存不足时，`Guaranteed` 的 Pod 最不容易被驱逐。
  link: https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/#guaranteed

- id: pod-affinity-colocates
  lesson: affinity-and-taints
  text:
    en: Each web server must be placed on a node that already runs a replica of the cache, whichever nodes those are. Which field expresses this?
    zh: 每个 Web 服务器都必须调度到已经运行着缓存副本的节点上，不论具体是哪些节点。哪个字段可以表达这个要求？
  right:
    en: "`podAffinity`"
    zh: "`podAffinity`"
  wrong:
    - en: "`nodeAffinity`"
      zh: "`nodeAffinity`"
    - en: "`podAntiAffinity`"
      zh: "`podAntiAffinity`"
    - en: "`nodeName`"
      zh: "`nodeName`"
  explanation:
    en: Pod affinity selects nodes by the labels of the Pods that run there, so it follows the cache wherever that was placed. Anti-affinity does the opposite. Node affinity looks only at the nodes' own labels, and `nodeName` names one fixed node.
    zh: Pod 亲和性根据节点上已有 Pod 的标签来选择节点，因此无论缓存在哪里都能跟随。反亲和性的作用正好相反。节点亲和性只看节点自身的标签，`nodeName` 则指定一个固定的节点。
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity

- id: cpu-millicores
  lesson: requests-and-limits
  text:
    en: "A container specifies `cpu: 250m`. How much is that on a node with eight CPUs?"
    zh: "某个容器写着 `cpu: 250m`。在一个有八个 CPU 的节点上，这相当于多少？"
  right:
    en: A quarter of one CPU
    zh: 四分之一个 CPU
  wrong:
    - en: A quarter of the node's CPUs
      zh: 节点全部 CPU 的四分之一
    - en: 250 MHz of clock speed
      zh: 250 MHz 的主频
    - en: Two and a half CPUs
      zh: 两个半 CPU
  explanation:
    en: The suffix `m` means thousandths, so `1000m` is one physical or virtual core, and `250m` equals `0.25`. It is an absolute amount, which means the same on a small node and on a large one.
    zh: 后缀 `m` 表示千分之一，所以 `1000m` 是一个物理核或虚拟核，`250m` 等于 `0.25`。这是一个绝对数量，在小节点和大节点上含义相同。
  link: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#meaning-of-cpu
