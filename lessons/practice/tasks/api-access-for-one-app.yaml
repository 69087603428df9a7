minutes: 7
lesson: rbac
bullets: [D4.2, D4.7]
version: 1.37
random: by-purpose
vary:
  ns: [dispatch, freight, customs]
  app: [syncer, watcher, notifier]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: Secret, metadata: { name: webhook-key, namespace: __ns__ }, stringData: { key: k-4471 } }
  - { kind: Secret, metadata: { name: database, namespace: __ns__ }, stringData: { password: p-9026 } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - image: alpine/kubectl:1.37.4
              command: [sh, -c, 'while true; do kubectl get configmaps; kubectl get secret webhook-key; sleep 60; done']
  - kind: Deployment
    metadata: { name: web, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'nginx:1.30' }] } } }
until: 'size(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.status.readyReplicas == 1)) == 2'
wait: 25s
title: { en: Give one application access to the API, zh: 只让一个应用访问 API }
text:
  en: |
    In the namespace `__ns__`, the Deployment `__app__` needs the Kubernetes API. The Deployment `web` does not.

    - Run `__app__` with a new ServiceAccount `__app__-sa`, whose token is mounted in its Pod.
    - With a Role and a RoleBinding, both named `__app__-read`, allow that ServiceAccount to `get` and `list` the namespace's ConfigMaps, and to `get` the Secret `webhook-key`. Grant nothing else, and nothing to anyone else.
    - `web` must run without a ServiceAccount token in its Pod.
  zh: |
    在命名空间 `__ns__` 中，Deployment `__app__` 需要访问 Kubernetes API，Deployment `web` 则不需要。

    - 让 `__app__` 使用新的 ServiceAccount `__app__-sa` 运行，并在 Pod 中挂载其令牌。
    - 用名称均为 `__app__-read` 的 Role 和 RoleBinding，允许该 ServiceAccount 对此命名空间的 ConfigMap 执行 `get` 和 `list`，对 Secret `webhook-key` 执行 `get`。不要授予其他权限，也不要授权给其他主体。
    - `web` 必须正常运行，且 Pod 中没有 ServiceAccount 令牌。
docs:
  - url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
    en: Using RBAC Authorization
    zh: 使用 RBAC 鉴权
  - url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/
    en: Configure Service Accounts for Pods
    zh: 为 Pod 配置服务账号
goals:
  - id: identity
    points: 1
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__")) && allServiceaccounts.byName("__ns__", "__app__-sa") != null &&
      commandOf(allDeployments.byName("__ns__", "__app__")) == commandOf(start.allDeployments.byName("__ns__", "__app__")) &&
      podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.serviceAccountName == "__app__-sa" &&
      "serviceAccountToken" in mountAt(p, "/var/run/secrets/kubernetes.io/serviceaccount/token").sources)
    en: The Pod of `__app__` runs its original command, with the token of `__app__-sa`
    zh: '`__app__` 的 Pod 使用 `__app__-sa` 的令牌运行原有的命令'
  - id: allowed
    points: 1
    cel: >-
      allRolebindings.byName("__ns__", "__app__-read").roleRef.kind == "Role" &&
      allRolebindings.byName("__ns__", "__app__-read").roleRef.name == "__app__-read" &&
      size(allRolebindings.byName("__ns__", "__app__-read").subjects) > 0 &&
      missingPermissions("system:serviceaccount:__ns__:__app__-sa", ["get,list configmaps in __ns__", "get secrets:webhook-key in __ns__"]) == [] &&
      ["configmaps", "secrets"].all(x, allRoles.byName("__ns__", "__app__-read").rules.exists(r, x in r.resources || "*" in r.resources))
    en: Through `__app__-read`, the ServiceAccount can get and list ConfigMaps, and get the Secret `webhook-key`
    zh: 通过 `__app__-read`，该 ServiceAccount 可以对 ConfigMap 执行 get 和 list，对 Secret `webhook-key` 执行 get
  - id: nothing-else
    points: 2
    needs: [allowed]
    cel: >-
      extraPermissions("system:serviceaccount:__ns__:__app__-sa", ["get,list configmaps in __ns__", "get secrets:webhook-key in __ns__"]) == [] &&
      gainedPermissionsExcept(["system:serviceaccount:__ns__:__app__-sa"]) == []
    en: No other verb, resource or Secret is allowed, and nobody else gains anything
    zh: 没有允许其他动词、资源或 Secret，其他主体也没有得到权限
  - id: no-token
    points: 1
    cel: >-
      isReady(allDeployments.byName("__ns__", "web")) &&
      podsOf(allDeployments.byName("__ns__", "web")).all(p,
      !p.spec.volumes.exists(v, has(v.projected) && v.projected.sources.exists(s, has(s.serviceAccountToken))))
    en: The Pod of `web` runs without a token volume
    zh: '`web` 的 Pod 正在运行，且没有令牌卷'
explanation:
  en: |
    The Role needs two rules, because `resourceNames` and `verbs` apply to every resource of a rule. `kubectl create role` gives all its resources the same verbs, so print a manifest with `--dry-run=client -o yaml` and add the second rule. `automountServiceAccountToken: false` works in the Pod template or on the ServiceAccount, but on the ServiceAccount it affects only new Pods. Test the result with `kubectl auth can-i --as=system:serviceaccount:__ns__:__app__-sa`. See [Using RBAC Authorization](https://kubernetes.io/docs/reference/access-authn-authz/rbac/).
  zh: |
    这个 Role 需要两条规则，因为 `resourceNames` 和 `verbs` 对一条规则中的所有资源都生效。`kubectl create role` 会给所有资源相同的动词，所以先用 `--dry-run=client -o yaml` 生成清单，再补上第二条规则。`automountServiceAccountToken: false` 可以写在 Pod 模板或 ServiceAccount 上，但后者只影响新建的 Pod。可用 `kubectl auth can-i --as=system:serviceaccount:__ns__:__app__-sa` 验证结果。参阅[使用 RBAC 鉴权](https://kubernetes.io/zh-cn/docs/reference/access-authn-authz/rbac/)。
solutions:
  manifest:
    - k -n __ns__ logs deployment/__app__
    - k -n __ns__ create serviceaccount __app__-sa
    - &role |
      k apply -f - <<EOF
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: __app__-read
        namespace: __ns__
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        verbs: [get, list]
      - apiGroups: [""]
        resources: [secrets]
        resourceNames: [webhook-key]
        verbs: [get]
      EOF
    - k -n __ns__ create rolebinding __app__-read --role=__app__-read --serviceaccount=__ns__:__app__-sa
    - k -n __ns__ set serviceaccount deployment __app__ __app__-sa
    - k -n __ns__ patch deployment web -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
  on-the-account:
    - k -n __ns__ create sa __app__-sa
    - k -n __ns__ create role __app__-read --verb=get --resource=secrets --resource-name=webhook-key
    - k -n __ns__ patch role __app__-read --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["configmaps"],"verbs":["list","get"]}}]'
    - k -n __ns__ create rolebinding __app__-read --role=__app__-read --user=system:serviceaccount:__ns__:__app__-sa
    - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"serviceAccountName":"__app__-sa"}}}}'
    - k -n __ns__ patch sa default -p '{"automountServiceAccountToken":false}'
    - k -n __ns__ rollout restart deployment web
wrong:
  one-rule:
    points: 2
    run:
      - k -n __ns__ create sa __app__-sa
      - k -n __ns__ create role __app__-read --verb=get,list --resource=configmaps,secrets
      - k -n __ns__ create rolebinding __app__-read --role=__app__-read --serviceaccount=__ns__:__app__-sa
      - k -n __ns__ set serviceaccount deployment __app__ __app__-sa
  no-restart:
    points: 0
    run:
      - k -n __ns__ patch sa default -p '{"automountServiceAccountToken":false}'
  also-view:
    points: 2
    run:
      - k -n __ns__ create sa __app__-sa
      - *role
      - k -n __ns__ create rolebinding __app__-read --role=__app__-read --serviceaccount=__ns__:__app__-sa
      - k -n __ns__ create rolebinding view --clusterrole=view --serviceaccount=__ns__:__app__-sa
      - k -n __ns__ set serviceaccount deployment __app__ __app__-sa
undo:
  - k -n __ns__ delete rolebinding __app__-read
  - k -n __ns__ rollout undo deployment __app__
  - k -n __ns__ rollout undo deployment web
