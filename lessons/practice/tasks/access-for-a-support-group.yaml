minutes: 7
lesson: rbac
bullets: [A4.1, D4.2]
version: 1.37
random: by-purpose
vary:
  group: [support, helpdesk, on-call]
  user: [mei, omar, ines]
  first: [orders, returns]
  second: [search, reviews]
  node: [worker-1, worker-2]
apply:
  - { kind: Namespace, metadata: { name: __first__ } }
  - { kind: Namespace, metadata: { name: __second__ } }
  - { kind: Namespace, metadata: { name: payroll } }
wait: 10s
title: { en: Grant access to a group and a user, zh: 为组和用户授予访问权限 }
text:
  en: |
    The members of the group `__group__` can authenticate, but have been granted nothing yet. The user `__user__` is one of them.

    - Create a ClusterRole `log-reader` that allows `get` and `list` on Pods, and reading their logs. Grant it to the group, only in the namespaces `__first__` and `__second__`.
    - Allow the group to `get` and `list` all Nodes.
    - Allow only `__user__` to `patch` the Node `__node__`, and no other Node, so that this user can cordon it.
    - Grant nothing else, and do not change the permissions of anyone else.
  zh: |
    组 `__group__` 的成员能够通过身份认证，但还没有被授予任何权限。用户 `__user__` 是其中一员。

    - 创建 ClusterRole `log-reader`，允许对 Pod 执行 `get` 和 `list`，并允许读取其日志。把它授予该组，范围仅限命名空间 `__first__` 和 `__second__`。
    - 允许该组对所有节点执行 `get` 和 `list`。
    - 只允许 `__user__` 对节点 `__node__` 执行 `patch`（不包括其他节点），以便该用户把它标记为不可调度。
    - 不要授予其他权限，也不要改变其他任何人的权限。
docs:
  - url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
    en: Using RBAC Authorization
    zh: 使用 RBAC 鉴权
goals:
  - id: others-unchanged
    points: 0
    cel: gainedPermissionsExcept(["group:__group__", "__user__"]) == [] && lostPermissionsExcept([]) == []
    en: The permissions of all other users, groups and ServiceAccounts are unchanged
    zh: 其他所有用户、组和 ServiceAccount 的权限都没有变化
  - id: role
    points: 1
    cel: >-
      [["get", "pods"], ["list", "pods"], ["get", "pods/log"]].all(p, clusterroles.byName("log-reader").rules.exists(r,
      "" in r.apiGroups && p[0] in r.verbs && p[1] in r.resources && r.resourceNames == []))
    en: The ClusterRole `log-reader` allows `get` and `list` on `pods`, and `get` on `pods/log`
    zh: ClusterRole `log-reader` 允许对 `pods` 执行 `get` 和 `list`，对 `pods/log` 执行 `get`
  - id: two-namespaces
    points: 2
    cel: >-
      ["__first__", "__second__"].all(n, can("group:__group__", "list", "pods", n) && allRolebindings.exists(b, b.metadata.namespace == n &&
      b.roleRef.kind == "ClusterRole" && b.roleRef.name == "log-reader" && b.subjects.exists(s, s.kind == "Group" && s.name == "__group__"))) &&
      namespaces.all(n, n.metadata.name in ["__first__", "__second__"] || !can("group:__group__", "list", "pods", n.metadata.name))
    en: The group has `log-reader` in `__first__` and `__second__`, and cannot list Pods elsewhere
    zh: 该组在 `__first__` 和 `__second__` 中拥有 `log-reader`，且不能列出其他命名空间的 Pod
  - id: nodes
    points: 1
    cel: >-
      missingPermissions("group:__group__", ["get,list nodes"]) == [] &&
      forbiddenPermissions("group:__group__", ["create,update,patch,delete nodes"]) == []
    en: The group may `get` and `list` Nodes, but not change them
    zh: 该组可以对节点执行 `get` 和 `list`，但不能修改节点
  - id: one-node
    points: 1
    cel: >-
      nodes.map(n, n.metadata.name).filter(n, can("__user__", "patch", "nodes:" + n, "")) == ["__node__"]
    en: '`__user__` may `patch` the Node `__node__`, and no other'
    zh: '`__user__` 可以对节点 `__node__` 执行 `patch`，对其他节点则不行'
  - id: nothing-else
    points: 2
    needs: [others-unchanged, two-namespaces]
    cel: >-
      extraPermissions("group:__group__", ["get,list pods,pods/log in __first__", "get,list pods,pods/log in __second__", "get,list nodes"]) == [] &&
      extraPermissions("__user__", ["get,list pods,pods/log in __first__", "get,list pods,pods/log in __second__", "get,list nodes", "patch nodes:__node__"]) == []
    en: The group and `__user__` have no other permissions
    zh: 该组和 `__user__` 没有其他权限
explanation:
  en: |
    The binding decides where a ClusterRole applies. A RoleBinding grants it in the binding's namespace only, so one ClusterRole can serve many namespaces. A ClusterRoleBinding grants it everywhere. Nodes belong to no namespace, so they need a ClusterRoleBinding, and a ClusterRole of their own: otherwise the group could read Pods everywhere too.

    Logs are the subresource `pods/log`. `resourceNames` limits a rule to the named objects. Users and groups are not objects, so the API server accepts any name in a binding, and `--user` in place of `--group` gives no error. Test with `kubectl auth can-i`, and give both `--as` and `--as-group`: impersonation does not look up a user's groups. See [Using RBAC Authorization](https://kubernetes.io/docs/reference/access-authn-authz/rbac/).
  zh: |
    ClusterRole 的生效范围由绑定决定。RoleBinding 只在自己所在的命名空间中授予它，所以一个 ClusterRole 可以供多个命名空间使用；ClusterRoleBinding 则在整个集群中授予它。节点不属于任何命名空间，所以需要 ClusterRoleBinding，还需要单独的 ClusterRole，否则该组也能读取所有命名空间的 Pod。

    日志是子资源 `pods/log`。`resourceNames` 把规则限定到指定名称的对象。用户和组不是对象，所以 API 服务器接受绑定中的任何名称，把 `--group` 误写成 `--user` 也不会报错。用 `kubectl auth can-i` 测试时，要同时给出 `--as` 和 `--as-group`：身份伪装不会查询用户所属的组。参见[使用 RBAC 鉴权](https://kubernetes.io/zh-cn/docs/reference/access-authn-authz/rbac/)。
solutions:
  commands:
    - &role k create clusterrole log-reader --verb=get,list --resource=pods,pods/log
    - &first k -n __first__ create rolebinding log-reader --clusterrole=log-reader --group=__group__
    - &second k -n __second__ create rolebinding log-reader --clusterrole=log-reader --group=__group__
    - &nodes k create clusterrole node-reader --verb=get,list --resource=nodes
    - k create clusterrolebinding node-reader --clusterrole=node-reader --group=__group__
    - k create clusterrole cordon --verb=patch --resource=nodes --resource-name=__node__
    - &cordon k create clusterrolebinding cordon --clusterrole=cordon --user=__user__
    - k -n __first__ auth can-i get pods --subresource=log --as=__user__ --as-group=__group__
    - k cordon __node__ --dry-run=server --as=__user__ --as-group=__group__
  separate-rules:
    - |
      k apply -f - <<EOF
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: log-reader}
      rules:
      - {apiGroups: [""], resources: [pods], verbs: [list, get]}
      - {apiGroups: [""], resources: [pods/log], verbs: [get]}
      EOF
    - for ns in __first__ __second__; do k -n $ns create rolebinding team-$ns --clusterrole=log-reader --group=__group__; done
    - *nodes
    - k create clusterrolebinding team --clusterrole=node-reader --group=__group__ --user=__user__
    - k create clusterrole cordon --verb=get,patch --resource=nodes --resource-name=__node__
    - *cordon
wrong:
  one-role-everywhere:
    points: 2
    run:
      - k create clusterrole log-reader --verb=get,list --resource=pods,pods/log,nodes
      - k create clusterrolebinding log-reader --clusterrole=log-reader --group=__group__
  group-as-a-user:
    points: 3
    run: [*role, *first, *second, *nodes, k create clusterrolebinding node-reader --clusterrole=node-reader --user=__group__]
  every-node:
    points: 3
    run: [*role, *first, *second, k create clusterrole cordon --verb=patch --resource=nodes, *cordon]
undo:
  - k delete clusterrole log-reader node-reader cordon
