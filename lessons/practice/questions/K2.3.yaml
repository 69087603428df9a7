- id: new-cluster-not-ready
  lesson: not-ready
  text:
    en: "`kubeadm init` has just succeeded. The control plane Pods are running, but the node stays `NotReady` and the CoreDNS Pods stay `Pending`. Which step is most likely missing?"
    zh: "`kubeadm init` 刚刚成功完成。控制平面的 Pod 都在运行，但节点一直是 `NotReady`，CoreDNS 的 Pod 一直是 `Pending`。最可能缺少哪一步？"
  right:
    en: Installing a network add-on
    zh: 安装网络插件
  wrong:
    - en: Installing a container runtime
      zh: 安装容器运行时
    - en: Joining a worker node
      zh: 加入一个工作节点
    - en: Removing the control plane taint
      zh: 移除控制平面污点
  explanation:
    en: kubeadm does not install a Pod network, and the kubelet reports `NotReady` until one is configured. The runtime must already work, since the control plane Pods run. CoreDNS tolerates the control plane taint, and needs no worker node.
    zh: kubeadm 不会安装 Pod 网络，而在网络配置好之前，kubelet 会一直报告 `NotReady`。控制平面的 Pod 已在运行，说明运行时没有问题。CoreDNS 能容忍控制平面污点，也不需要工作节点。
  link: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#pod-network

- id: silent-node-first-check
  lesson: repair-the-control-plane
  text:
    en: One worker of a kubeadm cluster is `NotReady`, and all its conditions have the reason `NodeStatusUnknown`. You can still log in to it. Which command there is most likely to show the cause?
    zh: kubeadm 集群中的一个工作节点处于 `NotReady`，各项状况的原因都是 `NodeStatusUnknown`。你仍能登录该节点。在节点上运行哪条命令最可能找到原因？
  right:
    en: "`journalctl -u kubelet`"
    zh: "`journalctl -u kubelet`"
  wrong:
    - en: "`journalctl -u kube-proxy`"
      zh: "`journalctl -u kube-proxy`"
    - en: "`kubectl logs -n kube-system kubelet`"
      zh: "`kubectl logs -n kube-system kubelet`"
    - en: "`kubeadm config print init-defaults`"
      zh: "`kubeadm config print init-defaults`"
  explanation:
    en: "`NodeStatusUnknown` means that the kubelet has stopped reporting to the API server. The kubelet is a systemd service, not a Pod, so its log is in the journal. kube-proxy does not report node status, and kubeadm's defaults say nothing about this node."
    zh: "`NodeStatusUnknown` 表示 kubelet 不再向 API 服务器汇报状态。kubelet 是 systemd 服务而不是 Pod，所以它的日志要用 `journalctl` 查看。kube-proxy 不汇报节点状态，kubeadm 的默认配置也反映不了这个节点的情况。"
  link: https://kubernetes.io/docs/tasks/debug/debug-cluster/

- id: inspect-without-api-server
  lesson: repair-the-control-plane
  text:
    en: The only API server of a kubeadm cluster crashes at every start. Which tool on the control plane node can show the output of its container?
    zh: kubeadm 集群中唯一的 API 服务器每次启动都会崩溃。在控制平面节点上，哪个工具能显示其容器的输出？
  right:
    en: "`crictl`"
    zh: "`crictl`"
  wrong:
    - en: "`kubectl`"
      zh: "`kubectl`"
    - en: "`etcdctl`"
      zh: "`etcdctl`"
    - en: "`helm`"
      zh: "`helm`"
  explanation:
    en: "`crictl` talks directly to the node's container runtime, so `crictl ps -a` and `crictl logs` work without an API server. kubectl and Helm send their requests to the API server. `etcdctl` reads etcd, which holds no container logs."
    zh: "`crictl` 直接与节点上的容器运行时通信，所以没有 API 服务器也能使用 `crictl ps -a` 和 `crictl logs`。kubectl 和 Helm 的请求都要发给 API 服务器。`etcdctl` 读取的是 etcd，其中没有容器日志。"
  link: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/

- id: old-join-command-fails
  lesson: it-will-not-join
  text:
    en: You add a worker with the `kubeadm join` command that was printed when the cluster was created last week. The machine can reach the API server, but the command waits and then fails. What is the most likely cause?
    zh: 你用上周创建集群时输出的 `kubeadm join` 命令添加工作节点。这台机器能访问 API 服务器，但命令等待一段时间后失败了。最可能的原因是什么？
  right:
    en: Its bootstrap token is too old
    zh: 引导令牌超出了有效期
  wrong:
    - en: The cluster's CA certificate has expired
      zh: 集群的 CA 证书已经过期
    - en: Another node has already used the token
      zh: 令牌已经被另一个节点用过
    - en: No Node object was created in advance
      zh: 没有预先创建 Node 对象
  explanation:
    en: By default, a bootstrap token is valid for 24 hours, and any number of nodes can use it in that time. `kubeadm token create --print-join-command` prints a new command. The CA certificate is valid for ten years, and the kubelet creates its own Node object.
    zh: 引导令牌默认的有效期是 24 小时，在此期间可供任意多个节点使用。`kubeadm token create --print-join-command` 会输出一条新的命令。CA 证书的有效期是十年，Node 对象则由 kubelet 自行创建。
  link: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-token/

- id: service-without-endpoints
  lesson: nobody-lives-here
  text:
    en: An application's Pods are running and ready in the namespace of its Service, but `kubectl describe service` lists no endpoints. What is the most likely cause?
    zh: 应用的 Pod 与其 Service 位于同一命名空间，都在运行且已就绪，但 `kubectl describe service` 没有列出任何端点。最可能的原因是什么？
  right:
    en: Its selector does not match their labels
    zh: 选择算符和标签不匹配
  wrong:
    - en: The Service and the Deployment have different names
      zh: Service 与 Deployment 的名称不同
    - en: kube-proxy is not running on the Pods' nodes
      zh: Pod 所在节点上的 kube-proxy 没有运行
    - en: A NetworkPolicy blocks traffic to the Pods
      zh: NetworkPolicy 阻止了发往 Pod 的流量
  explanation:
    en: The control plane builds a Service's EndpointSlices from the Pods that match its selector. The names of the objects play no part. A broken kube-proxy or a NetworkPolicy can stop traffic, but the endpoints would still be listed.
    zh: 控制平面根据与选择算符匹配的 Pod 生成 Service 的 EndpointSlice，与对象的名称无关。kube-proxy 故障或 NetworkPolicy 可能导致流量不通，但端点仍会被列出。
  link: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/

- id: addresses-work-names-fail
  lesson: coredns
  text:
    en: Pods in all namespaces can reach Services by IP address, but no longer by name. What should you check first?
    zh: 所有命名空间的 Pod 都能通过 IP 地址访问 Service，却无法再通过名称访问。首先应该检查什么？
  right:
    en: The CoreDNS Pods in `kube-system`
    zh: "`kube-system` 中的 CoreDNS Pod"
  wrong:
    - en: The file `/etc/hosts` on each node
      zh: 各节点上的 `/etc/hosts` 文件
    - en: The rules of the Ingress controller
      zh: Ingress 控制器的规则
    - en: The target ports of the Services
      zh: 各个 Service 的目标端口
  explanation:
    en: "Connections by address work, so the Services and their ports are fine, and only name resolution fails. CoreDNS answers those queries: check that its Pods are ready, and read their logs. Service names are not kept in `/etc/hosts`, and an Ingress controller is not involved."
    zh: 通过地址可以连通，说明 Service 及其端口都正常，出问题的只是域名解析。这些查询由 CoreDNS 应答，应检查其 Pod 是否就绪并查看日志。Service 名称不保存在 `/etc/hosts` 中，也与 Ingress 控制器无关。
  link: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/

- id: load-balancer-stays-pending
  lesson: nodeport-and-loadbalancer
  text:
    en: On a kubeadm cluster on your own servers, the `EXTERNAL-IP` of a LoadBalancer Service has been `<pending>` for an hour. What is the most likely cause?
    zh: 在自有服务器上的 kubeadm 集群中，某个 LoadBalancer Service 的 `EXTERNAL-IP` 一个小时后仍是 `<pending>`。最可能的原因是什么？
  right:
    en: No controller is installed that provides such addresses
    zh: 没有安装能提供这类地址的控制器
  wrong:
    - en: None of the Pods behind the Service is ready
      zh: 该 Service 后面没有任何就绪的 Pod
    - en: No Ingress object refers to the Service yet
      zh: 还没有 Ingress 对象引用该 Service
    - en: No public DNS record points to the cluster yet
      zh: 还没有公网 DNS 记录指向该集群
  explanation:
    en: Kubernetes does not include a load balancer. In a cloud, the provider's controller creates one and writes its address into the Service; on your own servers, you need an add-on such as MetalLB. The Service needs no ready Pods, Ingress or DNS record to get an address.
    zh: Kubernetes 本身不带负载均衡器。在云上，云厂商的控制器会创建负载均衡器并把地址写入 Service；在自有服务器上则需要 MetalLB 之类的插件。Service 获得地址并不需要就绪的 Pod、Ingress 或 DNS 记录。
  link: https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer

- id: ingress-without-controller
  lesson: ingress
  text:
    en: You create the first Ingress in a new cluster. Its backend Service works, but the Ingress gets no address and nothing answers for its host. What is most likely missing?
    zh: 你在新集群中创建了第一个 Ingress。它的后端 Service 工作正常，但 Ingress 一直没有地址，访问其主机名也没有任何响应。最可能缺少什么？
  right:
    en: A controller for its class
    zh: 实现其 IngressClass 且正在运行的控制器
  wrong:
    - en: A TLS Secret for its host name
      zh: 对应其主机名的 TLS Secret
    - en: A NetworkPolicy that allows ingress traffic
      zh: 允许入站流量的 NetworkPolicy
    - en: An external IP address on the backend Service
      zh: 后端 Service 的外部 IP 地址
  explanation:
    en: An Ingress is only a set of rules. An Ingress controller must read them and serve the requests, and Kubernetes does not start one by itself. TLS is optional, a NetworkPolicy does not affect the address, and the backend needs no external address.
    zh: Ingress 只是一组规则，必须由 Ingress 控制器读取并处理请求，而 Kubernetes 不会自行启动这种控制器。TLS 是可选的，NetworkPolicy 不影响地址的分配，后端也不需要外部地址。
  link: https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/

- id: kubectl-tries-localhost
  lesson: not-ready
  text:
    en: On a new laptop, kubectl prints `The connection to the server localhost:8080 was refused`. Your colleagues can use the cluster. What is the most likely cause?
    zh: 在一台新笔记本电脑上，kubectl 输出 `The connection to the server localhost:8080 was refused`，而同事们都能正常使用集群。最可能的原因是什么？
  right:
    en: kubectl has found no kubeconfig
    zh: kubectl 没有找到 kubeconfig
  wrong:
    - en: Your user has no RoleBinding
      zh: 你的用户没有 RoleBinding
    - en: Your client certificate has expired
      zh: 你的客户端证书已经过期
    - en: kubectl is older than the API server
      zh: kubectl 的版本比 API 服务器旧
  explanation:
    en: Without a kubeconfig, kubectl does not know the cluster's address and falls back to `localhost:8080`. Put the file at `~/.kube/config`, or set `KUBECONFIG`. Problems with certificates, permissions or versions would show only after kubectl has reached the real server.
    zh: 没有 kubeconfig 时，kubectl 不知道集群的地址，会退而使用 `localhost:8080`。应把该文件放到 `~/.kube/config`，或设置 `KUBECONFIG`。证书、权限或版本方面的问题，要等 kubectl 连上真正的服务器后才会出现。
  link: https://kubernetes.io/docs/tasks/debug/debug-cluster/troubleshoot-kubectl/

- id: node-disk-pressure
  lesson: requests-and-limits
  text:
    en: A node has the condition `DiskPressure=True`. What does its kubelet do about it?
    zh: 某节点出现了 `DiskPressure=True` 状况。该节点的 kubelet 会如何处理？
  right:
    en: It deletes unused images, and evicts Pods if that is not enough
    zh: 删除未使用的镜像，如果还不够就驱逐 Pod
  wrong:
    - en: It slows down the containers that write the most
      zh: 限制写入最多的那些容器的磁盘写入速度
    - en: It moves the largest containers to another node
      zh: 把最大的容器连同文件一起迁移到其他节点
    - en: It only reports the condition, and waits for an administrator
      zh: 只报告这一状况，等待管理员处理
  explanation:
    en: "`DiskPressure` means that the node is short of disk space or inodes. The kubelet first removes dead containers and unused images, and then evicts Pods. It does not throttle writes, and containers never move: a controller may create a replacement Pod elsewhere."
    zh: "`DiskPressure` 表示节点的磁盘空间或 inode 不足。kubelet 会先清理已终止的容器和未使用的镜像，然后才驱逐 Pod。它不会限制写入速度，容器也不会迁移，只可能由控制器在别处创建替代的 Pod。"
  link: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/

- id: network-policy-not-enforced
  lesson: network-policies
  text:
    en: You apply a correct deny-all NetworkPolicy, the only one in its namespace. The API server accepts it, but all Pods there still accept new connections from other Pods. What is the most likely cause?
    zh: 你应用了一条正确的“全部拒绝”NetworkPolicy，它是该命名空间中唯一的策略。API 服务器接受了它，但其中所有 Pod 仍能接受来自其他 Pod 的新连接。最可能的原因是什么？
  right:
    en: The network plugin does not enforce policies
    zh: 网络插件不执行网络策略
  wrong:
    - en: The Pods must be restarted before a policy applies
      zh: Pod 必须重启后策略才会生效
    - en: kube-proxy does not run in IPVS mode
      zh: kube-proxy 没有以 IPVS 模式运行
    - en: The policy has not been bound with a RoleBinding
      zh: 该策略还没有用 RoleBinding 绑定
  explanation:
    en: The API server stores a NetworkPolicy even if nothing implements it. Enforcement is the job of the network plugin, such as Calico or Cilium, not of kube-proxy. A policy applies to running Pods too, and needs no binding.
    zh: 即使没有任何组件实现 NetworkPolicy，API 服务器也会照常存储它。执行策略的是 Calico、Cilium 等网络插件，而不是 kube-proxy。策略对运行中的 Pod 同样有效，也不需要绑定。
  link: https://kubernetes.io/docs/concepts/services-networking/network-policies/#prerequisites
