# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [reports, invoices, tickets]
  app: [exporter, indexer, renderer]
  replicas: {from: 2, to: 4}
editions:
  task/1:
  - {id: components-ready, points: 5, cel: 'allPods.filter(p, p.metadata.namespace == "kube-system" && "kubernetes.io/config.mirror" in p.metadata.annotations && p.status.conditions.exists(c, c.type == "Ready" && c.status == "True")).map(p, p.metadata.labels["component"]) == ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]', en: 'The static Pods of etcd, kube-apiserver, kube-controller-manager and kube-scheduler are ready', zh: 'etcd、kube-apiserver、kube-controller-manager 和 kube-scheduler 的静态 Pod 均已就绪'}
  - {id: pods-run, points: 2, needs: [components-ready], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {nodeName: ''}}}, status: {readyReplicas: __replicas__}}, en: '`__app__` has __replicas__ ready replicas, and its Pod template has no `nodeName`', zh: '`__app__` 有 __replicas__ 个就绪的副本，且 Pod 模板中没有 `nodeName`'}
  task/2:
  - {id: components-ready, points: 5, cel: '["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"].filter(name, !allPods.exists(p, p.metadata.namespace == "kube-system" && "kubernetes.io/config.mirror" in p.metadata.annotations && containerOf(p).image.contains("/" + name + ":") && isReady(p))) == []', en: 'The static Pods of etcd, kube-apiserver, kube-controller-manager and kube-scheduler are ready', zh: 'etcd、kube-apiserver、kube-controller-manager 和 kube-scheduler 的静态 Pod 均已就绪'}
  - {id: pods-run, points: 2, needs: [components-ready], cel: 'isReady(allDeployments.byName("__ns__", "__app__"), __replicas__) && changes(start.allDeployments.byName("__ns__", "__app__"), ["metadata", "spec.strategy"]) == []', en: '`__app__` has __replicas__ ready replicas, and its Pod template is unchanged', zh: '`__app__` 有 __replicas__ 个就绪的副本，且 Pod 模板没有改动'}
