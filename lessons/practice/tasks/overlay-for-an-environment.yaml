minutes: 8
lesson: kustomize
bullets: [D2.4]
version: 1.37
random: by-purpose
vary:
  env: [staging, preview, qa]
  replicas: { from: 2, to: 4 }
  level: [debug, warn]
files:
  - path: /opt/catalog/base/kustomization.yaml
    text: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources:
      - deployment.yaml
      configMapGenerator:
      - name: settings
        literals:
        - LOG_LEVEL=info
        - CURRENCY=EUR
  - path: /opt/catalog/base/deployment.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: catalog
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: catalog
        template:
          metadata:
            labels:
              app: catalog
          spec:
            containers:
            - name: server
              image: nginx:1.30
              envFrom:
              - configMapRef:
                  name: settings
apply:
  - { kind: Namespace, metadata: { name: shop-__env__ } }
wait: 25s
title: { en: Deploy an environment with Kustomize, zh: 用 Kustomize 部署一个环境 }
text:
  en: |
    `/opt/catalog/base` is a Kustomize base. Do not change its files. Write an overlay of it in `/opt/catalog/overlays/__env__/kustomization.yaml`, and apply it. Everything below must come from the overlay.

    - All objects are in the namespace `shop-__env__`, and their names start with `__env__-`.
    - The Deployment has __replicas__ ready replicas with the image `nginx:1.31`.
    - In the generated ConfigMap, `LOG_LEVEL` is `__level__`. The containers still get its other keys.
  zh: |
    `/opt/catalog/base` 是一个 Kustomize 基准（base），不要修改其中的文件。请在 `/opt/catalog/overlays/__env__/kustomization.yaml` 中为它编写覆盖（overlay）并应用。以下各项都必须由该覆盖实现。

    - 所有对象都位于命名空间 `shop-__env__`，名称以 `__env__-` 开头。
    - Deployment 有 __replicas__ 个就绪的副本，镜像为 `nginx:1.31`。
    - 在生成的 ConfigMap 中，`LOG_LEVEL` 为 `__level__`，容器仍能得到其中的其他键。
docs:
  - url: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
    en: Managing Objects with Kustomize
    zh: 使用 Kustomize 管理对象
goals:
  - id: base-kept
    points: 0
    cel: >-
      fromYaml(machines["control-plane"].files["/opt/catalog/base/deployment.yaml"]) == fromYaml(start.machines["control-plane"].files["/opt/catalog/base/deployment.yaml"]) &&
      fromYaml(machines["control-plane"].files["/opt/catalog/base/kustomization.yaml"]) == fromYaml(start.machines["control-plane"].files["/opt/catalog/base/kustomization.yaml"])
    en: The base is unchanged
    zh: 基准未被修改
  - id: from-the-overlay
    points: 0
    run: >-
      ssh control-plane 'cd /opt/catalog/overlays/__env__ &&
      kubectl kustomize . | grep "name: __env__-catalog" && kubectl diff -k .'
    en: The cluster matches what the overlay builds
    zh: 集群与覆盖的构建结果一致
  - id: uses-the-base
    points: 0
    cel: >-
      fromYaml(machines["control-plane"].files["/opt/catalog/overlays/__env__/kustomization.yaml"]).exists(k,
      ["resources", "bases"].exists(key, key in k && k[key].exists(path,
      "/opt/catalog/base" in [cleanPath(path), cleanPath("/opt/catalog/overlays/__env__/" + path)])))
    en: The overlay refers to `/opt/catalog/base`
    zh: 覆盖引用了 `/opt/catalog/base`
  - id: names
    points: 2
    needs: [base-kept, from-the-overlay, uses-the-base]
    assert: { kind: Deployment, metadata: { name: __env__-catalog, namespace: shop-__env__ } }
    en: The Deployment `__env__-catalog` is in the namespace `shop-__env__`
    zh: Deployment `__env__-catalog` 位于命名空间 `shop-__env__`
  - id: replicas-and-image
    points: 2
    needs: [names]
    assert:
      kind: Deployment
      metadata: { name: __env__-catalog, namespace: shop-__env__ }
      spec: { replicas: __replicas__, template: { spec: { containers: [{ image: 'nginx:1.31' }] } } }
      status: { updatedReplicas: __replicas__, replicas: __replicas__, readyReplicas: __replicas__ }
    en: It has __replicas__ ready replicas with `nginx:1.31`
    zh: 它有 __replicas__ 个就绪的副本，镜像为 `nginx:1.31`
  - id: generated
    points: 0
    cel: >-
      allConfigmaps.exists(c, c.metadata.namespace == "shop-__env__" && c.metadata.name.startsWith("__env__-settings") &&
      ["LOG_LEVEL", "CURRENCY"].all(key, envSourcesOf(allDeployments.byName("shop-__env__", "__env__-catalog"))[key] == "ConfigMap/" + c.metadata.name + "/" + key) &&
      c.data["LOG_LEVEL"] == "__level__" && c.data["CURRENCY"] == "EUR")
    en: The Deployment reads `LOG_LEVEL=__level__` and `CURRENCY=EUR` from the generated ConfigMap
    zh: Deployment 从生成的 ConfigMap 中读取 `LOG_LEVEL=__level__` 和 `CURRENCY=EUR`
  - id: settings
    points: 3
    needs: [names, generated]
    run: |
      kubectl -n shop-__env__ exec deployment/__env__-catalog -- sh -c 'echo LOG_LEVEL: $LOG_LEVEL; echo CURRENCY: $CURRENCY'
    values:
      LOG_LEVEL: '__level__'
      CURRENCY: 'EUR'
    en: The containers get `LOG_LEVEL=__level__` and `CURRENCY=EUR`
    zh: 容器得到了 `LOG_LEVEL=__level__` 和 `CURRENCY=EUR`
explanation:
  en: |
    An overlay lists its base under `resources`, and changes it with fields such as `namespace`, `namePrefix`, `replicas` and `images`. These fields use the names that the objects have in the base. A generator with `behavior: merge` changes one key and keeps the others; `replace` drops them. Read the output of `kubectl kustomize` before you run `kubectl apply -k`. See [Declarative Management of Kubernetes Objects Using Kustomize](https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/).
  zh: |
    覆盖在 `resources` 中引用基准，再用 `namespace`、`namePrefix`、`replicas` 和 `images` 等字段修改它。这些字段使用对象在基准中的名称。带有 `behavior: merge` 的生成器只修改指定的键并保留其他键，`replace` 则会丢弃其他键。运行 `kubectl apply -k` 之前，先看一看 `kubectl kustomize` 的输出。参阅[使用 Kustomize 对 Kubernetes 对象进行声明式管理](https://kubernetes.io/zh-cn/docs/tasks/manage-kubernetes-objects/kustomization/)。
solutions:
  fields:
    - cat /opt/catalog/base/*.yaml
    - &folder mkdir -p /opt/catalog/overlays/__env__ && cd /opt/catalog/overlays/__env__
    - &overlay |
      cat > kustomization.yaml <<EOF
      resources:
      - ../../base
      namespace: shop-__env__
      namePrefix: __env__-
      replicas:
      - name: catalog
        count: __replicas__
      images:
      - name: nginx
        newTag: "1.31"
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - LOG_LEVEL=__level__
      EOF
    - k apply -k .
  patches:
    - *folder
    - |
      cat > kustomization.yaml <<EOF
      resources: [../../base/]
      namespace: shop-__env__
      namePrefix: __env__-
      patches:
      - target: {kind: Deployment}
        patch: |
          - {op: replace, path: /spec/replicas, value: __replicas__}
          - {op: replace, path: /spec/template/spec/containers/0/image, value: 'nginx:1.31'}
      - patch: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: settings}
          data: {LOG_LEVEL: __level__}
      EOF
    - k kustomize . | k create -f -
wrong:
  replaced-the-keys:
    points: 4
    run: [*folder, *overlay, sed -i s/merge/replace/ kustomization.yaml, k apply -k .]
  changed-the-base:
    points: 0
    run: [*folder, *overlay, sed -i s/1.30/1.31/ ../../base/deployment.yaml, k apply -k .]
undo:
  - k delete -k .
