# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [reports, invoices, tickets]
  app: [exporter, indexer, renderer]
  replicas: {from: 2, to: 4}
repair: true
editions:
  task/3:
  - {id: components-ready, about: cause, points: 5, cel: '["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"].filter(name, !allPods.exists(p, p.metadata.namespace == "kube-system" && "kubernetes.io/config.mirror" in p.metadata.annotations && containerOf(p).image.contains("/" + name + ":") && isReady(p))) == []', en: 'The static Pods of etcd, kube-apiserver, kube-controller-manager and kube-scheduler are ready', zh: 'etcd、kube-apiserver、kube-controller-manager 和 kube-scheduler 的静态 Pod 均已就绪'}
  - {id: template-kept, about: side-effects, points: 0, cel: 'changes(start.allDeployments.byName("__ns__", "__app__"), ["metadata", "spec.replicas", "spec.strategy"]) == []', en: 'The Pod template of `__app__` is unchanged', zh: '`__app__` 的 Pod 模板没有改动'}
  - {id: pods-run, points: 2, needs: [components-ready, template-kept], cel: 'isReady(allDeployments.byName("__ns__", "__app__"), __replicas__)', en: '`__app__` has __replicas__ ready replicas', zh: '`__app__` 有 __replicas__ 个就绪的副本'}
