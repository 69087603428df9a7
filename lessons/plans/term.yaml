title: {en: Kubernetes in twelve weeks, zh: Kubernetes 十二周课程}
about:
  en: For students who know a terminal and basic networking. Each week has demos for the lecture, and about 90 minutes of lessons and homework.
  zh: 适合会用终端、了解网络基础的学生。每周有课堂演示，以及约 90 分钟的课程和作业。
weeks:
  - title: {en: 'Clusters, manifests and Pods', zh: 集群、清单与 Pod}
    outcomes:
      - {en: 'Explain what a cluster, a node and a Pod are.', zh: 说明什么是集群、节点和 Pod。}
      - {en: 'Change a manifest, and apply it.', zh: 修改并应用一份清单。}
    notes:
      en: Let everyone hand in once this week, so that wrong names show up early. Their work is kept in their browser. Lessons show their solutions on request, so they have few points.
      zh: 本周就让每个人提交一次，尽早发现填错的姓名。学习记录保存在学生的浏览器里。课程可以查看解法，所以分值较低。
    tasks:
      - demo: one-goes-one-comes
      - {lesson: what-is-kubernetes, points: 1}
      - {lesson: your-first-manifest, points: 1}
      - {lesson: your-first-service, points: 1}
      - {lesson: your-first-pod, points: 1}
      - {lesson: a-pod-drifts-away, points: 1}
      - {lesson: up-and-down, points: 2}
  - title: {en: 'ReplicaSets, Services and Deployments', zh: ReplicaSet、Service 与 Deployment}
    outcomes:
      - {en: Deploy an application behind a Service., zh: 部署应用，并通过 Service 访问它。}
      - {en: 'Roll out a new version, and roll it back.', zh: 发布新版本并回滚。}
    notes:
      en: Many think that a Service contains its Pods; ask what happens when a label changes. The solutions of this plan's assignments are in Kubarium's public source, so make your own for a mark that matters.
      zh: 很多人以为 Pod 包含在 Service 里，可以问：修改标签后会发生什么？本计划各份作业的解法都在 Kubarium 的公开源码中，重要的成绩请自己出题。
    tasks:
      - demo: open-all-night
      - {lesson: one-too-many, points: 1}
      - {lesson: nobody-lives-here, points: 1}
      - {lesson: cut-off, points: 1}
      - {lesson: a-new-coat-of-paint, points: 1}
      - {lesson: pull-the-plug, points: 1}
      - {assignment: graded-web-service, points: 20}
  - title: {en: Containers and everyday kubectl, zh: 容器与 kubectl 日常操作}
    outcomes:
      - {en: 'Build an image, and say how a container differs from a virtual machine.', zh: 构建镜像，并说出容器与虚拟机的区别。}
      - {en: 'Use events, logs and kubectl exec to find a cause.', zh: 借助事件、日志和 kubectl exec 查找原因。}
    notes:
      en: Teach one order for troubleshooting (get, describe, logs, exec), and ask for it all term. Start the lecture with last week's hardest step, from the gradebook.
      zh: 教给学生固定的排查顺序（get、describe、logs、exec），整个学期都这样要求。上课时先讲成绩册中上周最难的一步。
    tasks:
      - demo: containers-demo
      - demo: kubectl-demo
      - {lesson: containers-and-vms, points: 1}
      - {lesson: images-and-dockerfile, points: 1}
      - {lesson: one-node-cluster, points: 1}
      - {lesson: namespaces, points: 1}
      - {lesson: logs-and-events, points: 1}
      - {lesson: exec-and-debug, points: 1}
      - {lesson: crashes-with-a-clean-log, points: 2}
  - title: {en: Configuration and probes, zh: 配置与探针}
    outcomes:
      - {en: Give a container its settings from a ConfigMap or a Secret., zh: 通过 ConfigMap 或 Secret 为容器提供配置。}
      - {en: Choose between a readiness probe and a liveness probe., zh: 在就绪探针和存活探针之间做出选择。}
    notes:
      en: Stress that base64 is not encryption, and that a running container does not get new environment variables. Helm is optional.
      zh: 强调两点：base64 不是加密；运行中的容器不会得到新的环境变量。Helm 为选学内容。
    tasks:
      - demo: configuration-demo
      - {lesson: configmaps, points: 1}
      - {lesson: secrets, points: 1}
      - {lesson: probes, points: 1}
      - {lesson: init-containers-and-sidecars, points: 1}
      - {lesson: helm, points: 0}
      - {assignment: graded-configuration, points: 20}
  - title: {en: Networking, zh: 网络}
    outcomes:
      - {en: Follow a request from a name to a Pod., zh: 追踪一个请求从域名到 Pod 的全过程。}
      - {en: 'Expose an application with an Ingress, and restrict traffic with a NetworkPolicy.', zh: 用 Ingress 暴露应用，用 NetworkPolicy 限制流量。}
    notes:
      en: Ask which machine has a Service's ClusterIP before you show the packet demo. Students who like networks can take the course "Follow a packet".
      zh: 播放数据包演示之前先问：哪台机器拥有 Service 的 ClusterIP？对网络感兴趣的学生可以继续学习课程“跟踪数据包”。
    tasks:
      - demo: dns-and-ingress-demo
      - demo: packet-demo
      - {lesson: service-dns, points: 1}
      - {lesson: nodeport-and-loadbalancer, points: 1}
      - {lesson: ingress, points: 1}
      - {lesson: network-policies, points: 1}
      - {lesson: labels-match-but-no-answer, points: 2}
      - {lesson: site-answers-503, points: 2}
  - title: {en: Storage and other workloads, zh: 存储与其他工作负载}
    outcomes:
      - {en: Keep data in a volume that outlives its Pod., zh: 把数据保存在不随 Pod 消失的卷中。}
      - {en: 'Choose between a Deployment, a StatefulSet, a DaemonSet and a Job.', zh: 在 Deployment、StatefulSet、DaemonSet 和 Job 之间做出选择。}
    notes:
      en: Let the class sort files by when they are lost (with the container, with the Pod, with the claim). Everyone gets the same incident, so discuss it only after it is due.
      zh: 让学生按文件何时丢失来分类：随容器、随 Pod，还是随持久卷申领。所有人遇到的故障相同，所以截止之后再讨论。
    tasks:
      - demo: storage-demo
      - {lesson: persistent-volumes, points: 1}
      - {lesson: storage-classes, points: 1}
      - {lesson: statefulsets, points: 1}
      - {lesson: jobs-and-daemonsets, points: 1}
      - {lesson: data-lost-on-every-restart, points: 2}
      - {incident: 1, points: 10}
  - title: {en: Resources and scheduling, zh: 资源与调度}
    outcomes:
      - {en: 'Set requests and limits, and explain why a Pod is Pending.', zh: 设置请求和限制，并解释 Pod 为什么处于 Pending 状态。}
      - {en: Control on which nodes a Pod runs., zh: 控制 Pod 在哪些节点上运行。}
    notes:
      en: The scheduler adds up requests, not real use. A toleration allows a node, but does not attract the Pod to it. The assignment covers this week and the last.
      zh: 调度器累加的是请求量，而不是实际用量。容忍度只是允许 Pod 去某个节点，并不会把它吸引过去。作业涵盖本周和上周的内容。
    tasks:
      - demo: scheduling-demo
      - {lesson: requests-and-limits, points: 1}
      - {lesson: affinity-and-taints, points: 1}
      - {lesson: autoscaling, points: 1}
      - {lesson: autoscaler-does-not-scale, points: 2}
      - {assignment: graded-storage, points: 20}
  - title: {en: Availability, zh: 可用性}
    outcomes:
      - {en: Update an application and drain a node without a failed request., zh: 更新应用、腾空节点，而不让任何请求失败。}
      - {en: Spread replicas so that one failure is not an outage., zh: 分散副本，使单个故障不会导致服务中断。}
    notes:
      en: For each safeguard, ask which failure it does not help with. A PodDisruptionBudget, for example, does nothing when a node loses power.
      zh: 每讲一种保护措施，都问它对哪种故障无效。例如，节点断电时 PodDisruptionBudget 不起作用。
    tasks:
      - demo: availability-demo
      - demo: zone-failure-demo
      - {lesson: rollout-without-errors, points: 1}
      - {lesson: drain-with-a-budget, points: 1}
      - {lesson: survive-a-node-failure, points: 1}
      - {lesson: liveness-probe-outage, points: 1}
      - {lesson: traffic-spike, points: 1}
  - title: {en: Security, zh: 安全}
    outcomes:
      - {en: 'Tell authentication, authorization and admission apart.', zh: 区分身份认证、鉴权和准入控制。}
      - {en: Give a workload only the permissions that it needs., zh: 只授予工作负载所需的权限。}
    notes:
      en: Kubernetes has no User objects, and RBAC has no rule that denies. Show kubectl auth can-i, with which students can test their own assignment.
      zh: Kubernetes 没有 User 对象，RBAC 也没有拒绝规则。请演示 kubectl auth can-i，学生可以用它检查自己的作业。
    tasks:
      - demo: rbac-demo
      - demo: hardening-demo
      - {lesson: certificates-and-users, points: 1}
      - {lesson: rbac, points: 1}
      - {lesson: security-contexts, points: 1}
      - {lesson: least-privilege-token, points: 1}
      - {assignment: graded-access, points: 20}
  - title: {en: Inside the control plane, zh: 控制平面内部}
    outcomes:
      - {en: Name each component that acts between kubectl apply and a running container., zh: 说出从 kubectl apply 到容器运行之间起作用的每个组件。}
      - {en: Explain how a controller reconciles., zh: 解释控制器如何调谐。}
    notes:
      en: Let four students play the API server, a controller, the scheduler and a kubelet; the others may speak only to the API server. The course "Write your own" suits a project.
      zh: 请四名学生分别扮演 API 服务器、控制器、调度器和 kubelet，后三者只能与 API 服务器对话。课程“自己动手写”适合作为大作业。
    tasks:
      - demo: control-plane-demo
      - demo: controller-demo
      - {lesson: borg-and-kubernetes, points: 1}
      - {lesson: api-request, points: 1}
      - {lesson: how-the-scheduler-decides, points: 1}
      - {lesson: how-a-controller-works, points: 1}
      - {incident: 2, points: 15}
  - title: {en: Build and operate a cluster, zh: 搭建与运维集群}
    outcomes:
      - {en: Build a cluster with kubeadm., zh: 用 kubeadm 搭建集群。}
      - {en: Find out why a node or the control plane does not start., zh: 查出节点或控制平面无法启动的原因。}
    notes:
      en: Most errors come from typing on the wrong machine, so point out the prompt. When kubectl does not answer, students need journalctl and crictl.
      zh: 多数错误是因为在错误的机器上输入命令，请提醒学生留意提示符。kubectl 没有响应时，要用 journalctl 和 crictl。
    tasks:
      - demo: kubeadm-demo
      - demo: operations-demo
      - {lesson: edit-yaml-with-vim, points: 1}
      - {lesson: only-a-computer, points: 1}
      - {lesson: eleven-steps, points: 1}
      - {lesson: not-ready, points: 1}
      - {lesson: the-second-machine, points: 1}
      - {lesson: it-will-not-start, points: 1}
  - title: {en: 'The cloud, and a final test', zh: 云上集群与期末测验}
    outcomes:
      - {en: 'Say what a provider runs in a managed cluster, and what remains your job.', zh: 说出托管集群中哪些由云厂商负责，哪些仍由你负责。}
      - {en: Solve tasks from the whole term within a time limit., zh: 在限定时间内完成涵盖整个学期的任务。}
    notes:
      en: Supervise the practice set in class, because its review shows the solutions. Its tasks are drawn from the whole CKAD curriculum, so try it first, and add another set if one is unfair.
      zh: 练习的回顾页会显示解法，所以请在课堂上监考。题目从整个 CKAD 大纲中抽取，请先自己试做，如有超纲题目就换一套。
    tasks:
      - demo: cloud-demo
      - {lesson: cloud-service-models, points: 1}
      - {lesson: managed-cluster, points: 1}
      - {lesson: more-pods-more-nodes, points: 1}
      - {exam: ckad-practice-30, points: 30}
