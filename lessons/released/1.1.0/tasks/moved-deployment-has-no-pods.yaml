# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [payments, treasury, claims]
  app: [receipts, statements, invoices]
  uid: [1500, 2000, 10001]
wait: '30s'
repair: true
editions:
  task/3:
  - {id: reason, about: evidence, points: 1, lesson: logs-and-events, cel: 'machines["control-plane"].files["/opt/answers/reason.txt"].matches("violates\\s+PodSecurity")', en: 'The file has the message with `violates PodSecurity`', zh: '文件中有包含 `violates PodSecurity` 的消息'}
  - {id: labels-kept, about: side-effects, points: 0, always: 'ns["__ns__"].metadata.labels == start.ns["__ns__"].metadata.labels', en: 'The namespace''s labels were never changed', zh: '命名空间的标签始终未被修改'}
  - {id: shared, about: side-effects, points: 0, cel: '["prepare", "server"].all(name, commandOf(allDeployments.byName("__ns__", "__app__"), name) == commandOf(start.allDeployments.byName("__ns__", "__app__"), name)) && mountAt(allDeployments.byName("__ns__", "__app__"), "/scratch", "prepare").name == mountAt(allDeployments.byName("__ns__", "__app__"), "/scratch", "server").name && mountAt(allDeployments.byName("__ns__", "__app__"), "/scratch", "prepare").subPath == mountAt(allDeployments.byName("__ns__", "__app__"), "/scratch", "server").subPath', en: 'Both containers keep their commands, and have the same volume at `/scratch`', zh: '两个容器的命令不变，且 `/scratch` 是同一个卷'}
  - {id: ready, points: 3, needs: [labels-kept, shared], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {initContainers: [{image: 'busybox:1.36', volumeMounts: [{mountPath: '/scratch'}]}], containers: [{image: 'nginxinc/nginx-unprivileged:1.30', volumeMounts: [{mountPath: '/scratch'}]}]}}}, status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}}, en: '2 replicas are ready, with both containers and their volume at `/scratch`', zh: '2 个副本已就绪，两个容器及其挂载在 `/scratch` 的卷都还在'}
  - {id: user, about: evidence, points: 1, needs: [ready], cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__").map(d, d.spec.template.spec).map(s, (s.initContainers + s.containers).map(c, has(c.securityContext) && has(c.securityContext.runAsUser) ? c.securityContext.runAsUser : s.securityContext.runAsUser))[0] == [__uid__, __uid__]', en: 'Both containers run with the user ID `__uid__`', zh: '两个容器都以用户 ID `__uid__` 运行'}
