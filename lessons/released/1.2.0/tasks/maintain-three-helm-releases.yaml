# Written by `kubarium lesson freeze`. Do not edit.
world: {name: three-nodes, seed: 1, accepts: [v1.33.1]}
vary:
  ns: [docs, wiki, support]
  app: [manuals, handbook, guides]
  new: [portal, landing, welcome]
  version: ['19.0.0', '20.0.0']
  node: [{old: staging, kept: sandbox}, {old: sandbox, kept: staging}]
wait: '10s'
editions:
  task/3:
  - {id: upgraded, points: 1, run: "helm list -n __ns__ -o json | jq -r '.[] | select(.name == \"__app__\") | \"release: \\(.name)\", \"status: \\(.status)\", \"chart: \\(.chart)\", \"revision: \\(.revision)\"'\n", values: {release: '__app__', status: deployed, chart: 'apache-11\.2\.14', revision: '[2-9]|\d\d+'}, en: 'The release `__app__` was upgraded to the chart version `11.2.14`', zh: 'Release `__app__` 已升级到 Chart 版本 `11.2.14`'}
  - {id: values-kept, points: 2, needs: [upgraded], run: "helm get values __app__ -n __ns__ -o json | jq -r '\"message: \\(.message)\", \"service.type: \\(.service.type)\"'\n", values: {message: Internal, service.type: ClusterIP}, en: 'It still has `message` set to `Internal`, and `service.type` set to `ClusterIP`', zh: '它的 `message` 仍为 `Internal`，`service.type` 仍为 `ClusterIP`'}
  - {id: uninstalled, points: 2, cel: 'changesIn("__node.kept__") == [] && changes(start.ns["__node.old__"]) == [] && !allSecrets.exists(s, s.metadata.namespace == "__node.old__" && s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") && allDeployments.byName("__node.old__", "demo-node") == null && allServices.byName("__node.old__", "demo-node") == null', en: 'The release `demo` is uninstalled from the namespace `__node.old__`, which still exists, and is unchanged in `__node.kept__`', zh: '`__node.old__` 中的 Release `demo` 已卸载，该命名空间仍然存在；`__node.kept__` 中的没有改变'}
  - {id: installed, points: 2, run: "helm list -n __new__ -o json | jq -r '.[] | select(.name == \"__new__\") | \"release: \\(.name)\", \"status: \\(.status)\", \"chart: \\(.chart)\", \"revision: \\(.revision)\"'\nhelm get values __new__ -n __new__ -o json | jq -r '\"replicaCount: \\(.replicaCount)\", \"service.type: \\(.service.type)\"'\n", values: {release: '__new__', status: deployed, chart: 'nginx-__version__', replicaCount: '2', service.type: ClusterIP}, en: 'The release `__new__` uses `nginx` `__version__`, with `replicaCount` set to 2 and `service.type` set to `ClusterIP`', zh: 'Release `__new__` 使用 `nginx` `__version__`，`replicaCount` 为 2，`service.type` 为 `ClusterIP`'}
