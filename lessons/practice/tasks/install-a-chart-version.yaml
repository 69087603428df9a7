minutes: 5
lesson: helm
version: 1.37
random: by-purpose
bullets: [A4.6]
vary:
  ns: [intranet, docs, status]
  release: [front, pages, site]
  version: [{ series: 6.11.x, chart: 6.11.2 }, { series: 6.9.x, chart: 6.9.4 }]
  replicas: { from: 2, to: 3 }
  port: { from: 30110, to: 30190 }
title: { en: Install a chart with Helm, zh: 用 Helm 安装 Chart }
text:
  en: |
    A team needs the chart `podinfo` from the repository `https://stefanprodan.github.io/podinfo`.

    - Install it as the release `__release__` in a new namespace, `__ns__`. Use the newest `__version.series__` version of the chart.
    - It must have __replicas__ ready replicas.
    - Its Service must be of type `NodePort`, with the node port `__port__`.
    - Make these settings through the release's values.
  zh: |
    某团队需要仓库 `https://stefanprodan.github.io/podinfo` 中的 Chart `podinfo`。

    - 把它安装到新的命名空间 `__ns__` 中，Release 名为 `__release__`。使用该 Chart 最新的 `__version.series__` 版本。
    - 它必须有 __replicas__ 个就绪的副本。
    - 它的 Service 类型必须是 `NodePort`，节点端口为 `__port__`。
    - 以上设置都要通过 Release 的 values 完成。
docs:
  - url: https://helm.sh/docs/intro/using_helm/
    en: Using Helm
    zh: 使用 Helm（英文）
  - url: https://helm.sh/docs/helm/helm_install/
    en: helm install
    zh: helm install（英文）
wait: 30s
goals:
  - id: release
    points: 2
    run: |
      helm list -n __ns__ -o json | jq -r '.[] | select(.name == "__release__") | "release: \(.name)", "status: \(.status)", "chart: \(.chart)", "revision: \(.revision)"'
    values:
      release: '__release__'
      status: 'deployed'
      chart: 'podinfo-__version.chart__'
    en: The release `__release__` in `__ns__` is deployed, with chart version `__version.chart__`
    zh: '`__ns__` 中的 Release `__release__` 已部署，Chart 版本为 `__version.chart__`'
  - id: replicas
    points: 1
    run: |
      helm -n __ns__ get manifest __release__ | grep replicas:
      kubectl -n __ns__ get deployments -l app.kubernetes.io/name=__release__-podinfo -o jsonpath='readyReplicas: {.items[*].status.readyReplicas}'
    values:
      replicas: '__replicas__'
      readyReplicas: '__replicas__'
    en: The release's values ask for __replicas__ replicas, and they are ready
    zh: Release 的 values 要求 __replicas__ 个副本，且均已就绪
  - id: port-in-values
    points: 0
    run: |
      helm -n __ns__ get manifest __release__ | yq -o json | jq -r 'select(.kind == "Service") | "type: \(.spec.type)", "nodePort: \([.spec.ports[].nodePort | values] | first)"'
    values:
      type: 'NodePort'
      nodePort: '__port__'
    en: The release's values set the Service's type and node port
    zh: Service 的类型和节点端口由 Release 的 values 设置
  - id: service
    points: 2
    needs: [port-in-values]
    assert:
      kind: Service
      metadata: { namespace: __ns__, labels: { app.kubernetes.io/name: __release__-podinfo } }
      spec: { type: NodePort, ports: [{ nodePort: __port__ }] }
    en: The release's Service is of type `NodePort`, with the node port `__port__`
    zh: Release 的 Service 类型为 `NodePort`，节点端口为 `__port__`
explanation:
  en: |
    A chart has its own version and the version of its application; `helm search repo --versions` lists both, and `--version` takes the chart's.
    Read the names of the values with `helm show values`, because Helm accepts a misspelled value without a warning.
    A change made with kubectl is not part of the release, and a later upgrade or rollback can undo it.
    See [Using Helm](https://helm.sh/docs/intro/using_helm/).
  zh: |
    Chart 有自身的版本，也有其中应用的版本；`helm search repo --versions` 会列出两者，`--version` 指的是 Chart 的版本。值的名称写错时 Helm 不会警告，所以要先用 `helm show values` 查看。用 kubectl 做的修改不属于 Release，之后的升级或回滚可能会撤销它。参见[使用 Helm](https://helm.sh/zh/docs/intro/using_helm/)。
solutions:
  set:
    - helm repo add podinfo https://stefanprodan.github.io/podinfo
    - helm search repo podinfo/podinfo --versions
    - helm show values podinfo/podinfo --version __version.chart__
    - >-
      helm install __release__ podinfo/podinfo --version __version.chart__ -n __ns__ --create-namespace
      --set replicaCount=__replicas__ --set service.type=NodePort --set service.nodePort=__port__
  values-file:
    - "echo '{replicaCount: __replicas__, service: {type: NodePort, nodePort: __port__}}' > values.yaml"
    - k create namespace __ns__
    - helm upgrade --install __release__ podinfo --repo https://stefanprodan.github.io/podinfo --version __version.chart__ -n __ns__ -f values.yaml
wrong:
  latest-chart:
    points: 3
    run:
      - >-
        helm install __release__ podinfo --repo https://stefanprodan.github.io/podinfo -n __ns__ --create-namespace
        --set replicaCount=__replicas__,service.type=NodePort,service.nodePort=__port__,image.tag=__version.chart__
  changed-by-hand:
    points: 2
    run:
      - helm install __release__ podinfo --repo https://stefanprodan.github.io/podinfo --version __version.chart__ -n __ns__ --create-namespace
      - k -n __ns__ scale deployment __release__-podinfo --replicas=__replicas__
      - k -n __ns__ patch service __release__-podinfo -p '{"spec":{"type":"NodePort","ports":[{"port":9898,"nodePort":__port__}]}}'
undo:
  - helm -n __ns__ uninstall __release__
