minutes: 8
lesson: helm
version: 1.37
random: by-purpose
bullets: [D2.3]
vary:
  ns: [docs, wiki, support]
  app: [manuals, handbook, guides]
  new: [portal, landing, welcome]
  version: [6.12.0, 6.13.0]
  node: [{ old: staging, kept: sandbox }, { old: sandbox, kept: staging }]
run:
  - ssh control-plane helm repo add podinfo https://stefanprodan.github.io/podinfo
  - ssh control-plane helm install __app__ podinfo/podinfo -n __ns__ --create-namespace --version 6.10.2 --set ui.message=Internal,service.externalPort=80
  - ssh control-plane helm install demo podinfo/podinfo -n __node.old__ --create-namespace --version 6.9.4
  - ssh control-plane helm install demo podinfo/podinfo -n __node.kept__ --create-namespace --version 6.14.1
wait: 10s
title: { en: Maintain Helm releases, zh: 维护 Helm Release }
text:
  en: |
    The chart repository `podinfo` is already configured on this host.

    - Upgrade the release `__app__` in the namespace `__ns__` to the newest `6.11.x` version of its chart. It must keep its custom values.
    - One release in the cluster uses version `6.9.4` of the chart `podinfo`. Uninstall it, and no other release.
    - Install version `__version__` of `oci://ghcr.io/stefanprodan/charts/podinfo` as the release `__new__` in a new namespace `__new__`. Use the chart's values to get 2 replicas and a Service of the type `NodePort`.
  zh: |
    本机已经配置好 Chart 仓库 `podinfo`。

    - 把命名空间 `__ns__` 中的 Release `__app__` 升级到其 Chart 最新的 `6.11.x` 版本，并保留它的自定义配置值。
    - 集群中有一个 Release 使用 `6.9.4` 版本的 Chart `podinfo`。卸载它，不要卸载其他 Release。
    - 把 `__version__` 版本的 `oci://ghcr.io/stefanprodan/charts/podinfo` 安装到新的命名空间 `__new__` 中，Release 名为 `__new__`。通过 Chart 的配置值，把副本数设为 2，把 Service 类型设为 `NodePort`。
docs:
  - url: https://helm.sh/docs/intro/using_helm/
    en: Using Helm
    zh: 使用 Helm（英文）
  - url: https://helm.sh/docs/helm/helm_upgrade/
    en: helm upgrade
    zh: helm upgrade（英文）
goals:
  - id: upgraded
    points: 1
    run: |
      helm list -n __ns__ -o json | jq -r '.[] | select(.name == "__app__") | "release: \(.name)", "status: \(.status)", "chart: \(.chart)", "revision: \(.revision)"'
    values:
      release: '__app__'
      status: 'deployed'
      chart: 'podinfo-6\.11\.2'
      revision: '[2-9]|\d\d+'
    en: The release `__app__` was upgraded to the chart version `6.11.2`
    zh: Release `__app__` 已升级到 Chart 版本 `6.11.2`
  - id: values-kept
    points: 2
    needs: [upgraded]
    run: |
      helm get values __app__ -n __ns__ -o json | jq -r '"ui.message: \(.ui.message)", "service.externalPort: \(.service.externalPort)"'
    values:
      ui.message: 'Internal'
      service.externalPort: '80'
    en: It still has `ui.message` set to `Internal`, and `service.externalPort` set to 80
    zh: 它的 `ui.message` 仍为 `Internal`，`service.externalPort` 仍为 80
  - id: uninstalled
    points: 2
    cel: >-
      changesIn("__node.kept__") == [] && changes(start.ns["__node.old__"]) == [] &&
      !allSecrets.exists(s, s.metadata.namespace == "__node.old__" && s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") &&
      allDeployments.byName("__node.old__", "demo-podinfo") == null && allServices.byName("__node.old__", "demo-podinfo") == null
    en: The release `demo` is uninstalled from the namespace `__node.old__`, which still exists, and is unchanged in `__node.kept__`
    zh: '`__node.old__` 中的 Release `demo` 已卸载，该命名空间仍然存在；`__node.kept__` 中的没有改变'
  - id: installed
    points: 2
    run: |
      helm list -n __new__ -o json | jq -r '.[] | select(.name == "__new__") | "release: \(.name)", "status: \(.status)", "chart: \(.chart)", "revision: \(.revision)"'
      helm get values __new__ -n __new__ -o json | jq -r '"replicaCount: \(.replicaCount)", "service.type: \(.service.type)"'
    values:
      release: '__new__'
      status: 'deployed'
      chart: 'podinfo-__version__'
      replicaCount: '2'
      service.type: 'NodePort'
    en: The release `__new__` uses `podinfo` `__version__`, with `replicaCount` set to 2 and `service.type` set to `NodePort`
    zh: Release `__new__` 使用 `podinfo` `__version__`，`replicaCount` 为 2，`service.type` 为 `NodePort`
explanation:
  en: |
    `helm list -A` shows each release with its namespace and chart version, and `helm search repo --versions` shows the versions that exist. Without `--version`, Helm takes the newest one. An upgrade that sets any value forgets the earlier ones unless you add `--reset-then-reuse-values`. The shorter `--reuse-values` also keeps the old chart's defaults, such as its image tag. Helm ignores a value that the chart does not read, so look up the names with `helm show values`. See [Using Helm](https://helm.sh/docs/intro/using_helm/).
  zh: |
    `helm list -A` 列出每个 Release 及其命名空间和 Chart 版本，`helm search repo --versions` 列出现有的版本。不加 `--version` 时，Helm 使用最新版本。升级时只要设置了任何配置值，之前的值就会丢失，除非加上 `--reset-then-reuse-values`。较短的 `--reuse-values` 还会沿用旧 Chart 的默认值，例如镜像标签。Chart 不读取的配置值会被忽略，所以要先用 `helm show values` 查清名称。参见[使用 Helm](https://helm.sh/zh/docs/intro/using_helm/)。
solutions:
  flags:
    - helm list -A
    - helm search repo podinfo/podinfo --versions
    - helm upgrade __app__ podinfo/podinfo -n __ns__ --version 6.11.2 --reset-then-reuse-values
    - helm uninstall demo -n __node.old__
    - helm show values oci://ghcr.io/stefanprodan/charts/podinfo --version __version__ | head -20
    - helm install __new__ oci://ghcr.io/stefanprodan/charts/podinfo -n __new__ --create-namespace --version __version__ --set replicaCount=2 --set service.type=NodePort
  files:
    - helm get values __app__ -n __ns__ -o yaml > old.yaml
    - helm upgrade __app__ podinfo/podinfo -n __ns__ --version '~6.11' -f old.yaml
    - helm uninstall demo -n __node.old__ --keep-history
    - k create namespace __new__
    - "echo '{replicaCount: 2, service: {type: NodePort}}' > new.yaml"
    - helm upgrade --install __new__ oci://ghcr.io/stefanprodan/charts/podinfo -n __new__ --version __version__ -f new.yaml
wrong:
  newest-version-and-unknown-value:
    points: 2
    run:
      - helm upgrade __app__ podinfo/podinfo -n __ns__ --reset-then-reuse-values
      - helm uninstall demo -n __node.old__
      - helm install __new__ oci://ghcr.io/stefanprodan/charts/podinfo -n __new__ --create-namespace --version __version__ --set replicas=2,service.type=NodePort
  values-lost-and-deleted-by-hand:
    points: 1
    run:
      - helm upgrade __app__ podinfo/podinfo -n __ns__ --version 6.11.2 --set replicaCount=1
      - k -n __node.old__ delete deployment demo-podinfo
undo:
  - helm rollback __app__ -n __ns__
  - helm uninstall __new__ -n __new__
  - helm install demo podinfo/podinfo -n __node.old__ --version 6.9.4
