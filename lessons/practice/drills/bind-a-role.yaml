minutes: 1
lesson: rbac
bullets: [A4.1, D4.2]
version: 1.37
random: by-purpose
vary:
  user: [jane, omar, mei]
  ns: [billing, staging, sales, support]
apply: [{kind: Namespace, metadata: {name: __ns__}}]
run:
  - kubectl create role pod-reader -n __ns__ --verb=get,list --resource=pods
title:
  en: Give a user a Role
  zh: 把 Role 授予用户
text:
  en: Give the user `__user__` the rights of the Role `pod-reader` in the namespace `__ns__`, and no others.
  zh: 把命名空间 `__ns__` 中 Role `pod-reader` 的权限授予用户 `__user__`，不要授予其他权限。
wait: 15s
goals:
  - id: no-more
    points: 0
    cel: >-
      extraPermissions("__user__", ["get,list pods in __ns__"]) == [] &&
      gainedPermissionsExcept(["__user__"]) == []
    en: '`__user__` has no other rights, and nobody else has new ones'
    zh: '`__user__` 没有其他权限，其他主体也没有获得新权限'
  - id: reads
    points: 1
    needs:
      - no-more
    cel: can("__user__", "list", "pods", "__ns__") && can("__user__", "get", "pods", "__ns__")
    en: '`__user__` can get and list the Pods in `__ns__`'
    zh: '`__user__` 可以获取和列出 `__ns__` 中的 Pod'
explanation:
  en: '`kubectl create rolebinding NAME --role=ROLE --user=USER -n NAMESPACE` grants a Role, and must name the namespace of that Role. Test it with `kubectl auth can-i list pods --as=USER -n NAMESPACE`.'
  zh: '`kubectl create rolebinding NAME --role=ROLE --user=USER -n NAMESPACE` 授予 Role，命名空间必须与该 Role 的相同。可以用 `kubectl auth can-i list pods --as=USER -n NAMESPACE` 验证。'
solutions:
  create:
    - kubectl create rolebinding __user__ --role=pod-reader --user=__user__ -n __ns__
    - kubectl auth can-i list pods --as=__user__ -n __ns__
  manifest:
    - kubectl create rolebinding readers --role=pod-reader --user=__user__ --dry-run=client -o yaml | kubectl apply -n __ns__ -f -
wrong:
  whole-cluster:
    points: 0
    run:
      - kubectl create clusterrolebinding __user__ --clusterrole=view --user=__user__
undo:
  - kubectl delete rolebinding __user__ -n __ns__
