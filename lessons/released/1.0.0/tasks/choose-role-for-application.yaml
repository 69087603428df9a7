# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [platform, tooling, discovery]
  app: [indexer, surveyor, mapper]
  resource: [configmaps, services]
  role: [{right: observer, narrow: reader, wide: auditor}, {right: auditor, narrow: observer, wide: reader}, {right: reader, narrow: auditor, wide: observer}]
wait: '20s'
editions:
  task/1:
  - {id: service-account, points: 2, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {serviceAccountName: __app__}}}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}, en: 'The replica runs as the ServiceAccount `__app__`', zh: '副本以 ServiceAccount `__app__` 的身份运行'}
  - {id: nothing-else, points: 0, cel: 'size(allRoles) == size(start.allRoles) && start.allRoles.filter(r, r.metadata.namespace == "__ns__").all(r, allRoles.exists(n, n.metadata.name == r.metadata.name && n.rules == r.rules)) && !can("system:serviceaccount:__ns__:__app__", "list", "secrets", "__ns__") && !can("system:serviceaccount:__ns__:__app__", "list", "pods", "__ns__") && !can("system:serviceaccount:__ns__:default", "get", "__resource__", "__ns__")', en: 'The Roles are unchanged, and nothing else is granted', zh: 'Role 没有改变，也没有授予其他权限'}
  - {id: may-list, points: 0, cel: 'can("system:serviceaccount:__ns__:__app__", "list", "__resource__", "__ns__")', en: 'The ServiceAccount may list `__resource__`', zh: '该 ServiceAccount 可以列出 `__resource__`'}
  - {id: binding, points: 3, needs: [nothing-else, may-list], assert: {kind: RoleBinding, metadata: {name: __app__-access, namespace: __ns__}, roleRef: {kind: Role, name: __role.right__}}, en: 'The RoleBinding `__app__-access` grants the Role `__role.right__`', zh: 'RoleBinding `__app__-access` 授予的是 Role `__role.right__`'}
  task/2:
  - {id: service-account, points: 2, cel: 'isReady(allDeployments.byName("__ns__", "__app__"), 1) && commandOf(allDeployments.byName("__ns__", "__app__")) == commandOf(start.allDeployments.byName("__ns__", "__app__")) && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.serviceAccountName == "__app__" && "serviceAccountToken" in mountAt(p, "/var/run/secrets/kubernetes.io/serviceaccount/token").sources)', en: 'The replica runs its unchanged command with the token of the ServiceAccount `__app__`', zh: '副本使用 ServiceAccount `__app__` 的令牌运行，命令不变'}
  - {id: nothing-else, points: 0, cel: 'changes(start.allRoles) == [] && size(allRoles) == size(start.allRoles) && extraPermissions("system:serviceaccount:__ns__:__app__", ["get,list __resource__ in __ns__"]) == [] && gainedPermissionsExcept(["system:serviceaccount:__ns__:__app__"]) == []', en: 'The Roles are unchanged, and nothing else is granted', zh: 'Role 没有改变，也没有授予其他权限'}
  - may-list
  - binding
