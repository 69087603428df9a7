- id: immutable-infrastructure-replaces
  lesson: cloud-native
  text:
    en: A library in a running application needs a security fix. Which action follows the principle of immutable infrastructure?
    zh: 运行中的应用所用的一个库需要安全修复。哪种做法符合不可变基础设施原则？
  right:
    en: Build and roll out a new image
    zh: 构建新镜像，并替换 Pod
  wrong:
    - en: Update the package in each running container
      zh: 在每个运行中的容器里更新软件包
    - en: Let a script fetch updates whenever a container starts
      zh: 让脚本在容器每次启动时获取更新
    - en: Copy the fixed file into the Pods with `kubectl cp`
      zh: 用 `kubectl cp` 把修复后的文件复制到 Pod 中
  explanation:
    en: "With immutable infrastructure, you do not change what is deployed: you replace it with a new version. Every instance then matches a known image. Changes inside containers are lost at a restart, and updates at startup make instances of the same image differ."
    zh: 不可变基础设施的做法是不修改已部署的东西，而是用新版本替换它，这样每个实例都与已知的镜像一致。容器内的改动会在重启时丢失，启动时获取更新则会使同一镜像的各个实例互不相同。
  link: https://glossary.cncf.io/immutable-infrastructure/

- id: microservices-independent-release
  lesson: cloud-native
  text:
    en: A company splits a monolith into loosely coupled microservices. Which benefit can it expect?
    zh: 一家公司把单体应用拆分成松耦合的微服务。它可以期待什么好处？
  right:
    en: Each part can be released and scaled independently
    zh: 各部分可以独立发布和扩缩
  wrong:
    - en: Calls between the parts become faster
      zh: 各部分之间的调用变得更快
    - en: Transactions across the parts become simpler
      zh: 跨多个部分的事务变得更简单
    - en: There are fewer components to monitor
      zh: 需要监控的组件变得更少
  explanation:
    en: "Services that depend only on each other's APIs can be changed, deployed and scaled separately. The cost is a distributed system: calls cross the network, consistent data is harder to keep, and there is more to operate."
    zh: 只通过 API 相互依赖的服务可以分别修改、部署和扩缩。代价是系统变成了分布式的：调用要经过网络，数据一致性更难保证，需要运维的东西也更多。
  link: https://glossary.cncf.io/microservices-architecture/

- id: knative-scales-to-zero
  lesson: cloud-service-models
  text:
    en: An HTTP service is rarely used. It should have no Pods while idle, and start when a request arrives. Which project adds this serverless model to Kubernetes?
    zh: 某个 HTTP 服务很少被使用。它应在空闲时不运行任何 Pod，并在请求到达时启动。哪个项目为 Kubernetes 提供这种无服务器模式？
  right:
    en: Knative
    zh: Knative
  wrong:
    - en: KubeVirt
      zh: KubeVirt
    - en: Crossplane
      zh: Crossplane
    - en: Dapr
      zh: Dapr
  explanation:
    en: Knative Serving scales a workload by its requests, down to zero, and holds a request while a Pod starts. KubeVirt runs virtual machines, and Crossplane manages cloud resources through the Kubernetes API. Dapr gives applications APIs for state and messaging.
    zh: Knative Serving 根据请求量扩缩工作负载，可以缩到零，并在 Pod 启动期间暂存请求。KubeVirt 用于运行虚拟机，Crossplane 通过 Kubernetes API 管理云资源，Dapr 为应用提供状态管理和消息传递的 API。
  link: https://knative.dev/docs/serving/

- id: keda-scales-on-events
  lesson: autoscaling
  text:
    en: The number of worker Pods should follow the number of unread messages in a Kafka topic. Which project is built for this?
    zh: 工作 Pod 的数量需要随 Kafka 主题中未消费的消息数变化。哪个项目是专为此设计的？
  right:
    en: KEDA
    zh: KEDA
  wrong:
    - en: Karpenter
      zh: Karpenter
    - en: Vertical Pod Autoscaler
      zh: Vertical Pod Autoscaler
    - en: NATS
      zh: NATS
  explanation:
    en: KEDA scales workloads on external event sources such as queues, and uses a HorizontalPodAutoscaler to do so. The Vertical Pod Autoscaler changes the resource requests of Pods, not their number. Karpenter provides nodes, and NATS is a messaging system.
    zh: KEDA 根据队列等外部事件源扩缩工作负载，并借助 HorizontalPodAutoscaler 来实现。Vertical Pod Autoscaler 调整的是 Pod 的资源请求，而不是数量。Karpenter 负责提供节点，NATS 是消息系统。
  link: https://keda.sh/

- id: cluster-autoscaler-trigger
  lesson: autoscaling
  text:
    en: A cloud cluster uses the Cluster Autoscaler to adapt to demand. What makes it add a node?
    zh: 某个云上集群使用 Cluster Autoscaler 来适应需求变化。什么情况会让它增加节点？
  right:
    en: Some Pods cannot be scheduled for lack of resources
    zh: 有 Pod 因资源不足而无法调度
  wrong:
    - en: The measured CPU use of the nodes passes a threshold
      zh: 节点的实际 CPU 用量超过阈值
    - en: Containers are killed for exceeding their memory limits
      zh: 有容器因超出内存限制而被终止
    - en: A namespace has used up its ResourceQuota
      zh: 某个命名空间用完了 ResourceQuota
  explanation:
    en: The Cluster Autoscaler adds a node when Pods are unschedulable and would fit on a new one. It works with the Pods' requests, not with measured use. More nodes would not change a container's limit or a namespace's quota.
    zh: 当有 Pod 无法调度、而新节点能够容纳它们时，Cluster Autoscaler 就会增加节点。它依据的是 Pod 的资源请求，而不是实际用量。增加节点既不会改变容器的限制，也不会改变命名空间的配额。
  link: https://kubernetes.io/docs/concepts/cluster-administration/node-autoscaling/

- id: paas-runs-your-code
  lesson: cloud-service-models
  text:
    en: A team uploads its own source code. The provider builds it, runs it, and maintains the servers and their operating system. Which service model is this?
    zh: 团队上传自己的源代码，由提供商负责构建、运行，并维护服务器及其操作系统。这是哪种服务模式？
  right:
    en: Platform as a Service (PaaS)
    zh: 平台即服务（PaaS）
  wrong:
    - en: Infrastructure as a Service (IaaS)
      zh: 基础设施即服务（IaaS）
    - en: Software as a Service (SaaS)
      zh: 软件即服务（SaaS）
    - en: Bare metal hosting
      zh: 裸金属托管
  explanation:
    en: "With PaaS, you provide the application and the provider runs everything below it. With IaaS or bare metal, you maintain the operating system yourself, and with SaaS you use the provider's finished application. Kubernetes alone is not a complete PaaS: for example, it does not build source code."
    zh: 使用 PaaS 时，你提供应用，其下的一切由提供商负责。使用 IaaS 或裸金属时，操作系统要自己维护；使用 SaaS 时，你用的是提供商的成品应用。Kubernetes 本身并不是完整的 PaaS，例如它不会构建源代码。
  link: https://kubernetes.io/docs/concepts/overview/#what-kubernetes-is-not

- id: managed-kubernetes-responsibility
  lesson: cloud-service-models
  text:
    en: A company moves to a managed Kubernetes service, such as EKS, GKE or AKS. Which task does the provider take over?
    zh: 一家公司改用 EKS、GKE 或 AKS 这样的托管 Kubernetes 服务。哪项工作会由提供商接手？
  right:
    en: Keeping the API server and its data store available
    zh: 保证 API 服务器及其数据存储可用
  wrong:
    - en: Fixing vulnerabilities in the company's images
      zh: 修复该公司镜像中的漏洞
    - en: Deciding which employees may read Secrets
      zh: 决定哪些员工可以读取 Secret
    - en: Updating manifests that use removed APIs
      zh: 更新使用了已移除 API 的清单
  explanation:
    en: "The provider runs the control plane, and often helps to maintain the nodes. What you put in the cluster stays your responsibility: images, manifests, permissions and data."
    zh: 提供商负责运行控制平面，通常也协助维护节点。你放进集群的东西仍由你自己负责，包括镜像、清单、权限和数据。
  link: https://kubernetes.io/docs/setup/production-environment/

- id: stateless-processes-scale-out
  lesson: cloud-native
  text:
    en: A web application keeps login sessions in its memory, so users are logged out whenever a Pod is replaced. Which change follows the twelve-factor principles?
    zh: 某 Web 应用把登录会话保存在内存中，因此每当 Pod 被替换，用户就会掉线。哪项改动符合十二要素原则？
  right:
    en: Move that state to a backing service, such as Redis
    zh: 把这些状态移到 Redis 等后端服务中
  wrong:
    - en: Send each user to the same Pod with sticky sessions
      zh: 用会话保持让每个用户固定访问同一个 Pod
    - en: Write that state to the container's file system
      zh: 把这些状态写入容器的文件系统
    - en: Run one larger Pod instead of several small ones
      zh: 用一个更大的 Pod 代替多个小 Pod
  explanation:
    en: "A twelve-factor application's processes are stateless: lasting data is in a backing service, so any replica can serve any user. Sticky sessions, local files and one large Pod all keep the state in a Pod, where it is lost at the next replacement."
    zh: 十二要素应用的进程是无状态的：需要保留的数据放在后端服务中，任何副本都能为任何用户服务。会话保持、本地文件和单个大 Pod 都仍把状态留在 Pod 里，下次替换时照样会丢失。
  link: https://12factor.net/processes

- id: envoy-is-a-proxy
  lesson: gateway-api
  text:
    en: Which CNCF project is a network proxy that many gateways and service meshes use as their data plane?
    zh: 哪个 CNCF 项目是一种网络代理，被许多网关和服务网格用作数据平面？
  right:
    en: Envoy
    zh: Envoy
  wrong:
    - en: Harbor
      zh: Harbor
    - en: gRPC
      zh: gRPC
    - en: SPIRE
      zh: SPIRE
  explanation:
    en: Envoy is a proxy that is configured through APIs; Istio, Contour and Envoy Gateway build on it. Harbor is a registry for images. gRPC is a framework for remote procedure calls, and SPIRE issues identities to workloads.
    zh: Envoy 是通过 API 配置的代理，Istio、Contour 和 Envoy Gateway 都基于它构建。Harbor 是镜像仓库，gRPC 是远程过程调用框架，SPIRE 为工作负载签发身份。
  link: https://www.envoyproxy.io/docs/envoy/latest/intro/what_is_envoy

- id: falco-detects-at-runtime
  lesson: security-contexts
  text:
    en: A team wants an alert when a running container does something unexpected, such as starting a shell or reading `/etc/shadow`. Which project is built for this?
    zh: 团队希望在运行中的容器出现异常行为（例如启动 Shell 或读取 `/etc/shadow`）时收到告警。哪个项目是专为此设计的？
  right:
    en: Falco
    zh: Falco
  wrong:
    - en: Trivy
      zh: Trivy
    - en: Notary
      zh: Notary
    - en: OPA Gatekeeper
      zh: OPA Gatekeeper
  explanation:
    en: Falco watches system calls, usually with eBPF, and raises an alert when one matches a rule. Trivy scans images and configuration for known problems, and Notary signs artifacts. Gatekeeper checks API objects, and does not see what a process does.
    zh: Falco 通常借助 eBPF 监视系统调用，发现符合规则的行为就发出告警。Trivy 扫描镜像和配置中的已知问题，Notary 为制品签名。Gatekeeper 检查的是 API 对象，看不到进程的行为。
  link: https://falco.org/docs/
