# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: both-can-list, cel: '["staging", "production"].all(n, allPods.exists(p, p.metadata.namespace == n && p.metadata.name == "reporter" && p.status.phase == "Running" && can("system:serviceaccount:" + n + ":" + p.spec.serviceAccountName, "list", "configmaps", n)))', en: '`reporter` can list the ConfigMaps of its namespace, in `staging` and in `production`', zh: '`staging` 和 `production` 里的 `reporter` 都能列出各自命名空间的 ConfigMap', enFail: '', zhFail: ''}
  - {id: kept-apart, about: cause, cel: '["staging", "production"].all(n, allServiceaccounts.filter(a, a.metadata.namespace == n).all(a, extraPermissions("system:serviceaccount:" + n + ":" + a.metadata.name, a.metadata.name == "reporter" || a.metadata.name == allPods.byName(n, "reporter").spec.serviceAccountName ? ["get,list,watch configmaps in " + n] : []) == []))', en: 'No account in these namespaces has more access than it needs', zh: '这两个命名空间里的账号都没有多余的权限', enFail: '', zhFail: ''}
