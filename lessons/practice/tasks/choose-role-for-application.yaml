minutes: 6
lesson: rbac
bullets: [D4.7, D4.2]
version: 1.37
random: by-purpose
vary:
  ns: [platform, tooling, discovery]
  app: [indexer, surveyor, mapper]
  resource: [configmaps, services]
  role:
    - { right: observer, narrow: reader, wide: auditor }
    - { right: auditor, narrow: observer, wide: reader }
    - { right: reader, narrow: auditor, wide: observer }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: ServiceAccount, metadata: { name: __app__, namespace: __ns__ } }
  - kind: Role
    metadata: { name: __role.narrow__, namespace: __ns__ }
    rules: [{ apiGroups: [''], resources: [__resource__], verbs: [get] }]
  - kind: Role
    metadata: { name: __role.right__, namespace: __ns__ }
    rules: [{ apiGroups: [''], resources: [__resource__], verbs: [get, list] }]
  - kind: Role
    metadata: { name: __role.wide__, namespace: __ns__ }
    rules: [{ apiGroups: [''], resources: [__resource__, secrets], verbs: [get, list] }]
  - kind: Role
    metadata: { name: viewer, namespace: __ns__ }
    rules: [{ apiGroups: [''], resources: [pods], verbs: [list] }]
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: client
              image: curlimages/curl
              command:
                - sh
                - -c
                - |
                  cd /var/run/secrets/kubernetes.io/serviceaccount
                  while true; do
                    curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
                      https://kubernetes.default.svc/api/v1/namespaces/__ns__/__resource__ | grep -E '"message"|List"'
                    sleep 10
                  done
run:
  - kubectl -n __ns__ rollout status deployment __app__
  - sleep 3
wait: 20s
title: { en: An application cannot use the API, zh: 应用无法访问 API }
text:
  en: |
    The Deployment `__app__` in the namespace `__ns__` logs errors from the Kubernetes API.

    - Run its one replica as the existing ServiceAccount `__app__`.
    - Of the Roles in that namespace, choose the one with the fewest permissions that ends the errors. Grant it to that ServiceAccount with a RoleBinding named `__app__-access`.
    - Do not create or change any Role, and grant nothing else.
  zh: |
    命名空间 `__ns__` 中的 Deployment `__app__` 在日志里记录了来自 Kubernetes API 的错误。

    - 让它唯一的副本以现有的 ServiceAccount `__app__` 的身份运行。
    - 在该命名空间的 Role 中，选出能消除这些错误且权限最少的一个，用名为 `__app__-access` 的 RoleBinding 把它授予该 ServiceAccount。
    - 不要创建或修改任何 Role，也不要授予其他权限。
docs:
  - url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
    en: Using RBAC Authorization
    zh: 使用 RBAC 鉴权
  - url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/
    en: Configure Service Accounts for Pods
    zh: 为 Pod 配置服务账号
repair: true
goals:
  - id: same-program
    points: 0
    forbid: [program, arguments]
    en: '`__app__` runs its original program'
    zh: '`__app__` 仍运行原来的程序'
  - id: service-account
    points: 2
    needs: [same-program]
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__"), 1) &&
      podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.serviceAccountName == "__app__" &&
      "serviceAccountToken" in mountAt(p, "/var/run/secrets/kubernetes.io/serviceaccount/token").sources)
    en: The replica runs with the token of the ServiceAccount `__app__`
    zh: 副本使用 ServiceAccount `__app__` 的令牌运行
  - id: nothing-else
    about: side-effects
    points: 0
    cel: >-
      changes(start.allRoles) == [] && size(allRoles) == size(start.allRoles) &&
      extraPermissions("system:serviceaccount:__ns__:__app__", ["get,list __resource__ in __ns__"]) == [] &&
      gainedPermissionsExcept(["system:serviceaccount:__ns__:__app__"]) == []
    en: The Roles are unchanged, and nothing else is granted
    zh: Role 没有改变，也没有授予其他权限
  - id: may-list
    points: 0
    cel: can("system:serviceaccount:__ns__:__app__", "list", "__resource__", "__ns__")
    en: The ServiceAccount may list `__resource__`
    zh: 该 ServiceAccount 可以列出 `__resource__`
  - id: binding
    about: evidence
    points: 3
    needs: [nothing-else, may-list]
    assert:
      kind: RoleBinding
      metadata: { name: __app__-access, namespace: __ns__ }
      roleRef: { kind: Role, name: __role.right__ }
    en: The RoleBinding `__app__-access` grants the Role `__role.right__`
    zh: RoleBinding `__app__-access` 授予的是 Role `__role.right__`
explanation:
  en: |
    The log names the user, the verb and the resource: the ServiceAccount `default` cannot `list` `__resource__`. The verb `get` does not include `list`, so `__role.narrow__` is not enough, and `__role.wide__` also gives access to Secrets. Judge a Role by its rules, not by its name. A binding's `roleRef` cannot be changed: delete a wrong binding and create it again. See [Using RBAC Authorization](https://kubernetes.io/docs/reference/access-authn-authz/rbac/).
  zh: |
    日志给出了用户、动词和资源：ServiceAccount `default` 不能对 `__resource__` 执行 `list`。动词 `get` 不包含 `list`，所以 `__role.narrow__` 不够用；`__role.wide__` 则还允许读取 Secret。要根据规则而不是名称来判断一个 Role。绑定的 `roleRef` 不能修改，绑错了只能删除后重建。参见[使用 RBAC 鉴权](https://kubernetes.io/zh-cn/docs/reference/access-authn-authz/rbac/)。
solutions:
  commands:
    - k -n __ns__ logs deployment/__app__ --tail=1
    - k -n __ns__ describe roles
    - k -n __ns__ create rolebinding __app__-access --role=__role.right__ --serviceaccount=__ns__:__app__
    - k -n __ns__ set serviceaccount deployment __app__ __app__
    - k -n __ns__ rollout status deployment __app__
  manifest:
    - |
      k apply -f - <<EOF
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: __app__-access, namespace: __ns__}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: __role.right__}
      subjects: [{kind: ServiceAccount, name: __app__}]
      EOF
    - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"serviceAccountName":"__app__"}}}}'
wrong:
  too-wide:
    points: 2
    run:
      - k -n __ns__ create rolebinding __app__-access --role=__role.wide__ --serviceaccount=__ns__:__app__
      - k -n __ns__ set serviceaccount deployment __app__ __app__
  default-account:
    points: 0
    run: ['k -n __ns__ create rolebinding __app__-access --role=__role.right__ --serviceaccount=__ns__:default']
  silenced:
    points: 0
    run:
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"serviceAccountName":"__app__","containers":[{"name":"client","command":["sleep","infinity"]}]}}}}'
undo:
  - k -n __ns__ delete rolebinding __app__-access
  - k -n __ns__ rollout undo deployment __app__
