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
  task/1:
  - {id: upgraded, points: 1, run: 'helm list -n __ns__ --no-headers', prints: '__app__\s+__ns__\s+([2-9]|\d\d+)\s.*deployed\s+apache-11\.2\.14', en: 'The release `__app__` was upgraded to the chart version `11.2.14`', zh: 'Release `__app__` 已升级到 Chart 版本 `11.2.14`'}
  - {id: values-kept, points: 2, needs: [upgraded], run: 'helm get values __app__ -n __ns__ -o yaml | grep -E ''message|type''', prints: 'message: Internal\s+type: ClusterIP', en: 'It still has `message` set to `Internal`, and `service.type` set to `ClusterIP`', zh: '它的 `message` 仍为 `Internal`，`service.type` 仍为 `ClusterIP`'}
  - {id: uninstalled, points: 2, cel: 'allSecrets.filter(s, s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed").map(s, s.metadata.namespace) == ["__node.kept__"] && allDeployments.filter(d, d.metadata.name == "demo-node").map(d, d.metadata.namespace) == ["__node.kept__"]', en: 'The release `demo` is uninstalled from `__node.old__`, and remains in `__node.kept__`', zh: '`__node.old__` 中的 Release `demo` 已卸载，`__node.kept__` 中的仍然保留'}
  - {id: installed, points: 2, run: 'helm list -n __new__ --no-headers && helm get values __new__ -n __new__ -o yaml | grep -E ''replicaCount|type''', prints: '__new__\s+__new__\s.*deployed\s+nginx-__version__[\s\S]*replicaCount: "?2"?\s+type: ClusterIP', en: 'The release `__new__` uses `nginx` `__version__`, with `replicaCount` set to 2 and `service.type` set to `ClusterIP`', zh: 'Release `__new__` 使用 `nginx` `__version__`，`replicaCount` 为 2，`service.type` 为 `ClusterIP`'}
  task/2:
  - upgraded
  - {id: values-kept, points: 2, needs: [upgraded], run: 'helm get values __app__ -n __ns__ -o json | jq -r ''.message, .service.type''', prints: '^Internal\s+ClusterIP$', en: 'It still has `message` set to `Internal`, and `service.type` set to `ClusterIP`', zh: '它的 `message` 仍为 `Internal`，`service.type` 仍为 `ClusterIP`'}
  - {id: uninstalled, points: 2, cel: 'changesIn("__node.kept__") == [] && changes(start.ns["__node.old__"]) == [] && !allSecrets.exists(s, s.metadata.namespace == "__node.old__" && s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") && allDeployments.byName("__node.old__", "demo-node") == null && allServices.byName("__node.old__", "demo-node") == null', en: 'The release `demo` is uninstalled from the namespace `__node.old__`, which still exists, and is unchanged in `__node.kept__`', zh: '`__node.old__` 中的 Release `demo` 已卸载，该命名空间仍然存在；`__node.kept__` 中的没有改变'}
  - {id: installed, points: 2, run: "helm list -n __new__ --no-headers &&\nhelm get values __new__ -n __new__ -o json | jq -r '.replicaCount, .service.type'\n", prints: '(^|\n)__new__\s+__new__\s.*deployed\s+nginx-__version__\s[\s\S]*\n2\s+ClusterIP$', en: 'The release `__new__` uses `nginx` `__version__`, with `replicaCount` set to 2 and `service.type` set to `ClusterIP`', zh: 'Release `__new__` 使用 `nginx` `__version__`，`replicaCount` 为 2，`service.type` 为 `ClusterIP`'}
