# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  group: [support, helpdesk, on-call]
  user: [mei, omar, ines]
  first: [orders, returns]
  second: [search, reviews]
  node: [worker-1, worker-2]
wait: '10s'
editions:
  task/1:
  - {id: others-unchanged, points: 0, cel: 'gainedPermissionsExcept(["group:__group__", "__user__"]) == [] && lostPermissionsExcept([]) == []', en: 'The permissions of all other users, groups and ServiceAccounts are unchanged', zh: '其他所有用户、组和 ServiceAccount 的权限都没有变化'}
  - {id: role, points: 1, cel: '[["get", "pods"], ["list", "pods"], ["get", "pods/log"]].all(p, clusterroles.byName("log-reader").rules.exists(r, "" in r.apiGroups && p[0] in r.verbs && p[1] in r.resources && r.resourceNames == []))', en: 'The ClusterRole `log-reader` allows `get` and `list` on `pods`, and `get` on `pods/log`', zh: 'ClusterRole `log-reader` 允许对 `pods` 执行 `get` 和 `list`，对 `pods/log` 执行 `get`'}
  - {id: two-namespaces, points: 2, cel: '["__first__", "__second__"].all(n, can("group:__group__", "list", "pods", n) && allRolebindings.exists(b, b.metadata.namespace == n && b.roleRef.kind == "ClusterRole" && b.roleRef.name == "log-reader" && b.subjects.exists(s, s.kind == "Group" && s.name == "__group__"))) && namespaces.all(n, n.metadata.name in ["__first__", "__second__"] || !can("group:__group__", "list", "pods", n.metadata.name))', en: 'The group has `log-reader` in `__first__` and `__second__`, and cannot list Pods elsewhere', zh: '该组在 `__first__` 和 `__second__` 中拥有 `log-reader`，且不能列出其他命名空间的 Pod'}
  - {id: nodes, points: 1, cel: 'missingPermissions("group:__group__", ["get,list nodes"]) == [] && forbiddenPermissions("group:__group__", ["create,update,patch,delete nodes"]) == []', en: 'The group may `get` and `list` Nodes, but not change them', zh: '该组可以对节点执行 `get` 和 `list`，但不能修改节点'}
  - {id: one-node, points: 1, cel: 'nodes.map(n, n.metadata.name).filter(n, can("__user__", "patch", "nodes:" + n, "")) == ["__node__"]', en: '`__user__` may `patch` the Node `__node__`, and no other', zh: '`__user__` 可以对节点 `__node__` 执行 `patch`，对其他节点则不行'}
  - {id: nothing-else, points: 2, needs: [others-unchanged, two-namespaces], cel: 'extraPermissions("group:__group__", ["get,list pods,pods/log in __first__", "get,list pods,pods/log in __second__", "get,list nodes"]) == [] && extraPermissions("__user__", ["get,list pods,pods/log in __first__", "get,list pods,pods/log in __second__", "get,list nodes", "patch nodes:__node__"]) == []', en: 'The group and `__user__` have no other permissions', zh: '该组和 `__user__` 没有其他权限'}
