- id: pod-network-model
  lesson: cut-off
  text:
    en: Two Pods run on different nodes of a Linux cluster. According to the Kubernetes network model, how can one reach the other?
    zh: 两个 Pod 运行在同一个 Linux 集群的不同节点上。按照 Kubernetes 网络模型，其中一个如何访问另一个？
  right:
    en: Directly at its own IP address, without any address translation
    zh: 直接访问对方自己的 IP 地址，中间无需任何地址转换
  wrong:
    - en: Only through a Service that selects the other Pod
      zh: 只能通过选中对方的 Service 来访问
    - en: Only through a port that is published on the other Pod's node
      zh: 只能通过对方所在节点上发布的端口来访问
    - en: Through the API server, which relays traffic between nodes
      zh: 通过 API 服务器访问，由它在节点之间中转流量
  explanation:
    en: Every Pod has its own IP address in the cluster, and Pods can reach each other at these addresses without NAT, on any node. A Service adds a stable name and address, but is not needed for the connection. The API server does not carry traffic between Pods.
    zh: 每个 Pod 在集群中都有自己的 IP 地址，无论位于哪个节点，Pod 之间都能用这些地址直接通信，无需 NAT。Service 提供稳定的名称和地址，但不是建立连接的前提。API 服务器不转发 Pod 之间的流量。
  link: https://kubernetes.io/docs/concepts/services-networking/

- id: cni-sets-up-pod-interface
  lesson: cri-cni-csi
  text:
    en: A new Pod is starting on a node. What creates its network interface and assigns its IP address?
    zh: 一个新 Pod 正在节点上启动。是什么为它创建网络接口并分配 IP 地址？
  right:
    en: A CNI plugin, called by the container runtime
    zh: CNI 插件，由容器运行时调用
  wrong:
    - en: kube-proxy, called by the kubelet
      zh: kube-proxy，由 kubelet 调用
    - en: CoreDNS, when it registers the Pod's name
      zh: CoreDNS，在登记 Pod 名称时完成
    - en: The scheduler, when it binds the Pod to the node
      zh: 调度器，在把 Pod 绑定到节点时完成
  explanation:
    en: The container runtime calls a plugin through the Container Network Interface (CNI), and the plugin sets up the Pod's interface and address. Calico, Cilium and flannel provide such plugins. kube-proxy handles Service addresses, CoreDNS answers name queries, and the scheduler only chooses the node.
    zh: 容器运行时通过容器网络接口（CNI）调用插件，由插件配置 Pod 的网络接口和地址。Calico、Cilium 和 flannel 都提供这类插件。kube-proxy 处理 Service 地址，CoreDNS 应答域名查询，调度器只负责选择节点。
  link: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/

- id: service-address-rewritten-on-node
  lesson: nobody-lives-here
  text:
    en: A cluster runs kube-proxy in iptables mode. A Pod connects to the virtual IP address of a Service. Where is the destination changed to that of a backend Pod?
    zh: 集群中的 kube-proxy 以 iptables 模式运行。某个 Pod 连接一个 Service 的虚拟 IP 地址。目标地址是在哪里被改成后端 Pod 地址的？
  right:
    en: In the kernel of the client's node
    zh: 在客户端所在节点的内核中
  wrong:
    - en: In the kube-proxy process, which relays each packet
      zh: 在 kube-proxy 进程中，由它中转每个数据包
    - en: In the kernel of a control plane node
      zh: 在控制平面节点的内核中
    - en: In the answer of the cluster DNS
      zh: 在集群 DNS 的应答中
  explanation:
    en: kube-proxy writes packet rules on every node, and the kernel of the client's node uses them to choose a backend and rewrite the destination. The packets do not pass through the kube-proxy process or the control plane. DNS returns only the virtual address.
    zh: kube-proxy 在每个节点上写入数据包规则，客户端所在节点的内核按这些规则选择后端并改写目标地址。数据包既不经过 kube-proxy 进程，也不经过控制平面。DNS 返回的只是虚拟地址。
  link: https://kubernetes.io/docs/reference/networking/virtual-ips/

- id: default-service-type
  lesson: nobody-lives-here
  text:
    en: You apply a Service manifest that has a selector and a port, but no `type`. What do you get?
    zh: 你应用了一份 Service 清单，其中有选择算符和端口，但没有 `type`。结果是什么？
  right:
    en: A ClusterIP Service, for clients inside the cluster
    zh: ClusterIP Service，供集群内的客户端访问
  wrong:
    - en: A NodePort Service, with a randomly chosen port
      zh: NodePort Service，端口随机分配
    - en: A LoadBalancer Service, when in a cloud
      zh: 在云上是 LoadBalancer Service
    - en: A validation error, because the field is required
      zh: 校验错误，因为这个字段是必填的
  explanation:
    en: "The default type is `ClusterIP`: the Service gets a virtual address that is meant for use inside the cluster. `NodePort` and `LoadBalancer` add access from outside, and you must ask for them, also in a cloud."
    zh: 默认类型是 `ClusterIP`：Service 会得到一个供集群内部使用的虚拟地址。`NodePort` 和 `LoadBalancer` 在此基础上提供外部访问，必须显式指定，在云上也是如此。
  link: https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types

- id: node-port-on-every-node
  lesson: nodeport-and-loadbalancer
  text:
    en: A NodePort Service has the node port 30080 and otherwise default settings. Its only Pod runs on `worker-1`. What happens to a request to port 30080 of `worker-2`?
    zh: 一个 NodePort Service 的节点端口是 30080，其余均为默认设置。它唯一的 Pod 运行在 `worker-1` 上。发往 `worker-2` 的 30080 端口的请求会怎样？
  right:
    en: It reaches the Pod anyway
    zh: 照样转发给那个 Pod
  wrong:
    - en: It is refused, because `worker-2` has no such Pod
      zh: 被拒绝，因为 `worker-2` 上没有这样的 Pod
    - en: It gets an HTTP redirect to `worker-1`
      zh: 收到指向 `worker-1` 的 HTTP 重定向
    - en: It waits until a Pod is started on `worker-2`
      zh: 一直等到 `worker-2` 上启动一个 Pod
  explanation:
    en: Every node accepts traffic on the node port and, by default, forwards it to any ready Pod of the Service. This happens at the packet level, so the client sees no redirect. Requests to a Service do not start Pods.
    zh: 每个节点都在节点端口上接收流量，并且默认会把它转发给该 Service 的任意一个就绪 Pod。转发发生在数据包层面，客户端看不到重定向。发往 Service 的请求也不会触发 Pod 启动。
  link: https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport

- id: service-port-and-target-port
  lesson: nobody-lives-here
  text:
    en: An application listens on port 8080 in its Pods. Other Pods should reach it at `http://shop:80`. Which ports does the Service `shop` need?
    zh: 某应用在 Pod 中监听 8080 端口，其他 Pod 需要通过 `http://shop:80` 访问它。Service `shop` 的端口应如何设置？
  right:
    en: "`port: 80` and `targetPort: 8080`"
    zh: "`port: 80` 和 `targetPort: 8080`"
  wrong:
    - en: "`port: 8080` and `targetPort: 80`"
      zh: "`port: 8080` 和 `targetPort: 80`"
    - en: "`port: 80` and `containerPort: 8080`"
      zh: "`port: 80` 和 `containerPort: 8080`"
    - en: "`port: 8080` and `nodePort: 80`"
      zh: "`port: 8080` 和 `nodePort: 80`"
  explanation:
    en: "`port` is what clients of the Service connect to, and `targetPort` is where the Pods listen. `nodePort` is a port on the nodes, by default between 30000 and 32767. `containerPort` is a field of a Pod's container, not of a Service."
    zh: "`port` 是客户端连接 Service 时使用的端口，`targetPort` 是 Pod 监听的端口。`nodePort` 是节点上的端口，默认范围为 30000 到 32767。`containerPort` 是 Pod 中容器的字段，不属于 Service。"
  link: https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service

- id: headless-service-lookup
  lesson: service-dns
  text:
    en: "A Service has `clusterIP: None` and selects three ready Pods. What does a DNS lookup of its name return?"
    zh: "某个 Service 设置了 `clusterIP: None`，并选中了三个就绪的 Pod。对它的名称做 DNS 查询会返回什么？"
  right:
    en: Each Pod's own address
    zh: 每个 Pod 各自的地址
  wrong:
    - en: The IP addresses of the Pods' nodes
      zh: 这些 Pod 所在节点的 IP 地址
    - en: One virtual IP address for all three
      zh: 三者共用的一个虚拟 IP 地址
    - en: "An error: the name does not exist"
      zh: 错误：该名称不存在
  explanation:
    en: This is a headless Service. It has no virtual address, so DNS returns the addresses of its ready Pods and the client chooses one. StatefulSets use headless Services so that clients can reach a particular member.
    zh: 这是一个无头 Service。它没有虚拟地址，所以 DNS 返回各个就绪 Pod 的地址，由客户端自行选择。StatefulSet 借助无头 Service，让客户端能够访问特定的成员。
  link: https://kubernetes.io/docs/concepts/services-networking/service/#headless-services

- id: external-name-service
  lesson: service-dns
  text:
    en: Pods should use the name `db` for a hosted database at `db.example.com`, whose IP address can change. Which object provides this alias?
    zh: 一个托管数据库位于 `db.example.com`，其 IP 地址可能变化。Pod 需要用名称 `db` 访问它。哪种对象能提供这个别名？
  right:
    en: A Service of type `ExternalName`
    zh: "`ExternalName` 类型的 Service"
  wrong:
    - en: A Service of type `LoadBalancer`
      zh: "`LoadBalancer` 类型的 Service"
    - en: A Service with `externalIPs`
      zh: 设置了 `externalIPs` 的 Service
    - en: An Ingress with a `host` rule
      zh: 带有 `host` 规则的 Ingress
  explanation:
    en: "For an `ExternalName` Service, the cluster DNS returns a CNAME record that points to the other name. No traffic is proxied. Load balancers, `externalIPs` and Ingress serve the opposite direction: they bring traffic into the cluster."
    zh: 对于 `ExternalName` Service，集群 DNS 会返回一条指向另一个名称的 CNAME 记录，不代理任何流量。负载均衡器、`externalIPs` 和 Ingress 的方向正好相反：它们把流量引入集群。
  link: https://kubernetes.io/docs/concepts/services-networking/service/#externalname

- id: service-name-across-namespaces
  lesson: service-dns
  text:
    en: A Pod in the namespace `web` must call the Service `api` in the namespace `billing`. The cluster domain is `cluster.local`. Which name works?
    zh: 命名空间 `web` 中的 Pod 需要调用命名空间 `billing` 中的 Service `api`。集群域名是 `cluster.local`。哪个名称可用？
  right:
    en: "`api.billing.svc.cluster.local`"
    zh: "`api.billing.svc.cluster.local`"
  wrong:
    - en: "`billing.api.svc.cluster.local`"
      zh: "`billing.api.svc.cluster.local`"
    - en: "`api.svc.billing.cluster.local`"
      zh: "`api.svc.billing.cluster.local`"
    - en: "`api.billing.cluster.local`"
      zh: "`api.billing.cluster.local`"
  explanation:
    en: A Service's full name is `SERVICE.NAMESPACE.svc.cluster.local`. The short form `api.billing` works too, because the Pod's search domains complete it. `api` alone would be looked up in the Pod's own namespace, `web`.
    zh: Service 的完整名称是 `SERVICE.NAMESPACE.svc.cluster.local`。简写 `api.billing` 也可以，因为 Pod 的搜索域会将它补全。只写 `api` 则会在 Pod 自己的命名空间 `web` 中查找。
  link: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/

- id: ingress-routes-by-host-and-path
  lesson: ingress
  text:
    en: Two applications must share one external IP address and port. Requests for `/shop` should go to one, and requests for `/blog` to the other. Which object can describe this?
    zh: 两个应用必须共用一个外部 IP 地址和端口：对 `/shop` 的请求交给其中一个，对 `/blog` 的请求交给另一个。哪种对象能描述这一需求？
  right:
    en: An Ingress with two rules
    zh: 带有两条规则的 Ingress
  wrong:
    - en: A LoadBalancer Service with two selectors
      zh: 带有两个选择算符的 LoadBalancer Service
    - en: A NetworkPolicy with two ingress rules
      zh: 带有两条入站规则的 NetworkPolicy
    - en: A Service with two ports
      zh: 带有两个端口的 Service
  explanation:
    en: An Ingress routes HTTP requests to different Services by host and path. A Service works with addresses and ports, and does not read the URL. The ingress rules of a NetworkPolicy only allow connections, and do not route them.
    zh: Ingress 按主机名和路径把 HTTP 请求路由到不同的 Service。Service 只处理地址和端口，不读取 URL。NetworkPolicy 的入站规则只负责放行连接，不负责路由。
  link: https://kubernetes.io/docs/concepts/services-networking/ingress/

- id: gateway-api-developer-object
  lesson: gateway-api
  text:
    en: A platform team has set up a shared entry point with Gateway API. Which kind of object does an application team create to send requests from it to their Service?
    zh: 平台团队已经用 Gateway API 建好了共享的流量入口。应用团队要把请求从该入口转发到自己的 Service，应创建哪类对象？
  right:
    en: HTTPRoute
    zh: HTTPRoute
  wrong:
    - en: GatewayClass
      zh: GatewayClass
    - en: IngressClass
      zh: IngressClass
    - en: Gateway
      zh: Gateway
  explanation:
    en: Gateway API divides the work by role. A GatewayClass names the controller, a Gateway defines the listeners, and application teams attach HTTPRoutes that lead to their Services. IngressClass belongs to the older Ingress API.
    zh: Gateway API 按角色划分职责：GatewayClass 指定控制器，Gateway 定义监听器，应用团队则挂接指向自己 Service 的 HTTPRoute。IngressClass 属于较早的 Ingress API。
  link: https://kubernetes.io/docs/concepts/services-networking/gateway/

- id: pods-not-isolated-by-default
  lesson: network-policies
  text:
    en: A cluster has no NetworkPolicies or other network restrictions. Which Pods can connect to a Pod in the namespace `payments`?
    zh: 集群中没有任何 NetworkPolicy，也没有其他网络限制。哪些 Pod 可以连接命名空间 `payments` 中的 Pod？
  right:
    en: Pods in any namespace of the cluster
    zh: 集群中任意命名空间的 Pod
  wrong:
    - en: Only Pods in the same namespace
      zh: 只有同一命名空间的 Pod
    - en: Only Pods in `payments` and `kube-system`
      zh: 只有 `payments` 和 `kube-system` 中的 Pod
    - en: Only Pods whose ServiceAccount has a Role there
      zh: 只有其 ServiceAccount 在那里拥有 Role 的 Pod
  explanation:
    en: A Pod that no NetworkPolicy selects accepts all connections. Namespaces separate the names of objects, not network traffic. Roles control requests to the Kubernetes API, not connections between Pods.
    zh: 没有被任何 NetworkPolicy 选中的 Pod 接受所有连接。命名空间隔离的是对象名称，而不是网络流量。Role 控制的是对 Kubernetes API 的请求，而不是 Pod 之间的连接。
  link: https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-policies

- id: network-policy-both-ends
  lesson: network-policies
  text:
    en: An enforced NetworkPolicy denies all ingress and egress traffic in a namespace. What is the least that you must allow so that `web` can connect to the IP address of `db` there and get replies?
    zh: 某命名空间中有一条已生效的 NetworkPolicy，拒绝所有入站和出站流量。要让其中的 `web` 能连接 `db` 的 IP 地址并收到响应，至少要放行什么？
  right:
    en: Egress from `web`, and ingress to `db`
    zh: "`web` 的出站流量和 `db` 的入站流量"
  wrong:
    - en: Only ingress to `db` from `web`
      zh: 只放行 `db` 上来自 `web` 的入站流量
    - en: Only egress from `web` to `db`
      zh: 只放行 `web` 上发往 `db` 的出站流量
    - en: Both ingress and egress, on both `web` and `db`
      zh: "`web` 和 `db` 各自的入站及出站流量"
  explanation:
    en: "A connection must be allowed at both ends: as egress of the client and as ingress of the server. Replies on an allowed connection are allowed automatically, so the opposite direction needs no rule."
    zh: 连接必须在两端都被允许：客户端一侧允许出站，服务端一侧允许入站。已允许的连接上的响应会自动放行，所以反方向不需要规则。
  link: https://kubernetes.io/docs/concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation

- id: preserve-client-address
  lesson: nodeport-and-loadbalancer
  text:
    en: An application behind a NodePort Service logs the addresses of nodes instead of those of its outside visitors. Which setting of the Service lets it see the real addresses?
    zh: NodePort Service 后面的应用在日志里记录的是节点地址，而不是外部访问者的地址。Service 的哪项设置能让它看到真实地址？
  right:
    en: "`externalTrafficPolicy: Local`"
    zh: "`externalTrafficPolicy: Local`"
  wrong:
    - en: "`externalTrafficPolicy: Cluster`"
      zh: "`externalTrafficPolicy: Cluster`"
    - en: "`internalTrafficPolicy: Local`"
      zh: "`internalTrafficPolicy: Local`"
    - en: "`sessionAffinity: ClientIP`"
      zh: "`sessionAffinity: ClientIP`"
  explanation:
    en: "With `externalTrafficPolicy: Local`, a node sends outside traffic only to its own Pods, so it need not replace the source address. The default, `Cluster`, does replace it. `internalTrafficPolicy` is for traffic from inside the cluster, and `sessionAffinity` keeps a client on the same Pod."
    zh: "设置 `externalTrafficPolicy: Local` 后，节点只把外部流量交给本节点的 Pod，因此不必替换源地址；默认值 `Cluster` 则会替换。`internalTrafficPolicy` 针对的是集群内部的流量，`sessionAffinity` 用于让同一客户端固定访问同一个 Pod。"
  link: https://kubernetes.io/docs/tutorials/services/source-ip/

- id: overlay-encapsulates-packets
  lesson: cut-off
  text:
    en: The routers between a cluster's nodes have no routes for Pod addresses. How does an overlay network such as VXLAN still deliver Pod traffic?
    zh: 集群节点之间的路由器没有通往 Pod 地址的路由。VXLAN 这类覆盖网络为什么仍能送达 Pod 的流量？
  right:
    en: It wraps each packet in one that is addressed to a node
    zh: 它把每个数据包封装进一个发往节点的数据包
  wrong:
    - en: It announces the Pod ranges to the routers with BGP
      zh: 它通过 BGP 向路由器通告 Pod 的地址段
    - en: It gives each Pod an address from the nodes' subnet
      zh: 它从节点所在的子网中为每个 Pod 分配地址
    - en: It makes DNS answer with the address of the Pod's node
      zh: 它让 DNS 返回 Pod 所在节点的地址
  explanation:
    en: An overlay encapsulates a Pod's packet in a packet from node to node, so the routers see only node addresses. The receiving node unpacks it. Announcing routes with BGP, or using addresses of the underlying network, are ways to build a Pod network without an overlay.
    zh: 覆盖网络把 Pod 的数据包封装在节点之间的数据包里，路由器只会看到节点地址，由接收节点解封装。用 BGP 通告路由，或直接使用底层网络的地址，都是不用覆盖网络来构建 Pod 网络的方法。
  link: https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md

- id: service-mesh-purpose
  lesson: gateway-api
  text:
    en: A company wants mutual TLS, retries and request metrics for the calls between its 40 microservices, without changing their code. What is designed for this?
    zh: 一家公司希望在不改代码的前提下，为 40 个微服务之间的调用加上双向 TLS、重试和请求指标。什么是专为此设计的？
  right:
    en: A service mesh, such as Istio or Linkerd
    zh: 服务网格，例如 Istio 或 Linkerd
  wrong:
    - en: An Ingress controller, such as Traefik or Contour
      zh: Ingress 控制器，例如 Traefik 或 Contour
    - en: A load balancer, such as MetalLB
      zh: 负载均衡器，例如 MetalLB
    - en: A certificate controller, such as cert-manager
      zh: 证书控制器，例如 cert-manager
  explanation:
    en: A service mesh passes the traffic between services through proxies, which encrypt, retry and measure the calls. Ingress controllers and load balancers handle traffic that enters the cluster. cert-manager issues certificates, but does not handle traffic.
    zh: 服务网格让服务之间的流量经过代理，由代理对调用进行加密、重试和度量。Ingress 控制器和负载均衡器处理的是进入集群的流量。cert-manager 负责签发证书，但不处理流量。
  link: https://glossary.cncf.io/service-mesh/
