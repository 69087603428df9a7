title: {en: Kubernetes in one day, zh: Kubernetes 一日工作坊}
about:
  en: Six parts of about an hour, for people who have used a terminal. At the end, you can deploy, update and repair a small application.
  zh: 共六个部分，每部分约一小时，适合用过终端的学员。结束时，你能部署、更新和修复一个小型应用。
weeks:
  - title: {en: Clusters and manifests, zh: 集群与清单}
    outcomes:
      - {en: 'Explain what a cluster, a node and a Pod are.', zh: 说明什么是集群、节点和 Pod。}
      - {en: 'Change a manifest, and apply it.', zh: 修改并应用一份清单。}
    notes:
      en: For the dates, choose "all on that day". Let everyone open the plan before you start. Ask for a vote at each prediction of the demo. Learners must use the same browser all day, because it keeps their work.
      zh: 填写日期时请选择“全部在同一天”。开始前先让所有人打开教学计划。演示中每遇到预测题，都请大家举手表决。学习记录保存在浏览器里，所以学员全天要使用同一个浏览器。
    tasks:
      - demo: one-goes-one-comes
      - {lesson: what-is-kubernetes, points: 2}
      - {lesson: your-first-manifest, points: 3}
      - {lesson: your-first-service, points: 3}
      - {lesson: your-first-pod, points: 3}
  - title: {en: 'Labels, ReplicaSets and Services', zh: 标签、ReplicaSet 与 Service}
    outcomes:
      - {en: Predict which Pods a selector matches., zh: 判断一个选择算符会匹配哪些 Pod。}
      - {en: Find out why a Service does not answer., zh: 查出 Service 没有响应的原因。}
    notes:
      en: Many think that a Service contains its Pods. Ask what happens to a Pod whose label changes. Quick learners can go on to the challenge.
      zh: 很多人以为 Pod 包含在 Service 里。可以问：修改 Pod 的标签后会发生什么？进度快的学员可以接着做挑战。
    tasks:
      - {lesson: a-pod-drifts-away, points: 4}
      - {lesson: one-too-many, points: 4}
      - {lesson: nobody-lives-here, points: 4}
      - {lesson: an-empty-house, points: 0}
  - title: {en: Updates and failures, zh: 更新与故障}
    outcomes:
      - {en: 'Roll out a new version, and roll it back.', zh: 发布新版本并回滚。}
      - {en: Explain what happens to the Pods of a node that fails., zh: 说明节点故障后，其上的 Pod 会怎样。}
    notes:
      en: Before the last lesson, ask how long it takes to replace the Pods of a failed node. Most guess seconds; by default it takes almost six minutes. Lunch fits after this part.
      zh: 最后一课之前先问：节点故障后，多久才会替换它的 Pod？多数人猜几秒，而默认需要将近六分钟。这一部分之后适合午休。
    tasks:
      - demo: open-all-night
      - {lesson: cut-off, points: 4}
      - {lesson: a-new-coat-of-paint, points: 4}
      - {lesson: pull-the-plug, points: 4}
  - title: {en: Troubleshooting with kubectl, zh: 用 kubectl 排查问题}
    outcomes:
      - {en: Find an object in any namespace., zh: 在任意名字空间中找到对象。}
      - {en: 'Use events, logs and kubectl exec to find a cause.', zh: 借助事件、日志和 kubectl exec 查找原因。}
    notes:
      en: 'Write the order on the board: get, describe, logs, exec. When somebody is stuck, ask which of the four they have tried.'
      zh: 把顺序写在白板上：get、describe、logs、exec。有人卡住时，先问这四步试过哪些。
    tasks:
      - demo: kubectl-demo
      - {lesson: namespaces, points: 4}
      - {lesson: logs-and-events, points: 4}
      - {lesson: exec-and-debug, points: 4}
  - title: {en: Configuration and probes, zh: 配置与探针}
    outcomes:
      - {en: Give a container its settings from a ConfigMap or a Secret., zh: 通过 ConfigMap 或 Secret 为容器提供配置。}
      - {en: Choose between a readiness probe and a liveness probe., zh: 在就绪探针和存活探针之间做出选择。}
    notes:
      en: Stress that base64 is not encryption, and that a running container does not get new environment variables. If you are short of time, leave out Secrets.
      zh: 强调两点：base64 不是加密；运行中的容器不会得到新的环境变量。时间不够时可以跳过 Secret 一课。
    tasks:
      - demo: configuration-demo
      - {lesson: configmaps, points: 4}
      - {lesson: secrets, points: 4}
      - {lesson: probes, points: 5}
  - title: {en: On your own, zh: 独立完成}
    outcomes:
      - {en: Deploy and expose an application without instructions., zh: 不看步骤，部署并暴露一个应用。}
      - {en: Find and fix the cause of an outage., zh: 找出并修复一次故障的原因。}
    notes:
      en: The incident may involve an object that the day has not covered, so let learners work in pairs. Keep ten minutes to hand in, and to let one pair explain how they found the cause.
      zh: 故障可能涉及今天没讲过的对象，建议两人一组。留出十分钟提交作业，并请一组学员讲讲他们是怎样找到原因的。
    tasks:
      - {assignment: graded-web-service, points: 30}
      - {incident: 1, points: 10}
