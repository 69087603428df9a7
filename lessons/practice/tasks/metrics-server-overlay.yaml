minutes: 6
lesson: kustomize
bullets: [A4.6, A2.3]
version: 1.37
random: by-purpose
vary:
  env: [lab, staging, training]
  team: [platform, sre, infra]
files:
  - path: /opt/metrics-server/base/kustomization.yaml
    text: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources:
      - components.yaml
run:
  - >-
    ssh control-plane curl -fsSL -o /opt/metrics-server/base/components.yaml
    https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
title: { en: Install a component with Kustomize, zh: 用 Kustomize 安装组件 }
text:
  en: |
    `/opt/metrics-server/base` is a Kustomize base for the Metrics Server. Do not change its files. Create an overlay of it in `/opt/metrics-server/__env__`, and install the overlay.

    - The overlay adds the annotation `owner: __team__` to every object.
    - It adds the argument `--kubelet-insecure-tls` to the container, and keeps the existing arguments.
    - `kubectl top nodes` must work, and the cluster must match the overlay.
  zh: |
    `/opt/metrics-server/base` 是 Metrics Server 的 Kustomize 基准（base），不要修改其中的文件。在 `/opt/metrics-server/__env__` 中基于它创建一个覆盖（overlay），并安装这个覆盖。

    - 覆盖要给每个对象添加注解 `owner: __team__`。
    - 它要给容器添加参数 `--kubelet-insecure-tls`，并保留原有的参数。
    - `kubectl top nodes` 必须可用，且集群中的对象必须与覆盖一致。
docs:
  - url: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
    en: Managing Objects with Kustomize
    zh: 使用 Kustomize 管理对象
goals:
  - id: base-kept
    points: 0
    cel: >-
      machines["control-plane"].files["/opt/metrics-server/base/components.yaml"].trim() ==
      start.machines["control-plane"].files["/opt/metrics-server/base/components.yaml"].trim() &&
      machines["control-plane"].files["/opt/metrics-server/base/kustomization.yaml"].trim() ==
      start.machines["control-plane"].files["/opt/metrics-server/base/kustomization.yaml"].trim()
    en: The base is unchanged
    zh: 基准未被修改
  - id: uses-base
    points: 0
    needs: [base-kept]
    run: ssh control-plane "grep /base /opt/metrics-server/__env__/*ustomization*"
    prints: '(^|\n)[^#\n]*(\.\.|/metrics-server)/base(?![\w.-])'
    en: The overlay refers to the base
    zh: 覆盖引用了基准
  - id: annotated
    points: 1
    needs: [uses-base]
    run: >-
      ssh control-plane "kubectl kustomize /opt/metrics-server/__env__ | yq .metadata.annotations.owner" | grep -cx __team__
    prints: ^9$
    en: 'All 9 objects of the overlay have the annotation `owner: __team__`'
    zh: '覆盖中的 9 个对象都带有注解 `owner: __team__`'
  - id: arguments
    points: 2
    needs: [uses-base]
    run: >-
      ssh control-plane "kubectl kustomize /opt/metrics-server/__env__" | grep -e '- --' | sed 's/^ *- //' | sort -u | xargs
    prints: '^--kubelet-insecure-tls(=true)? --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname --kubelet-use-node-status-port --metric-resolution=15s --secure-port=10250$'
    en: In the overlay, the container has exactly its four original arguments and `--kubelet-insecure-tls`
    zh: 覆盖中容器的参数恰好是原来的四个和 `--kubelet-insecure-tls`
  - id: installed
    points: 2
    needs: [arguments]
    run: ssh control-plane "kubectl diff -k /opt/metrics-server/__env__ && kubectl top nodes"
    en: The cluster matches the overlay, and `kubectl top nodes` works
    zh: 集群中的对象与覆盖一致，且 `kubectl top nodes` 可用
explanation:
  en: |
    An overlay lists the base under `resources` and describes only what differs. A strategic merge patch replaces a list of strings such as `args` as a whole, so a patch with only the new argument drops the others. A JSON patch that adds to `args/-` appends instead. Check the result with `kubectl kustomize`, and install it with `kubectl apply -k`. See [Declarative Management of Kubernetes Objects Using Kustomize](https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/).
  zh: |
    覆盖在 `resources` 中引用基准，只描述不同之处。策略性合并补丁会整体替换 `args` 这样的字符串列表，所以只写新参数的补丁会丢掉其他参数。向 `args/-` 添加元素的 JSON 补丁则是追加。先用 `kubectl kustomize` 检查结果，再用 `kubectl apply -k` 安装。参见[使用 Kustomize 对 Kubernetes 对象进行声明式管理](https://kubernetes.io/zh-cn/docs/tasks/manage-kubernetes-objects/kustomization/)。
solutions:
  json-patch:
    - cd /opt/metrics-server; grep -A6 args base/components.yaml
    - mkdir __env__
    - |
      cat > __env__/kustomization.yaml <<EOF
      resources:
      - ../base
      commonAnnotations:
        owner: __team__
      patches:
      - target:
          kind: Deployment
          name: metrics-server
        patch: |
          - op: add
            path: /spec/template/spec/containers/0/args/-
            value: --kubelet-insecure-tls
      EOF
    - k apply -k __env__
  merge-patch:
    - mkdir /opt/metrics-server/__env__; cd /opt/metrics-server/__env__
    - |
      cat > args.yaml <<EOF
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: metrics-server, namespace: kube-system}
      spec:
        template:
          spec:
            containers:
            - name: metrics-server
              args:
      $(grep -e '- --' ../base/components.yaml)
              - --kubelet-insecure-tls
      EOF
    - "echo '{resources: [../base], commonAnnotations: {owner: __team__}, patches: [{path: args.yaml}]}' > kustomization.yaml"
    - k kustomize . | k apply -f -
wrong:
  no-patch:
    points: 1
    run:
      - mkdir /opt/metrics-server/__env__; cd /opt/metrics-server/__env__
      - "echo '{resources: [../base], commonAnnotations: {owner: __team__}}' > kustomization.yaml"
      - k apply -k .
  edited-the-base:
    points: 0
    run:
      - cd /opt/metrics-server/base
      - sed -i 's/^\( *- \)--secure-port.*/&\n\1--kubelet-insecure-tls/' components.yaml
      - k apply -k .
  label-for-annotation:
    points: 0
    run:
      - mkdir /opt/metrics-server/__env__; cd /opt/metrics-server/__env__
      - >-
        echo '{resources: [../base], labels: [{pairs: {owner: __team__}}]}' > kustomization.yaml
undo:
  - rm -r /opt/metrics-server/__env__
