# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [travel, rentals, events]
  app: [pricing, ratings, offers]
wait: '20s'
repair: true
editions:
  task/3:
  - {id: workloads-unchanged, about: side-effects, points: 0, cel: 'changesIn("__ns__", ["Service/__app__", "Namespace/__ns__", "Pod/client spec"]) == [] && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, sorted(p.metadata.labels.map(key, key)) == ["app", "pod-template-hash", "track"])', en: 'The Deployments and the labels of the Pods are unchanged', zh: '各 Deployment 和 Pod 的标签没有改动'}
  - {id: endpoints, about: cause, points: 4, needs: [workloads-unchanged], cel: 'allEndpoints.byName("__ns__", "__app__").subsets.map(s, sorted(s.addresses.map(a, a.targetRef.name))) == [sorted(podsOf(allDeployments.byName("__ns__", "__app__")).map(p, p.metadata.name))] && selects(allServices.byName("__ns__", "__app__").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)', en: 'The Service selects the Pod template of the Deployment `__app__`, and its endpoints are exactly that Deployment''s Pods', zh: 'Service 的选择算符匹配 Deployment `__app__` 的 Pod 模板，且端点恰好是该 Deployment 的 Pod'}
  - {id: answers, points: 3, needs: [workloads-unchanged], run: 'kubectl -n __ns__ exec client -- wget -T 2 -qO- http://__app__', prints: 'is up|test data', en: '`client` gets an answer from `http://__app__`', zh: '`client` 能从 `http://__app__` 得到响应'}
