minutes: 7
lesson: rbac
bullets: [A4.1]
version: 1.37
random: by-purpose
vary:
  ns: [delivery, staging, release]
  sa: [deployer, promoter, rollout-bot]
  cm: [release-notes, feature-flags, build-info]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: ServiceAccount, metadata: { name: __sa__, namespace: __ns__ } }
  - { kind: ServiceAccount, metadata: { name: platform, namespace: __ns__ } }
  - { kind: ConfigMap, metadata: { name: __cm__, namespace: __ns__ }, data: { version: '4' } }
  - { kind: ConfigMap, metadata: { name: database, namespace: __ns__ }, data: { host: db } }
run:
  - kubectl create clusterrolebinding automation --clusterrole=edit --serviceaccount=__ns__:platform --serviceaccount=__ns__:__sa__
title: { en: Give a ServiceAccount least privilege, zh: 为 ServiceAccount 授予最小权限 }
text:
  en: |
    An audit found that the ServiceAccount `__sa__` in the namespace `__ns__` has too many permissions.

    - With a Role and a RoleBinding, both named `__sa__`, allow it to `get`, `list` and `patch` Deployments in `__ns__`.
    - With the same Role, allow it to `get` the ConfigMap `__cm__`.
    - It must have no other permissions, in any namespace, beyond those that every ServiceAccount has.
    - The permissions of other ServiceAccounts and users must not change.
  zh: |
    审计发现，命名空间 `__ns__` 中的 ServiceAccount `__sa__` 权限过大。

    - 用名称均为 `__sa__` 的 Role 和 RoleBinding，允许它对 `__ns__` 中的 Deployment 执行 `get`、`list` 和 `patch`。
    - 用同一个 Role，允许它对 ConfigMap `__cm__` 执行 `get`。
    - 除了所有 ServiceAccount 都有的权限，它在任何命名空间中都不得有其他权限。
    - 其他 ServiceAccount 和用户的权限必须保持不变。
docs:
  - url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
    en: Using RBAC Authorization
    zh: 使用 RBAC 鉴权
wait: 10s
goals:
  - id: bound
    points: 1
    cel: >-
      allServiceaccounts.byName("__ns__", "__sa__") != null
      && allRolebindings.filter(b, b.metadata.namespace == "__ns__" && b.metadata.name == "__sa__").map(b, b.roleRef.kind + "/" + b.roleRef.name) == ["Role/__sa__"]
      && allRolebindings.filter(b, b.metadata.namespace == "__ns__" && b.metadata.name == "__sa__")[0].subjects.exists(s,
      s.kind == "ServiceAccount" && s.name == "__sa__" && s.namespace in ["", "__ns__"]
      || s.kind == "User" && s.name == "system:serviceaccount:__ns__:__sa__")
    en: The RoleBinding `__sa__` binds the Role `__sa__` to the ServiceAccount
    zh: RoleBinding `__sa__` 把 Role `__sa__` 绑定到该 ServiceAccount
  - id: allowed
    points: 2
    needs: [bound]
    cel: >-
      ["get", "list", "patch"].filter(v, can("system:serviceaccount:__ns__:__sa__", v, "deployments", "__ns__")
      && allRoles.exists(o, o.metadata.namespace == "__ns__" && o.metadata.name == "__sa__"
      && o.rules.exists(r, "apps" in r.apiGroups && "deployments" in r.resources && v in r.verbs && r.resourceNames == []))) == ["get", "list", "patch"]
      && allRoles.exists(o, o.metadata.namespace == "__ns__" && o.metadata.name == "__sa__"
      && o.rules.exists(r, "" in r.apiGroups && "configmaps" in r.resources && "get" in r.verbs && (r.resourceNames == [] || "__cm__" in r.resourceNames)))
      && can("system:serviceaccount:__ns__:__sa__", "get", "configmaps:__cm__", "__ns__")
    en: The Role allows `get`, `list` and `patch` on Deployments, and `get` on the ConfigMap `__cm__`
    zh: 该 Role 允许对 Deployment 执行 `get`、`list` 和 `patch`，并允许对 ConfigMap `__cm__` 执行 `get`
  - id: role-is-minimal
    points: 1
    needs: [allowed]
    cel: 'extraPermissions("system:serviceaccount:__ns__:__sa__", ["get,list,patch deployments in __ns__", "get configmaps:__cm__ in __ns__"]) == []'
    en: '`__sa__` may do nothing else, not even read other ConfigMaps'
    zh: '`__sa__` 不能执行任何其他操作，包括读取其他 ConfigMap'
  - id: others-keep-theirs
    points: 0
    # A deleted ServiceAccount loses its access, although its bindings remain.
    forbid: [permissions, lost-permissions, deleted, except * __ns__/__sa__, except deleted ServiceAccount/__sa__, except deleted Role*, except deleted ClusterRole*]
    en: The permissions of `platform` and of all other subjects are unchanged
    zh: '`platform` 及其他所有主体的权限都没有变化'
  - id: old-access-removed
    points: 2
    needs: [others-keep-theirs]
    cel: 'extraPermissions("system:serviceaccount:__ns__:__sa__", ["* deployments,deployments/scale,configmaps in __ns__"]) == []'
    en: '`__sa__` has no access beyond the Deployments and ConfigMaps of `__ns__`'
    zh: 除了 `__ns__` 中的 Deployment 和 ConfigMap，`__sa__` 不能访问其他资源
explanation:
  en: |
    RBAC only adds permissions, so a small Role changes nothing while the ClusterRoleBinding `automation` still grants `edit`.
    `kubectl get clusterrolebindings -o wide` shows the subjects; remove only this one, because `platform` uses the same binding.
    `kubectl create role` gives all its verbs to all its resources, so different verbs or `resourceNames` need two rules.
    Check the result with `kubectl auth can-i --list --as`.
    To remove the subject, open the binding with `kubectl edit`, and delete its three lines under `subjects` (`3dd` in vim).
    See [Using RBAC Authorization](https://kubernetes.io/docs/reference/access-authn-authz/rbac/).
  zh: |
    RBAC 的权限只会叠加，只要 ClusterRoleBinding `automation` 仍在授予 `edit`，再建一个小的 Role 也无济于事。`kubectl get clusterrolebindings -o wide` 会显示各绑定的主体；`platform` 也在使用这个绑定，所以只能移除目标主体。`kubectl create role` 会把所有动词授予所有资源，动词或 `resourceNames` 不同时需要写两条规则。最后用 `kubectl auth can-i --list --as` 检查结果。要移除主体，用 `kubectl edit` 打开该绑定，删除 `subjects` 下对应的三行（vim 中按 `3dd`）。参见[使用 RBAC 鉴权](https://kubernetes.io/zh-cn/docs/reference/access-authn-authz/rbac/)。
solutions:
  manifest:
    - k get rolebindings,clusterrolebindings -A -o wide | grep __ns__/__sa__
    - k create clusterrolebinding automation --clusterrole=edit --serviceaccount=__ns__:platform --dry-run=client -o yaml | k replace -f -
    - |
      k apply -f - <<EOF
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: __sa__
        namespace: __ns__
      rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list, patch]
      - apiGroups: [""]
        resources: [configmaps]
        resourceNames: [__cm__]
        verbs: [get]
      EOF
    - k -n __ns__ create rolebinding __sa__ --role=__sa__ --serviceaccount=__ns__:__sa__
    - k -n __ns__ auth can-i --list --as=system:serviceaccount:__ns__:__sa__
  patches:
    - k patch clusterrolebinding automation --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
    - k -n __ns__ create role __sa__ --verb=get --resource=configmaps --resource-name=__cm__
    - k -n __ns__ patch role __sa__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":["apps"],"resources":["deployments"],"verbs":["patch","get","list"]}}]'
    - k -n __ns__ create rolebinding __sa__ --role=__sa__ --user=system:serviceaccount:__ns__:__sa__
wrong:
  one-command:
    points: 3
    run:
      - k -n __ns__ create role __sa__ --verb=get,list,patch --resource=deployments,configmaps
      - k -n __ns__ create rolebinding __sa__ --role=__sa__ --serviceaccount=__ns__:__sa__
  binding-deleted:
    points: 0
    run: ['k delete clusterrolebinding automation']
undo:
  - k -n __ns__ delete role,rolebinding __sa__
  - k create clusterrolebinding again --clusterrole=edit --serviceaccount=__ns__:__sa__
