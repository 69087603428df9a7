- id: trace-finds-slow-service
  lesson: cloud-native
  text:
    en: A checkout request passes through six services and takes four seconds. Which kind of data best shows where this one request spent its time?
    zh: 一次结账请求经过六个服务，耗时四秒。哪种数据最能说明这一次请求的时间花在了哪里？
  right:
    en: A distributed trace with its spans
    zh: 分布式链路及其各个 Span
  wrong:
    - en: A latency histogram of each service
      zh: 各个服务的延迟直方图
    - en: The access log of the first service
      zh: 第一个服务的访问日志
    - en: The Kubernetes events of the Pods
      zh: 各个 Pod 的 Kubernetes 事件
  explanation:
    en: A trace follows one request across services, and each span times one operation in it. Jaeger is a tool that stores and shows traces. A histogram combines many requests, the first service's log shows only the total, and events describe changes to objects.
    zh: 链路（trace）跨服务跟踪一次请求，其中每个 Span 记录一项操作的耗时。Jaeger 就是存储和展示链路的工具。直方图汇总的是大量请求，第一个服务的日志只能显示总耗时，事件描述的则是对象的变化。
  link: https://opentelemetry.io/docs/concepts/signals/traces/

- id: prometheus-scrapes-targets
  lesson: cloud-native
  text:
    en: How does Prometheus usually get the metrics of a long-running application?
    zh: Prometheus 通常如何获取长期运行的应用的指标？
  right:
    en: It requests them from an HTTP endpoint at regular intervals
    zh: 定期请求应用的 HTTP 端点
  wrong:
    - en: The application sends each new value to the Prometheus server
      zh: 由应用把每个新值发送给 Prometheus 服务器
    - en: It parses them from the standard output of the containers
      zh: 从容器的标准输出中解析
    - en: It reads them from the status of the Pods in etcd
      zh: 从 etcd 中的 Pod 状态读取
  explanation:
    en: "Prometheus pulls: it discovers its targets and scrapes an endpoint of each, usually `/metrics`. Pushing to a Pushgateway is the exception, meant for short batch jobs. Application metrics are not taken from logs, or stored in etcd."
    zh: Prometheus 采用拉取模式：先发现目标，再抓取每个目标的端点，通常是 `/metrics`。向 Pushgateway 推送属于例外，适用于短时间的批处理任务。应用指标既不取自日志，也不存放在 etcd 中。
  link: https://prometheus.io/docs/introduction/overview/

- id: gauge-goes-up-and-down
  lesson: cloud-native
  text:
    en: An application should report how many jobs are waiting in its queue right now. Which Prometheus metric type fits?
    zh: 某应用需要报告其队列中当前有多少任务在等待。哪种 Prometheus 指标类型合适？
  right:
    en: Gauge
    zh: Gauge
  wrong:
    - en: Counter
      zh: Counter
    - en: Histogram
      zh: Histogram
    - en: Summary
      zh: Summary
  explanation:
    en: A gauge is a value that can rise and fall, such as a queue length or memory in use. A counter only rises, until the process restarts, so it suits totals such as requests served. Histograms and summaries describe the distribution of many observations, such as request durations.
    zh: Gauge 是可增可减的值，例如队列长度或内存用量。Counter 在进程重启之前只增不减，适合已处理请求数这样的累计值。Histogram 和 Summary 描述的是大量观测值的分布，例如请求耗时。
  link: https://prometheus.io/docs/concepts/metric_types/

- id: opentelemetry-is-vendor-neutral
  lesson: cloud-native
  text:
    en: What does OpenTelemetry provide?
    zh: OpenTelemetry 提供什么？
  right:
    en: Vendor-neutral APIs and tools to produce and export observability data
    zh: 与厂商无关的 API 和工具，用于生成和导出可观测性数据
  wrong:
    - en: A database for the long-term storage of logs, metrics and traces
      zh: 用于长期存储日志、指标和链路的数据库
    - en: A web interface with dashboards for data from many sources
      zh: 用仪表板展示多种来源数据的 Web 界面
    - en: A service that reports a cluster's usage to the CNCF
      zh: 向 CNCF 报告集群使用情况的服务
  explanation:
    en: OpenTelemetry provides APIs, SDKs, a protocol and a Collector for traces, metrics and logs. You instrument a program once, and can then change the backend. Storage and dashboards are left to other tools, such as Prometheus, Jaeger and Grafana.
    zh: OpenTelemetry 为链路、指标和日志提供 API、SDK、协议和 Collector。程序只需插桩一次，之后可以随意更换后端。存储和仪表板由 Prometheus、Jaeger、Grafana 等其他工具负责。
  link: https://opentelemetry.io/docs/what-is-opentelemetry/

- id: metrics-server-has-no-history
  lesson: autoscaling
  text:
    en: A cluster's only monitoring component is metrics-server. Which question can it answer?
    zh: 某集群唯一的监控组件是 metrics-server。它能回答哪个问题？
  right:
    en: Which Pod is using the most memory?
    zh: 哪个 Pod 的内存用量最高？
  wrong:
    - en: Which node used the most CPU last night?
      zh: 昨晚哪个节点的 CPU 用量最高？
    - en: Which Service returns the most errors?
      zh: 哪个 Service 返回的错误最多？
    - en: Which volume has the least free space?
      zh: 哪个卷的剩余空间最少？
  explanation:
    en: metrics-server collects the current CPU and memory use of Pods and nodes from the kubelets, for `kubectl top` and autoscaling. It keeps no history and has no other metrics. The other questions need a full monitoring system.
    zh: metrics-server 从各个 kubelet 收集 Pod 和节点当前的 CPU 与内存用量，供 `kubectl top` 和自动扩缩使用。它不保存历史数据，也没有其他指标。其余问题需要完整的监控系统才能回答。
  link: https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/

- id: cluster-logging-node-agent
  lesson: logs-and-events
  text:
    en: The logs of all containers must stay searchable after their Pods and nodes are gone. The applications' manifests must not change. What is the usual design?
    zh: 所有容器的日志在 Pod 和节点消失之后仍须可以检索，且不能修改应用的清单。通常采用什么方案？
  right:
    en: An agent on every node forwards them to a central store
    zh: 用各节点上的代理程序转发至统一的日志存储
  wrong:
    - en: The kubelet is told to keep more rotated files
      zh: 让 kubelet 保留更多轮转后的文件
    - en: The API server is told to save them in etcd
      zh: 让 API 服务器把它们保存到 etcd 中
    - en: Prometheus scrapes them from each container
      zh: 由 Prometheus 从每个容器中抓取
  explanation:
    en: Kubernetes keeps container logs only on the node, and removes them with the Pod. An agent such as Fluent Bit or Fluentd, run as a DaemonSet, reads these files and sends them to a separate backend. etcd holds API objects, and Prometheus collects metrics, not logs.
    zh: Kubernetes 只把容器日志保存在节点上，并随 Pod 一起删除。以 DaemonSet 方式运行的 Fluent Bit、Fluentd 等代理程序会读取这些文件，发送到独立的后端。etcd 保存的是 API 对象，Prometheus 收集的是指标而不是日志。
  link: https://kubernetes.io/docs/concepts/cluster-administration/logging/#cluster-level-logging-architectures

- id: alertmanager-routes-alerts
  lesson: cloud-native
  text:
    en: During an outage, a rule in Prometheus fires for 200 Pods at once. Which component groups these into one notification and sends it to the right team?
    zh: 发生故障时，Prometheus 中的一条规则同时对 200 个 Pod 触发。哪个组件负责把它们合并成一条通知，并发给相应的团队？
  right:
    en: Alertmanager
    zh: Alertmanager
  wrong:
    - en: Pushgateway
      zh: Pushgateway
    - en: Node exporter
      zh: Node exporter
    - en: Prometheus Adapter
      zh: Prometheus Adapter
  explanation:
    en: Prometheus evaluates the alerting rules, and Alertmanager groups, silences and routes the alerts. The Pushgateway holds metrics of batch jobs, and the node exporter reports a machine's metrics. Prometheus Adapter offers metrics to the Kubernetes autoscaler.
    zh: Prometheus 负责计算告警规则，Alertmanager 负责对告警进行分组、静默和路由。Pushgateway 暂存批处理任务的指标，Node exporter 报告主机的指标，Prometheus Adapter 则把指标提供给 Kubernetes 的自动扩缩器。
  link: https://prometheus.io/docs/alerting/latest/alertmanager/

- id: slo-is-a-target
  lesson: cloud-native
  text:
    en: "A team sets itself a goal: “99.9% of requests succeed in each 30-day period.” No contract depends on it. What is this statement?"
    zh: 团队给自己定下一条要求：“每 30 天内 99.9% 的请求成功。”它不涉及任何合同。这句话属于什么？
  right:
    en: A service level objective (SLO)
    zh: 服务等级目标（SLO）
  wrong:
    - en: A service level indicator (SLI)
      zh: 服务等级指标（SLI）
    - en: A service level agreement (SLA)
      zh: 服务等级协议（SLA）
    - en: A recovery time objective (RTO)
      zh: 恢复时间目标（RTO）
  explanation:
    en: The measured share of successful requests is the indicator, and the target for it is the objective. An agreement is a promise to customers, with consequences if it is broken. A recovery time objective limits how long a recovery may take.
    zh: 实际测得的请求成功率是 SLI，为它设定的目标值是 SLO。SLA 是对客户的承诺，违反时要承担后果。RTO 规定的是故障恢复最多可以用多长时间。
  link: https://opentelemetry.io/docs/concepts/observability-primer/#reliability-and-metrics

- id: kube-state-metrics-object-state
  lesson: cloud-native
  text:
    en: A dashboard should compare the desired and the available replicas of every Deployment. Which component exposes these numbers as metrics?
    zh: 仪表板需要对比每个 Deployment 的期望副本数和可用副本数。哪个组件会把这些数字作为指标公开？
  right:
    en: kube-state-metrics
    zh: kube-state-metrics
  wrong:
    - en: metrics-server
      zh: metrics-server
    - en: Prometheus node exporter
      zh: Prometheus node exporter
    - en: cAdvisor
      zh: cAdvisor
  explanation:
    en: kube-state-metrics watches the API server, and turns the state of objects into metrics. cAdvisor, which is built into the kubelet, and metrics-server report resource use. The node exporter reports on a machine's hardware and operating system.
    zh: kube-state-metrics 监视 API 服务器，把对象的状态转换成指标。内置于 kubelet 的 cAdvisor 以及 metrics-server 报告的是资源用量。Node exporter 报告的是主机硬件和操作系统的情况。
  link: https://kubernetes.io/docs/concepts/cluster-administration/kube-state-metrics/
