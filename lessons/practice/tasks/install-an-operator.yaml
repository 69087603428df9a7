minutes: 9
lesson: gitops
bullets: [A4.8]
docs:
  - { url: 'https://kubernetes.io/docs/concepts/extend-kubernetes/operator/', en: Operator pattern, zh: Operator 模式 }
  - { url: 'https://kubernetes.io/docs/reference/kubectl/generated/kubectl_explain/', en: kubectl explain, zh: kubectl explain }
version: 1.37
random: by-purpose
vary:
  ns: [retail, outlet, market]
  name: [shop, store, catalog]
  every: [{ minutes: 2, seconds: 120 }, { minutes: 3, seconds: 180 }, { minutes: 5, seconds: 300 }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
title: { en: Install and configure an operator, zh: 安装并配置 Operator }
text:
  en: |
    Flux is an operator that applies the manifests of a Git repository. Install it from `https://github.com/fluxcd/flux2/releases/latest/download/install.yaml`. Its controllers must be ready.

    Then create two custom resources in the namespace `flux-system`. Both must be named `__name__`, be reconciled every __every.minutes__ minutes, and be ready.

    - A GitRepository for the branch `main` of `https://git.example.com/team/shop.git`.
    - A Kustomization that applies that repository's directory `apps` to the namespace `__ns__`. It must delete an object when its manifest is removed.

    Find the ClusterRoleBinding that lets Flux create Deployments. Write its name to `/opt/answers/binding.txt`.
  zh: |
    Flux 是一个 Operator，负责把 Git 仓库中的清单应用到集群。请用 `https://github.com/fluxcd/flux2/releases/latest/download/install.yaml` 安装它，它的控制器必须就绪。

    然后在命名空间 `flux-system` 中创建两个定制资源。两者都命名为 `__name__`，每 __every.minutes__ 分钟调谐一次，并且必须就绪。

    - 一个 GitRepository，指向 `https://git.example.com/team/shop.git` 的 `main` 分支。
    - 一个 Kustomization，把该仓库的 `apps` 目录应用到命名空间 `__ns__`。某个对象的清单被移除后，它必须删除该对象。

    找出允许 Flux 创建 Deployment 的 ClusterRoleBinding，把它的名称写入 `/opt/answers/binding.txt`。
goals:
  - id: installed
    points: 1
    lesson: crds-and-operators
    cel: >-
      isReady(allDeployments.byName("flux-system", "source-controller"))
      && isReady(allDeployments.byName("flux-system", "kustomize-controller"))
    en: Flux's controllers are ready
    zh: Flux 的控制器均已就绪
  - id: source
    points: 1
    needs: [installed]
    cel: >-
      custom["GitRepository"].exists(r, r.metadata.namespace == "flux-system" && r.metadata.name == "__name__"
      && r.spec.url.matches("^https://git.example.com/team/shop([.]git)?/?$") && isReady(r)
      && (has(r.spec.ref.name) ? r.spec.ref.name == "refs/heads/main" : r.spec.ref.branch == "main") && !has(r.spec.ref.commit)
      && duration(r.spec.interval) == duration("__every.minutes__m") && !(has(r.spec.suspend) && r.spec.suspend))
    en: The GitRepository `__name__` is ready, and fetches the branch `main` every __every.minutes__ minutes
    zh: GitRepository `__name__` 已就绪，每 __every.minutes__ 分钟拉取一次 `main` 分支
  - id: applied
    points: 2
    needs: [installed]
    cel: >-
      custom["Kustomization"].exists(k, k.metadata.namespace == "flux-system" && k.metadata.name == "__name__"
      && k.spec.sourceRef.name == "__name__" && cleanPath("/" + k.spec.path) == "/apps" && k.spec.targetNamespace == "__ns__" && isReady(k))
      && allDeployments.byName("__ns__", "web") != null && allDeployments.byName("__ns__", "sale") != null
    en: The Kustomization `__name__` is ready, and has applied the directory `apps` to `__ns__`
    zh: Kustomization `__name__` 已就绪，并已把 `apps` 目录应用到 `__ns__`
  - id: kept-in-sync
    points: 1
    needs: [installed]
    cel: >-
      custom["Kustomization"].exists(k, k.metadata.namespace == "flux-system" && k.metadata.name == "__name__" && k.spec.prune == true
      && duration(k.spec.interval) == duration("__every.minutes__m") && !(has(k.spec.suspend) && k.spec.suspend))
    en: 'The Kustomization has `prune: true`, and is reconciled every __every.minutes__ minutes'
    zh: 'Kustomization 设置了 `prune: true`，每 __every.minutes__ 分钟调谐一次'
  - id: binding
    points: 1
    lesson: rbac
    cel: >-
      words(machines["control-plane"].files["/opt/answers/binding.txt"].replace("clusterrolebinding.rbac.authorization.k8s.io/", ""))
      == ["cluster-reconciler"]
    en: '`/opt/answers/binding.txt` names `cluster-reconciler`'
    zh: '`/opt/answers/binding.txt` 中是 `cluster-reconciler`'
explanation:
  en: |
    An operator's manifest has CustomResourceDefinitions, controllers, and the ServiceAccounts and RBAC rules that the controllers need. Read what it grants: `cluster-reconciler` binds Flux to `cluster-admin`. After the installation, `kubectl api-resources` shows the new kinds with their API versions, and `kubectl explain` shows their fields. The API server checks only a custom resource's schema. Whether it works is in the status that the controller writes: without `ref.branch`, for example, Flux looks for the branch `master`. See [Operator pattern](https://kubernetes.io/docs/concepts/extend-kubernetes/operator/).
  zh: |
    Operator 的清单包含 CustomResourceDefinition、控制器，以及控制器所需的 ServiceAccount 和 RBAC 规则。要留意它授予了哪些权限：`cluster-reconciler` 把 Flux 绑定到了 `cluster-admin`。安装之后，`kubectl api-resources` 会列出新的类别及其 API 版本，`kubectl explain` 会显示它们的字段。API 服务器只检查定制资源的格式，是否真正生效要看控制器写入的状态。例如不写 `ref.branch` 时，Flux 会去找 `master` 分支。参见 [Operator 模式](https://kubernetes.io/zh-cn/docs/concepts/extend-kubernetes/operator/)。
wait: 40s
solutions:
  explain-and-apply:
    - &install k apply -f https://github.com/fluxcd/flux2/releases/latest/download/install.yaml
    - k api-resources | grep fluxcd
    - k explain gitrepository.spec
    - k explain kustomization.spec
    - &resources |
      cat > sync.yaml <<EOF
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata:
        name: __name__
      spec:
        url: https://git.example.com/team/shop.git
        ref: {branch: main}
        interval: __every.minutes__m
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata:
        name: __name__
      spec:
        sourceRef: {kind: GitRepository, name: __name__}
        path: ./apps
        targetNamespace: __ns__
        prune: true
        interval: __every.minutes__m
      EOF
    - k -n flux-system apply -f sync.yaml
    - k get clusterrolebindings -o wide | grep flux-system
    - echo cluster-reconciler > /opt/answers/binding.txt
  read-the-manifest-first:
    - curl -fsSLO https://github.com/fluxcd/flux2/releases/latest/download/install.yaml
    - yq 'select(.roleRef.name == "cluster-admin") | .metadata.name' install.yaml | tee /opt/answers/binding.txt
    - k apply --server-side -f install.yaml
    - k -n flux-system wait --for=condition=Available deployments --all --timeout=2m
    - |
      k create -f - <<EOF
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: __name__, namespace: flux-system}
      spec: {sourceRef: {kind: GitRepository, name: __name__}, path: apps/, targetNamespace: __ns__, prune: true, interval: __every.seconds__s}
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: __name__, namespace: flux-system}
      spec: {url: 'https://git.example.com/team/shop', ref: {branch: main}, interval: __every.minutes__m0s}
      EOF
wrong:
  default-branch:
    points: 2
    run:
      - *install
      - *resources
      - grep -v branch sync.yaml | k -n flux-system apply -f -
      - echo cluster-admin > /opt/answers/binding.txt
  no-pruning:
    points: 4
    run:
      - *install
      - *resources
      - sed s/true/false/ sync.yaml | k -n flux-system apply -f -
      - k get clusterrolebindings -o name > /opt/answers/binding.txt
undo:
  - k -n flux-system delete deployments --all; rm /opt/answers/binding.txt
