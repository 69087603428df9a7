# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [platform, tooling, discovery]
  app: [indexer, surveyor, mapper]
  resource: [configmaps, services]
  role: [{right: observer, narrow: reader, wide: auditor}, {right: auditor, narrow: observer, wide: reader}, {right: reader, narrow: auditor, wide: observer}]
wait: '20s'
repair: true
editions:
  task/3:
  - {id: same-program, points: 0, forbid: [program, arguments], en: '`__app__` runs its original program', zh: '`__app__` 仍运行原来的程序'}
  - {id: service-account, points: 2, needs: [same-program], cel: 'isReady(allDeployments.byName("__ns__", "__app__"), 1) && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.serviceAccountName == "__app__" && "serviceAccountToken" in mountAt(p, "/var/run/secrets/kubernetes.io/serviceaccount/token").sources)', en: 'The replica runs with the token of the ServiceAccount `__app__`', zh: '副本使用 ServiceAccount `__app__` 的令牌运行'}
  - {id: nothing-else, about: side-effects, points: 0, cel: 'changes(start.allRoles) == [] && size(allRoles) == size(start.allRoles) && extraPermissions("system:serviceaccount:__ns__:__app__", ["get,list __resource__ in __ns__"]) == [] && gainedPermissionsExcept(["system:serviceaccount:__ns__:__app__"]) == []', en: 'The Roles are unchanged, and nothing else is granted', zh: 'Role 没有改变，也没有授予其他权限'}
  - {id: may-list, points: 0, cel: 'can("system:serviceaccount:__ns__:__app__", "list", "__resource__", "__ns__")', en: 'The ServiceAccount may list `__resource__`', zh: '该 ServiceAccount 可以列出 `__resource__`'}
  - {id: binding, about: evidence, points: 3, needs: [nothing-else, may-list], assert: {kind: RoleBinding, metadata: {name: __app__-access, namespace: __ns__}, roleRef: {kind: Role, name: __role.right__}}, en: 'The RoleBinding `__app__-access` grants the Role `__role.right__`', zh: 'RoleBinding `__app__-access` 授予的是 Role `__role.right__`'}
