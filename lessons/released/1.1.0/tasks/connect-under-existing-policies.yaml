# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [clinic, pharmacy, imaging]
  app: [scheduler, intake, referrals]
wait: '20s'
repair: true
editions:
  task/3:
  - {id: others-unchanged, about: side-effects, points: 0, cel: 'changesIn("__ns__", ["Namespace/__ns__", "Deployment/__app__", "Service/__app__", "Pod/__app__-*"]) == [] && size(allNetworkpolicies) == 4 && changes(start.allDaemonsets) == []', en: 'The NetworkPolicies, the network plugins, and the other Pods and their Services are unchanged', zh: 'NetworkPolicy、网络插件、其他 Pod 及其 Service 都没有改变'}
  - {id: in-the-template, about: cause, points: 0, cel: 'isReady(allDeployments.byName("__ns__", "__app__")) && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, !p.spec.hostNetwork && ["tier", "data-access", "zone"].all(key, !(key in p.metadata.labels) || p.metadata.labels[key] == allDeployments.byName("__ns__", "__app__").spec.template.metadata.labels[key]))', en: 'The Deployment is rolled out on the Pod network, and the labels of its Pods come from its Pod template', zh: 'Deployment 已在 Pod 网络中完成上线，其 Pod 的标签来自 Pod 模板'}
  - {id: incoming, points: 3, needs: [others-unchanged, in-the-template], run: 'kubectl -n __ns__ exec frontend -- wget -T 2 -qO- __app__', prints: 'Welcome to nginx', en: '`frontend` reaches `__app__`', zh: '`frontend` 能访问 `__app__`'}
  - {id: not-the-vault, about: side-effects, points: 0, request: {to: svc/vault, from: 'deploy/__app__', namespace: __ns__, status: none}, en: '`__app__` cannot reach `vault`', zh: '`__app__` 无法访问 `vault`'}
  - {id: outgoing, points: 4, needs: [others-unchanged, in-the-template, not-the-vault], request: {to: svc/database, from: 'deploy/__app__', namespace: __ns__, body: 'Welcome to nginx'}, en: '`__app__` reaches `database`', zh: '`__app__` 能访问 `database`'}
