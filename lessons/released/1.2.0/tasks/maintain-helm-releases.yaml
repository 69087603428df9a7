# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [docs, wiki, support]
  app: [manuals, handbook, guides]
  new: [portal, landing, welcome]
  version: ['6.12.0', '6.13.0']
  node: [{old: staging, kept: sandbox}, {old: sandbox, kept: staging}]
wait: '10s'
editions:
  task/2:
  - {id: upgraded, points: 1, run: "helm list -n __ns__ -o json | jq -r '.[] | select(.name == \"__app__\") | \"release: \\(.name)\", \"status: \\(.status)\", \"chart: \\(.chart)\", \"revision: \\(.revision)\"'\n", values: {release: '__app__', status: deployed, chart: 'podinfo-6\.11\.2', revision: '[2-9]|\d\d+'}, en: 'The release `__app__` was upgraded to the chart version `6.11.2`', zh: 'Release `__app__` 已升级到 Chart 版本 `6.11.2`'}
  - {id: values-kept, points: 2, needs: [upgraded], run: "helm get values __app__ -n __ns__ -o json | jq -r '\"ui.message: \\(.ui.message)\", \"service.externalPort: \\(.service.externalPort)\"'\n", values: {ui.message: Internal, service.externalPort: '80'}, en: 'It still has `ui.message` set to `Internal`, and `service.externalPort` set to 80', zh: '它的 `ui.message` 仍为 `Internal`，`service.externalPort` 仍为 80'}
  - {id: uninstalled, points: 2, cel: 'changesIn("__node.kept__") == [] && changes(start.ns["__node.old__"]) == [] && !allSecrets.exists(s, s.metadata.namespace == "__node.old__" && s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") && allDeployments.byName("__node.old__", "demo-podinfo") == null && allServices.byName("__node.old__", "demo-podinfo") == null', en: 'The release `demo` is uninstalled from the namespace `__node.old__`, which still exists, and is unchanged in `__node.kept__`', zh: '`__node.old__` 中的 Release `demo` 已卸载，该命名空间仍然存在；`__node.kept__` 中的没有改变'}
  - {id: installed, points: 2, run: "helm list -n __new__ -o json | jq -r '.[] | select(.name == \"__new__\") | \"release: \\(.name)\", \"status: \\(.status)\", \"chart: \\(.chart)\", \"revision: \\(.revision)\"'\nhelm get values __new__ -n __new__ -o json | jq -r '\"replicaCount: \\(.replicaCount)\", \"service.type: \\(.service.type)\"'\n", values: {release: '__new__', status: deployed, chart: 'podinfo-__version__', replicaCount: '2', service.type: NodePort}, en: 'The release `__new__` uses `podinfo` `__version__`, with `replicaCount` set to 2 and `service.type` set to `NodePort`', zh: 'Release `__new__` 使用 `podinfo` `__version__`，`replicaCount` 为 2，`service.type` 为 `NodePort`'}
