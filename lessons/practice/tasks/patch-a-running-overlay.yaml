minutes: 10
lesson: kustomize
bullets: [D2.4]
version: 1.37
random: by-purpose
vary:
  ns: [travel, rentals, ferries]
  team: [checkout, growth, partners]
  flag: [DEBUG, FAKE_PAYMENTS, TRACE_SQL]
files:
  - path: /opt/booking/base/kustomization.yaml
    text: |
      resources:
      - booking.yaml
  - path: /opt/booking/base/booking.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: booking
      spec:
        selector:
          matchLabels:
            app: booking
        template:
          metadata:
            labels:
              app: booking
          spec:
            containers:
            - name: server
              image: nginx:1.30
              env:
              - name: LOG_FORMAT
                value: json
              - name: __flag__
                value: "1"
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: booking
      spec:
        selector:
          app: booking
        ports:
        - port: 80
  - path: /opt/booking/prod/kustomization.yaml
    text: |
      namespace: __ns__
      resources:
      - ../base
  - path: /opt/booking/prod/db.env
    text: |
      DB_USER=booking
      DB_PASSWORD=amber-lake-52
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
run:
  - ssh control-plane kubectl apply -k /opt/booking/prod
  - kubectl -n __ns__ rollout status deployment booking
wait: 25s
title: { en: Change a deployed Kustomize overlay, zh: 修改已部署的 Kustomize 覆盖 }
text:
  en: |
    The Deployment and the Service `booking` in the namespace `__ns__` come from the overlay `/opt/booking/prod`. Make these changes in the overlay, and apply it. It must still use its base, whose files must not change. The Deployment must be up to date and ready afterwards.

    - Add the label `team: __team__` to the Deployment, its Pods and the Service. No selector may change.
    - Remove the environment variable `__flag__` from the container. Keep `LOG_FORMAT`.
    - Generate a Secret from the overlay's `db.env`, and give the container both variables from that Secret. After a change to that file, applying the overlay must start a rolling update.
  zh: |
    命名空间 `__ns__` 中名为 `booking` 的 Deployment 和 Service 来自覆盖（overlay）`/opt/booking/prod`。请在该覆盖中完成以下修改并应用。它必须继续使用原来的基准（base），且不得修改基准的文件。完成后，Deployment 必须已更新并就绪。

    - 为 Deployment、它的 Pod 和 Service 添加标签 `team: __team__`。不得改变任何选择算符。
    - 从容器中移除环境变量 `__flag__`，保留 `LOG_FORMAT`。
    - 用覆盖中的 `db.env` 生成一个 Secret，并让容器从该 Secret 获得这两个变量。该文件改动后，应用覆盖必须能触发滚动更新。
docs:
  - url: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
    en: Managing Objects with Kustomize
    zh: 使用 Kustomize 管理对象
  - url: https://kubernetes.io/docs/tasks/configmap-secret/managing-secret-using-kustomize/
    en: Managing Secrets using Kustomize
    zh: 使用 Kustomize 管理 Secret
goals:
  - id: base-kept
    points: 0
    cel: >-
      fromYaml(machines["control-plane"].files["/opt/booking/base/booking.yaml"]) == fromYaml(start.machines["control-plane"].files["/opt/booking/base/booking.yaml"]) &&
      fromYaml(machines["control-plane"].files["/opt/booking/base/kustomization.yaml"]) == fromYaml(start.machines["control-plane"].files["/opt/booking/base/kustomization.yaml"]) &&
      fromYaml(machines["control-plane"].files["/opt/booking/prod/kustomization.yaml"]).exists(k,
      ["resources", "bases"].exists(key, key in k && k[key].exists(path, cleanPath("/opt/booking/prod/" + path) == "/opt/booking/base")))
    en: The overlay uses the unchanged base
    zh: 覆盖使用的是未被修改的基准
  - id: applied
    points: 0
    run: ssh control-plane kubectl diff -k /opt/booking/prod
    en: The cluster matches what the overlay builds
    zh: 集群与覆盖的构建结果一致
  - id: ready
    points: 0
    cel: isReady(allDeployments.byName("__ns__", "booking"))
    en: The Deployment is up to date and ready
    zh: Deployment 已更新并就绪
  - id: selectors-kept
    points: 0
    cel: >-
      allDeployments.byName("__ns__", "booking").spec.selector == start.allDeployments.byName("__ns__", "booking").spec.selector &&
      allServices.byName("__ns__", "booking").spec.selector == start.allServices.byName("__ns__", "booking").spec.selector
    en: Both selectors are unchanged
    zh: 两个选择算符都没有改变
  - id: labels
    points: 2
    needs: [base-kept, applied, ready, selectors-kept]
    run: |
      ssh control-plane kubectl kustomize /opt/booking/prod | yq -o json | jq -r 'select(.metadata.name == "booking")
        | "\(.kind) team: \(.metadata.labels.team)", (select(.kind == "Deployment") | "template team: \(.spec.template.metadata.labels.team)")'
    values:
      Service team: '__team__'
      Deployment team: '__team__'
      template team: '__team__'
    en: 'The overlay adds `team: __team__` to the Service, the Deployment and its Pod template'
    zh: '覆盖为 Service、Deployment 及其 Pod 模板添加了 `team: __team__`'
  - id: variable-removed
    points: 2
    needs: [base-kept, applied, ready]
    cel: >-
      !("__flag__" in envOf(allDeployments.byName("__ns__", "booking"))) &&
      envOf(allDeployments.byName("__ns__", "booking"))["LOG_FORMAT"] == "json"
    en: The container has `LOG_FORMAT=json`, and no variable `__flag__`
    zh: 容器有 `LOG_FORMAT=json`，没有变量 `__flag__`
  - id: generated
    points: 0
    run: >-
      ssh control-plane 'cd $(mktemp -d) && cp -r /opt/booking copy && sed -i s/amber-lake-52/changed/ copy/prod/db.env &&
      kubectl kustomize copy/prod' | yq -o json |
      jq -rs '[.. | objects | (.secretRef, .secretKeyRef) | .name] as $used | .[] |
      select(.kind == "Secret" and (.metadata.name | IN($used[]))) | .data.DB_PASSWORD | values | @base64d'
    prints: (^|\n)changed$
    en: The overlay generates a Secret from the variables in `db.env`, and refers to it
    zh: 覆盖用 `db.env` 中的变量生成 Secret，并引用了它
  - id: secret
    points: 2
    needs: [base-kept, applied, ready, generated]
    cel: >-
      ["DB_USER", "DB_PASSWORD"].all(key, envSourcesOf(allDeployments.byName("__ns__", "booking"))[key].startsWith("Secret/")) &&
      runningContainersOf(allDeployments.byName("__ns__", "booking")).all(c, c.env["DB_USER"] == "booking" && c.env["DB_PASSWORD"] == "amber-lake-52")
    en: The container gets `DB_USER` and `DB_PASSWORD` from the Secret
    zh: 容器从该 Secret 获得 `DB_USER` 和 `DB_PASSWORD`
  - id: follows-the-file
    points: 1
    needs: [secret]
    run: >-
      ssh control-plane 'cd $(mktemp -d) && cp -r /opt/booking copy && sed -i s/amber-lake-52/changed/ copy/prod/db.env &&
      kubectl diff -k copy/prod' | grep ^diff
    prints: apps\.v1\.Deployment\.__ns__\.booking
    en: A change to `db.env` also changes the Deployment
    zh: 修改 `db.env` 也会改变 Deployment
explanation:
  en: |
    An entry of `labels` changes only each object's own labels, and with `includeTemplates: true` also those of the Pods. `includeSelectors: true` and the older `commonLabels` change selectors too. The API server refuses that for an existing Deployment, but accepts it for the Service, which then selects no Pod.

    A strategic merge patch merges `env` by name, so leaving a variable out does not remove it. Give the item `$patch: delete`, or use a JSON patch with `op: remove`.

    In a `secretGenerator`, `envs` makes a key of each line, while `files` makes one key of the whole file. Refer to the Secret by the generator's name. Kustomize adds a hash of the content to the name and to the reference, so new content changes the Pod template. See [Declarative Management of Kubernetes Objects Using Kustomize](https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/).
  zh: |
    `labels` 中的条目只修改各对象自身的标签，加上 `includeTemplates: true` 后还会修改 Pod 的标签。`includeSelectors: true` 和较早的 `commonLabels` 连选择算符也会修改。API 服务器拒绝这样修改已有的 Deployment，却接受对 Service 的修改，于是 Service 选不到任何 Pod。

    策略性合并补丁按名称合并 `env`，所以不写某个变量并不会移除它。要给该项加上 `$patch: delete`，或使用带 `op: remove` 的 JSON 补丁。

    在 `secretGenerator` 中，`envs` 把每一行变成一个键，`files` 则把整个文件变成一个键。引用 Secret 时使用生成器的名称。Kustomize 会在名称和引用后面加上内容的哈希值，所以内容一变，Pod 模板就会改变。参见[使用 Kustomize 对 Kubernetes 对象进行声明式管理](https://kubernetes.io/zh-cn/docs/tasks/manage-kubernetes-objects/kustomization/)。
solutions:
  merge-patch:
    - &look cd /opt/booking/prod && k kustomize .
    - &overlay |
      cat >> kustomization.yaml <<'EOF'
      labels:
      - pairs:
          team: __team__
        includeTemplates: true
      secretGenerator:
      - name: db
        envs: [db.env]
      patches:
      - patch: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: booking
          spec:
            template:
              spec:
                containers:
                - name: server
                  env:
                  - name: __flag__
                    $patch: delete
                  envFrom:
                  - secretRef:
                      name: db
      EOF
    - k apply -k .
  json-patch:
    - *look
    - |
      cat >> kustomization.yaml <<EOF
      labels: [{pairs: {team: __team__}}]
      secretGenerator: [{name: booking, envs: [./db.env]}]
      patches:
      - target: {kind: Deployment}
        patch: |
          - {op: add, path: /spec/template/metadata/labels/team, value: __team__}
          - {op: remove, path: /spec/template/spec/containers/0/env/1}
          - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: DB_USER, valueFrom: {secretKeyRef: {name: booking, key: DB_USER}}}}
          - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: booking, key: DB_PASSWORD}}}}
      EOF
    - k -n __ns__ delete deployment booking; k kustomize . | k apply -f -
wrong:
  new-selectors-and-no-hash:
    points: 4
    run:
      - *look
      - *overlay
      - sed -i s/includeTemplates/includeSelectors/ kustomization.yaml
      - "echo 'generatorOptions: {disableNameSuffixHash: true}' >> kustomization.yaml"
      - k -n __ns__ delete deployment booking; k apply -k .
  whole-file-and-no-pod-label:
    points: 2
    run: [*look, *overlay, "sed -i 's/envs:/files:/; /includeTemplates/d' kustomization.yaml", k apply -k .]
  secret-attached-by-hand:
    points: 4
    run:
      - *look
      - *overlay
      - sed -i '/envFrom/,$d' kustomization.yaml && k apply -k .
      - k -n __ns__ set env deployment booking --from=$(k -n __ns__ get secrets -o name)
  changed-the-base:
    points: 0
    run: [*look, "sed -i '/__flag__/d; /\"1\"/d' ../base/booking.yaml", k apply -k .]
undo:
  - k delete -k .
