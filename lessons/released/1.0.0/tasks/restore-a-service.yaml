# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [travel, rentals, events]
  app: [pricing, ratings, offers]
wait: '20s'
editions:
  task/1:
  - {id: workloads-unchanged, points: 0, cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__").map(d, d.spec) == start.allDeployments.filter(d, d.metadata.namespace == "__ns__").map(d, d.spec) && allPods.filter(p, p.metadata.namespace == "__ns__" && "app" in p.metadata.labels).map(p, p.metadata.labels) == start.allPods.filter(p, p.metadata.namespace == "__ns__" && "app" in p.metadata.labels).map(p, p.metadata.labels)', en: 'The Deployments and the labels of their Pods are unchanged', zh: '各 Deployment 及其 Pod 的标签没有改动'}
  - {id: endpoints, points: 4, needs: [workloads-unchanged], cel: 'allEndpoints.filter(e, e.metadata.namespace == "__ns__" && e.metadata.name == "__app__")[0] .subsets.map(s, s.addresses.map(a, a.targetRef.name.split("-")[0])) == [["__app__", "__app__"]]', en: 'The Service''s endpoints are exactly the two Pods of the Deployment `__app__`', zh: 'Service 的端点恰好是 Deployment `__app__` 的两个 Pod'}
  - {id: answers, points: 3, needs: [workloads-unchanged], run: 'kubectl -n __ns__ exec client -- wget -T 2 -qO- http://__app__', prints: 'is up|test data', en: '`client` gets an answer from `http://__app__`', zh: '`client` 能从 `http://__app__` 得到响应'}
  task/2:
  - {id: workloads-unchanged, points: 0, cel: 'changesIn("__ns__", ["Service/__app__", "Namespace/__ns__", "Pod/client spec"]) == [] && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, sorted(p.metadata.labels.map(key, key)) == ["app", "pod-template-hash", "track"])', en: 'The Deployments and the labels of the Pods are unchanged', zh: '各 Deployment 和 Pod 的标签没有改动'}
  - {id: endpoints, points: 4, needs: [workloads-unchanged], cel: 'allEndpoints.byName("__ns__", "__app__").subsets.map(s, sorted(s.addresses.map(a, a.targetRef.name))) == [sorted(podsOf(allDeployments.byName("__ns__", "__app__")).map(p, p.metadata.name))] && selects(allServices.byName("__ns__", "__app__").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)', en: 'The Service selects the Pod template of the Deployment `__app__`, and its endpoints are exactly that Deployment''s Pods', zh: 'Service 的选择算符匹配 Deployment `__app__` 的 Pod 模板，且端点恰好是该 Deployment 的 Pod'}
  - answers
