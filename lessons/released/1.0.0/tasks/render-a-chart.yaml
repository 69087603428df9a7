# Written by `kubarium lesson freeze`. Do not edit.
world: {name: three-nodes, seed: 1, accepts: [v1.33.1]}
vary:
  ns: [notices, helpdesk, campus]
  release: [board, info, news]
  version: ['11.2.14', '10.9.1']
  replicas: {from: 2, to: 4}
wait: '30s'
editions:
  task/1:
  - {id: rendered, points: 2, cel: 'fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).all(d, d.metadata.name == "__release__-apache" && d.metadata.namespace == "__ns__" && d.metadata.labels["helm.sh/chart"] == "apache-__version__" && d.metadata.labels["app.kubernetes.io/instance"] == "__release__") && sorted(fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).map(d, d.kind).filter(k, k != "ConfigMap")) == ["Deployment", "Service"]', en: 'The file has only the manifests of chart version `__version__`, for the release `__release__` in `__ns__`', zh: '文件中只有 Chart 版本 `__version__` 的清单，Release 名称为 `__release__`，命名空间为 `__ns__`'}
  - {id: values-kept, points: 0, cel: 'fromYaml(machines["control-plane"].files["/opt/site/values.yaml"]) == fromYaml(start.machines["control-plane"].files["/opt/site/values.yaml"])', en: '`/opt/site/values.yaml` is unchanged', zh: '`/opt/site/values.yaml` 未被修改'}
  - {id: values, points: 1, needs: [values-kept], cel: 'fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).exists(d, d.kind == "Deployment" && d.spec.replicas == __replicas__) && fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).exists(d, d.kind == "Service" && d.spec.type == "ClusterIP") && fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).exists(d, d.kind == "ConfigMap" && d.data["index.html"].trim() == "<h1>Welcome to __ns__</h1>")', en: 'The manifests have __replicas__ replicas, and the team''s message and Service type', zh: '清单中的副本数为 __replicas__，页面文字和 Service 类型与团队的 values 一致'}
  - {id: no-release, points: 0, run: 'helm list --all-namespaces --short --filter ''^__release__$''', prints: '^$', en: 'There is no Helm release `__release__`', zh: '不存在名为 `__release__` 的 Helm Release'}
  - {id: ready, points: 0, cel: 'isReady(allDeployments.byName("__ns__", "__release__-apache"), __replicas__) && allServices.byName("__ns__", "__release__-apache").spec.type == "ClusterIP" && fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).exists(d, d.kind == "Deployment" && allDeployments.byName("__ns__", "__release__-apache").metadata.labels["helm.sh/chart"] == d.metadata.labels["helm.sh/chart"])', en: 'The file''s Deployment has __replicas__ ready Pods in `__ns__`, and a ClusterIP Service', zh: '文件中的 Deployment 在 `__ns__` 中有 __replicas__ 个就绪的 Pod，并有 ClusterIP 类型的 Service'}
  - {id: serves, points: 2, needs: [no-release, ready], request: {to: 'svc/__release__-apache', namespace: __ns__, body: 'Welcome to __ns__'}, en: 'The Service `__release__-apache` answers with the team''s message', zh: 'Service `__release__-apache` 返回团队设置的页面文字'}
