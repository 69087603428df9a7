minutes: 6
lesson: crds-and-operators
bullets: [D4.1]
version: 1.37
random: by-purpose
vary:
  ns: [storefront, booking, loyalty]
  cache: [carts, prices, tokens]
  members: { from: 2, to: 3 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: memorystores.data.example.com }
    spec:
      group: data.example.com
      scope: Namespaced
      names: { kind: MemoryStore, plural: memorystores, shortNames: [ms] }
      versions:
        - name: v1beta1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              description: A Redis cache.
              properties:
                spec:
                  type: object
                  required: [members]
                  properties:
                    members: { type: integer, minimum: 1, maximum: 5, description: The number of Pods. }
                    durability:
                      type: object
                      description: How the cache saves its data.
                      properties:
                        journal: { type: boolean, description: Turns on the append-only file. }
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: exports.data.example.com }
    spec:
      group: data.example.com
      scope: Namespaced
      names: { kind: Export, plural: exports }
      versions: &plain
        - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: caches.cdn.example.com }
    spec:
      group: cdn.example.com
      scope: Namespaced
      names: { kind: Cache, plural: caches }
      versions: *plain
  - { kind: ServiceAccount, metadata: { name: operator, namespace: __ns__ } }
  - kind: Role
    metadata: { name: operator, namespace: __ns__ }
    rules:
      - { apiGroups: [data.example.com], resources: [memorystores], verbs: [list] }
      - { apiGroups: [apps], resources: [deployments], verbs: [get, create, patch] }
  - kind: RoleBinding
    metadata: { name: operator, namespace: __ns__ }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator }
    subjects: [{ kind: ServiceAccount, name: operator, namespace: __ns__ }]
  - kind: Deployment
    metadata: { name: operator, namespace: __ns__ }
    spec:
      template:
        spec:
          serviceAccountName: operator
          containers:
            - image: alpine/kubectl:1.37.4
              command: [sh, -c]
              args:
                - |
                  while true; do
                    kubectl get memorystores --no-headers \
                      -o custom-columns=N:.metadata.name,U:.metadata.uid,M:.spec.members,J:.spec.durability.journal |
                    while read name uid members journal; do
                      if [ "$journal" = true ]; then aof=yes; else aof=no; fi
                      echo "
                      apiVersion: apps/v1
                      kind: Deployment
                      metadata:
                        name: $name
                        ownerReferences:
                          - {apiVersion: data.example.com/v1beta1, kind: MemoryStore, name: $name, uid: $uid, controller: true}
                      spec:
                        replicas: $members
                        selector: {matchLabels: {store: $name}}
                        template:
                          metadata: {labels: {store: $name}}
                          spec: {containers: [{name: redis, image: 'redis:7', args: [--appendonly, '$aof']}]}
                      " | kubectl apply -f -
                    done
                    sleep 10
                  done
run:
  - kubectl wait --for=condition=Established crd/memorystores.data.example.com
  - >-
    echo '{"apiVersion":"data.example.com/v1beta1","kind":"MemoryStore","metadata":{"name":"sessions"},"spec":{"members":1}}'
    | kubectl -n __ns__ create -f -
until: 'allDeployments.exists(d, d.metadata.name == "sessions" && d.status.readyReplicas == 1)'
wait: 30s
title: { en: Work with an operator, zh: 使用 Operator }
text:
  en: |
    An operator runs Redis caches in the namespace `__ns__`. Its custom resources belong to the API group `data.example.com`.

    - Write the full names of all CustomResourceDefinitions of that group to `/opt/answers/crds.txt`, one per line, in alphabetical order.
    - Have the operator run the existing cache `sessions` with __members__ Pods.
    - Have it run a new cache `__cache__` in the same namespace, with 1 Pod and with the append-only file turned on.
  zh: |
    一个 Operator 在命名空间 `__ns__` 中运行 Redis 缓存，它的定制资源属于 API 组 `data.example.com`。

    - 把该组所有 CustomResourceDefinition 的完整名称写入 `/opt/answers/crds.txt`，每行一个，按字母顺序排列。
    - 让 Operator 用 __members__ 个 Pod 运行现有的缓存 `sessions`。
    - 让它在同一命名空间中运行新的缓存 `__cache__`：1 个 Pod，并开启仅追加文件（append-only file）。
docs:
  - url: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/
    en: Custom Resources
    zh: 定制资源
  - url: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
    en: Operator pattern
    zh: Operator 模式
goals:
  - id: definitions
    points: 1
    cel: >-
      lines(machines["control-plane"].files["/opt/answers/crds.txt"].replace("customresourcedefinition.apiextensions.k8s.io/", "")) ==
      ["exports.data.example.com", "memorystores.data.example.com"]
    en: The file lists `exports.data.example.com` and `memorystores.data.example.com`
    zh: 文件列出了 `exports.data.example.com` 和 `memorystores.data.example.com`
  - id: scaled
    points: 2
    cel: >-
      custom["MemoryStore"].byName("__ns__", "sessions").spec.members == __members__ &&
      isReady(allDeployments.byName("__ns__", "sessions"), __members__) &&
      commandOf(allDeployments.byName("__ns__", "sessions")) == ["--appendonly", "no"] &&
      changes(start.allDeployments.byName("__ns__", "operator")) == []
    en: The MemoryStore `sessions` has __members__ members and no other new setting, and the unchanged operator runs as many ready Pods
    zh: MemoryStore `sessions` 有 __members__ 个成员，其他设置未变；Operator 未被修改，并运行着同样数量的就绪 Pod
  - id: new-cache-runs
    points: 0
    assert:
      kind: Deployment
      metadata: { name: __cache__, namespace: __ns__, ownerReferences: [{ kind: MemoryStore }] }
      status: { readyReplicas: 1 }
    en: The operator runs 1 Pod for `__cache__`
    zh: Operator 为 `__cache__` 运行了 1 个 Pod
  - id: new-cache
    points: 2
    needs: [new-cache-runs]
    assert:
      apiVersion: data.example.com/v1beta1
      kind: MemoryStore
      metadata: { name: __cache__, namespace: __ns__ }
      spec: { members: 1, durability: { journal: true } }
    en: 'The MemoryStore `__cache__` has 1 member and `durability.journal: true`'
    zh: 'MemoryStore `__cache__` 有 1 个成员，并设置了 `durability.journal: true`'
explanation:
  en: |
    `kubectl api-resources --api-group` shows a group's kinds and versions, and `kubectl explain` shows their fields. The kind `Cache` belongs to another group. The operator owns the Deployments and reverts changes to them, so change the custom resource instead. Custom resources do not support strategic merge patches: use `kubectl edit`, or `kubectl patch --type=merge`. See [Custom Resources](https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/).
  zh: |
    `kubectl api-resources --api-group` 列出一个组的类别和版本，`kubectl explain` 显示它们的字段。类别 `Cache` 属于另一个组。Deployment 归 Operator 管理，直接修改会被还原，所以要修改定制资源。定制资源不支持策略性合并补丁，请使用 `kubectl edit` 或 `kubectl patch --type=merge`。参阅[定制资源](https://kubernetes.io/zh-cn/docs/concepts/extend-kubernetes/api-extension/custom-resources/)。
solutions:
  explain-and-patch:
    - k api-resources --api-group=data.example.com
    - k explain memorystore.spec.durability
    - k get crd --no-headers | awk '/\.data\.example\.com/ {print $1}' > /opt/answers/crds.txt
    - k -n __ns__ patch memorystore sessions --type=merge -p '{"spec":{"members":__members__}}'
    - |
      k apply -f - <<EOF
      apiVersion: data.example.com/v1beta1
      kind: MemoryStore
      metadata:
        name: __cache__
        namespace: __ns__
      spec:
        members: 1
        durability:
          journal: true
      EOF
  copy-and-replace:
    - k get crd -o jsonpath='{range .items[?(@.spec.group=="data.example.com")]}{.metadata.name}{"\n"}{end}' > /opt/answers/crds.txt
    - k -n __ns__ get ms sessions -o yaml > store.yaml
    - "sed 's/members: 1/members: __members__/' store.yaml | k replace -f -"
    - "echo '  durability: {journal: true}' >> store.yaml; sed 's/name: sessions/name: __cache__/; /resourceVersion/d; /uid/d' store.yaml | k create -f -"
wrong:
  scaled-the-deployment:
    points: 1
    run:
      - k get crd -o name | grep data.example > /opt/answers/crds.txt
      - k -n __ns__ scale deployment sessions --replicas=__members__
  no-journal:
    points: 0
    run:
      - k get crd -o name | cut -d/ -f2 > /opt/answers/crds.txt
      - "k -n __ns__ get ms sessions -o yaml | sed 's/name: sessions/name: __cache__/; /resourceVersion/d; /uid/d' | k create -f -"
undo:
  - rm /opt/answers/crds.txt
  - k -n __ns__ delete memorystores --all
