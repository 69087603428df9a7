# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [telemetry, sensors, metering]
  app: [collector, sampler, recorder]
  uid: {from: 10001, to: 10009}
  gid: [2000, 3000, 4000]
  capability: ['NET_BIND_SERVICE', 'NET_RAW', 'SYS_TIME']
wait: '30s'
editions:
  task/3:
  - {id: identity, points: 1, cel: 'securityContextOf(allDeployments.byName("__ns__", "__app__")).runAsUser == __uid__ && securityContextOf(allDeployments.byName("__ns__", "__app__")).runAsGroup == __gid__', en: 'The container runs with the user ID `__uid__` and the group ID `__gid__`', zh: '容器以用户 ID `__uid__` 和组 ID `__gid__` 运行'}
  - {id: capabilities, points: 2, cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].securityContext.capabilities.add == ["__capability__"] && allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].securityContext.capabilities.drop.exists(c, c.upperAscii() == "ALL") && allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers.map(c, has(c.securityContext.allowPrivilegeEscalation) ? c.securityContext.allowPrivilegeEscalation : true)[0] == false', en: 'The container drops `ALL`, adds only `__capability__`, and has `allowPrivilegeEscalation` set to `false`', zh: '容器丢弃 `ALL`，只添加 `__capability__`，并且 `allowPrivilegeEscalation` 为 `false`'}
  - {id: same-command, points: 0, forbid: [program, arguments], en: 'The container''s command and image are unchanged', zh: '容器的命令和镜像没有改变'}
  - {id: read-only, points: 2, needs: [same-command], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{securityContext: {readOnlyRootFilesystem: true}}]}}}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}, en: 'The root file system is read-only, and the replica is up to date and ready', zh: '根文件系统只读，副本已更新并就绪'}
