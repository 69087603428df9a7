minutes: 8
lesson: helm
bullets: [D2.3]
vary:
  ns: [docs, wiki, support]
  app: [manuals, handbook, guides]
  new: [portal, landing, welcome]
  version: [19.0.0, 20.0.0]
  node: [{ old: staging, kept: sandbox }, { old: sandbox, kept: staging }]
run:
  - ssh control-plane helm repo add bitnami https://charts.bitnami.com/bitnami
  - ssh control-plane helm install __app__ bitnami/apache -n __ns__ --create-namespace --version 10.9.1 --set message=Internal,service.type=ClusterIP
  - ssh control-plane helm install demo bitnami/node -n __node.old__ --create-namespace --version 19.0.2
  - ssh control-plane helm install demo bitnami/node -n __node.kept__ --create-namespace --version 19.1.7
wait: 10s
title: { en: Maintain Helm releases, zh: 维护 Helm Release }
text:
  en: |
    The chart repository `bitnami` is already configured on this host.

    - Upgrade the release `__app__` in the namespace `__ns__` to the newest `11.2.x` version of its chart. It must keep its custom values.
    - One release in the cluster uses version `19.0.2` of the chart `node`. Uninstall it, and no other release.
    - Install version `__version__` of `bitnami/nginx` as the release `__new__` in a new namespace `__new__`. Use the chart's values to get 2 replicas and a Service of the type `ClusterIP`.
  zh: |
    本机已经配置好 Chart 仓库 `bitnami`。

    - 把命名空间 `__ns__` 中的 Release `__app__` 升级到其 Chart 最新的 `11.2.x` 版本，并保留它的自定义配置值。
    - 集群中有一个 Release 使用 `19.0.2` 版本的 Chart `node`。卸载它，不要卸载其他 Release。
    - 把 `__version__` 版本的 `bitnami/nginx` 安装到新的命名空间 `__new__` 中，Release 名为 `__new__`。通过 Chart 的配置值，把副本数设为 2，把 Service 类型设为 `ClusterIP`。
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
      chart: 'apache-11\.2\.14'
      revision: '[2-9]|\d\d+'
    en: The release `__app__` was upgraded to the chart version `11.2.14`
    zh: Release `__app__` 已升级到 Chart 版本 `11.2.14`
  - id: values-kept
    points: 2
    needs: [upgraded]
    run: |
      helm get values __app__ -n __ns__ -o json | jq -r '"message: \(.message)", "service.type: \(.service.type)"'
    values:
      message: 'Internal'
      service.type: 'ClusterIP'
    en: It still has `message` set to `Internal`, and `service.type` set to `ClusterIP`
    zh: 它的 `message` 仍为 `Internal`，`service.type` 仍为 `ClusterIP`
  - id: uninstalled
    points: 2
    cel: >-
      changesIn("__node.kept__") == [] && changes(start.ns["__node.old__"]) == [] &&
      !allSecrets.exists(s, s.metadata.namespace == "__node.old__" && s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") &&
      allDeployments.byName("__node.old__", "demo-node") == null && allServices.byName("__node.old__", "demo-node") == null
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
      chart: 'nginx-__version__'
      replicaCount: '2'
      service.type: 'ClusterIP'
    en: The release `__new__` uses `nginx` `__version__`, with `replicaCount` set to 2 and `service.type` set to `ClusterIP`
    zh: Release `__new__` 使用 `nginx` `__version__`，`replicaCount` 为 2，`service.type` 为 `ClusterIP`
explanation:
  en: |
    `helm list -A` shows each release with its namespace and chart version, and `helm search repo --versions` shows the versions that exist. Without `--version`, Helm takes the newest one. An upgrade that sets any value forgets the earlier ones unless you add `--reuse-values`. Helm ignores a value that the chart does not read, so look up the names with `helm show values`. See [Using Helm](https://helm.sh/docs/intro/using_helm/).
  zh: |
    `helm list -A` 列出每个 Release 及其命名空间和 Chart 版本，`helm search repo --versions` 列出现有的版本。不加 `--version` 时，Helm 使用最新版本。升级时只要设置了任何配置值，之前的值就会丢失，除非加上 `--reuse-values`。Chart 不读取的配置值会被忽略，所以要先用 `helm show values` 查清名称。参见[使用 Helm](https://helm.sh/zh/docs/intro/using_helm/)。
solutions:
  flags:
    - helm list -A
    - helm search repo bitnami/apache --versions
    - helm upgrade __app__ bitnami/apache -n __ns__ --version 11.2.14 --reuse-values
    - helm uninstall demo -n __node.old__
    - helm show values bitnami/nginx --version __version__ | head -20
    - helm install __new__ bitnami/nginx -n __new__ --create-namespace --version __version__ --set replicaCount=2 --set service.type=ClusterIP
  files:
    - helm get values __app__ -n __ns__ -o yaml > old.yaml
    - helm upgrade __app__ bitnami/apache -n __ns__ --version '~11.2' -f old.yaml
    - helm uninstall demo -n __node.old__ --keep-history
    - k create namespace __new__
    - "echo '{replicaCount: 2, service: {type: ClusterIP}}' > new.yaml"
    - helm upgrade --install __new__ bitnami/nginx -n __new__ --version __version__ -f new.yaml
wrong:
  newest-version-and-unknown-value:
    points: 2
    run:
      - helm upgrade __app__ bitnami/apache -n __ns__ --reuse-values
      - helm uninstall demo -n __node.old__
      - helm install __new__ bitnami/nginx -n __new__ --create-namespace --version __version__ --set replicas=2,service.type=ClusterIP
  values-lost-and-deleted-by-hand:
    points: 1
    run:
      - helm upgrade __app__ bitnami/apache -n __ns__ --version 11.2.14 --set replicaCount=1
      - k -n __node.old__ delete deployment demo-node
undo:
  - helm rollback __app__ -n __ns__
  - helm uninstall __new__ -n __new__
  - helm install demo bitnami/node -n __node.old__ --version 19.0.2
