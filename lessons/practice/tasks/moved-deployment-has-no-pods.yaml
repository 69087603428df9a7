minutes: 8
lesson: security-contexts
bullets: [D4.8, D4.2]
version: 1.37
random: by-purpose
vary:
  ns: [payments, treasury, claims]
  app: [receipts, statements, invoices]
  uid: [1500, 2000, 10001]
apply:
  - kind: Namespace
    metadata: { name: __ns__, labels: { pod-security.kubernetes.io/enforce: restricted } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 2
      template:
        spec:
          initContainers:
            - name: prepare
              image: busybox:1.36
              command: [sh, -c, 'date > /scratch/started']
              volumeMounts: &mounts [{ name: scratch, mountPath: /scratch }]
          containers:
            - { name: server, image: 'nginxinc/nginx-unprivileged:1.30', volumeMounts: *mounts }
          volumes: [{ name: scratch, hostPath: { path: /tmp/scratch } }]
until: 'allDeployments.exists(d, d.metadata.name == "__app__" && d.status.conditions.exists(c, c.type == "ReplicaFailure"))'
wait: 30s
title: { en: A Deployment has no Pods, zh: Deployment 没有 Pod }
text:
  en: |
    The Deployment `__app__` was moved to the namespace `__ns__`, and has had no Pods since. Do not change the namespace's labels at any time.

    - Write the message of an event that gives the reason to `/opt/answers/reason.txt`. The file may contain other text too.
    - Change the Deployment so that its 2 replicas are ready. Keep both containers, with their names, images and commands. They must still share a volume at `/scratch`, whose data need not outlive the Pod.
    - Both containers must run with the user ID `__uid__`.
  zh: |
    Deployment `__app__` 迁移到命名空间 `__ns__` 之后一直没有 Pod。任何时候都不要修改该命名空间的标签。

    - 找到说明原因的事件，把它的消息写入 `/opt/answers/reason.txt`。文件中可以有其他文字。
    - 修改该 Deployment，使 2 个副本都就绪。保留两个容器及其名称、镜像和命令；它们仍须共享挂载在 `/scratch` 的卷，其中的数据不必在 Pod 删除后保留。
    - 两个容器都必须以用户 ID `__uid__` 运行。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    en: Deployments
    zh: Deployment
  - url: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
    en: Configure a Security Context
    zh: 配置安全上下文
repair: true
goals:
  - id: reason
    about: evidence
    points: 1
    lesson: logs-and-events
    cel: 'machines["control-plane"].files["/opt/answers/reason.txt"].matches("violates\\s+PodSecurity")'
    en: The file has the message with `violates PodSecurity`
    zh: 文件中有包含 `violates PodSecurity` 的消息
  - id: labels-kept
    about: side-effects
    points: 0
    always: 'ns["__ns__"].metadata.labels == start.ns["__ns__"].metadata.labels'
    en: The namespace's labels were never changed
    zh: 命名空间的标签始终未被修改
  - id: shared
    about: side-effects
    points: 0
    cel: >-
      ["prepare", "server"].all(name,
      commandOf(allDeployments.byName("__ns__", "__app__"), name) == commandOf(start.allDeployments.byName("__ns__", "__app__"), name)) &&
      mountAt(allDeployments.byName("__ns__", "__app__"), "/scratch", "prepare").name == mountAt(allDeployments.byName("__ns__", "__app__"), "/scratch", "server").name &&
      mountAt(allDeployments.byName("__ns__", "__app__"), "/scratch", "prepare").subPath == mountAt(allDeployments.byName("__ns__", "__app__"), "/scratch", "server").subPath
    en: Both containers keep their commands, and have the same volume at `/scratch`
    zh: 两个容器的命令不变，且 `/scratch` 是同一个卷
  - id: ready
    points: 3
    needs: [labels-kept, shared]
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        template:
          spec:
            initContainers: [{ image: 'busybox:1.36', volumeMounts: [{ mountPath: /scratch }] }]
            containers: [{ image: 'nginxinc/nginx-unprivileged:1.30', volumeMounts: [{ mountPath: /scratch }] }]
      status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 }
    en: 2 replicas are ready, with both containers and their volume at `/scratch`
    zh: 2 个副本已就绪，两个容器及其挂载在 `/scratch` 的卷都还在
  - id: user
    about: evidence
    points: 1
    needs: [ready]
    cel: >-
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__").map(d, d.spec.template.spec).map(s,
      (s.initContainers + s.containers).map(c, has(c.securityContext) && has(c.securityContext.runAsUser) ? c.securityContext.runAsUser : s.securityContext.runAsUser))[0]
      == [__uid__, __uid__]
    en: Both containers run with the user ID `__uid__`
    zh: 两个容器都以用户 ID `__uid__` 运行
explanation:
  en: |
    The namespace enforces the `restricted` Pod Security Standard. Admission accepts the Deployment but rejects its Pods, so the reason is in the events of the ReplicaSet, and it lists every field to fix. `runAsNonRoot`, `runAsUser` and `seccompProfile` can be set once for the Pod; `allowPrivilegeEscalation` and `capabilities` must be set in each container, including the init container. A `hostPath` volume is not allowed, but an `emptyDir` is. Make these changes with `kubectl edit`, under the Deployment's `spec.template.spec`. See [Pod Security Standards](https://kubernetes.io/docs/concepts/security/pod-security-standards/).
  zh: |
    该命名空间强制执行 `restricted` 级别的 Pod 安全性标准。准入控制接受了 Deployment，却拒绝它的 Pod，所以原因在 ReplicaSet 的事件里，其中列出了所有要修改的字段。`runAsNonRoot`、`runAsUser` 和 `seccompProfile` 可以在 Pod 级别统一设置；`allowPrivilegeEscalation` 和 `capabilities` 必须在每个容器中设置，包括 Init 容器。`hostPath` 卷不被允许，`emptyDir` 则可以。用 `kubectl edit` 在 Deployment 的 `spec.template.spec` 下完成这些修改。参阅 [Pod 安全性标准](https://kubernetes.io/zh-cn/docs/concepts/security/pod-security-standards/)。
solutions:
  patch:
    - k -n __ns__ get events | grep FailedCreate | tail -1 | tee /opt/answers/reason.txt
    - &patch |
      cat > patch.yaml <<EOF
      spec:
        template:
          spec:
            securityContext:
              runAsNonRoot: true
              runAsUser: __uid__
              seccompProfile: {type: RuntimeDefault}
            initContainers:
            - name: prepare
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
            containers:
            - name: server
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
            volumes:
            - name: scratch
              hostPath: null
              emptyDir: {}
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
  in-each-container:
    - k -n __ns__ describe replicaset > /opt/answers/reason.txt
    - >-
      c='{"runAsNonRoot":true,"runAsUser":__uid__,"seccompProfile":{"type":"RuntimeDefault"},"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}';
      k -n __ns__ patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext","value":'$c'},
      {"op":"add","path":"/spec/template/spec/initContainers/0/securityContext","value":'$c'},
      {"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"scratch","emptyDir":{}}}]'
wrong:
  label-removed-for-a-while:
    points: 0
    run:
      - k label namespace __ns__ pod-security.kubernetes.io/enforce-
      - k -n __ns__ rollout restart deployment __app__
      - { wait: 15s }
      - k label namespace __ns__ pod-security.kubernetes.io/enforce=restricted
  only-the-pod:
    points: 1
    run:
      - k -n __ns__ get events > /opt/answers/reason.txt
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true,"runAsUser":__uid__}}}}}'
  two-volumes:
    points: 0
    run:
      - *patch
      - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
      - >-
        k -n __ns__ patch deployment __app__ -p 'spec: {template: {spec: {volumes: [{name: own, emptyDir: {}}],
        containers: [{name: server, volumeMounts: [{name: own, mountPath: /scratch}]}]}}}'
undo:
  - rm /opt/answers/reason.txt
  - k -n __ns__ rollout undo deployment __app__
