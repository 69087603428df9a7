# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [studio, render, media]
  app: [thumbnails, encoder, resizer]
  size: [{replicas: 3, other: '256Mi', request: '256Mi', limit: '512Mi'}, {replicas: 4, other: '256Mi', request: '192Mi', limit: '384Mi'}, {replicas: 4, other: '384Mi', request: '160Mi', limit: '320Mi'}]
wait: '40s'
repair: true
editions:
  task/3:
  - {id: others-unchanged, about: side-effects, points: 0, always: 'changes(start.allResourcequotas) == [] && changes(start.allDeployments.byName("__ns__", "cache")) == []', en: 'The ResourceQuota and the Deployment `cache` were never changed', zh: 'ResourceQuota 和 Deployment `cache` 始终没有改变'}
  - {id: request, about: evidence, points: 2, needs: [others-unchanged], cel: 'quantity(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].resources.requests["memory"]) == quantity("__size.request__")', en: 'The memory request is `__size.request__`', zh: '内存请求为 `__size.request__`'}
  - {id: limit, about: evidence, points: 1, needs: [others-unchanged], cel: 'quantity(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].resources.limits["memory"]) == quantity(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].resources.requests["memory"]).add( quantity(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].resources.requests["memory"]))', en: 'The memory limit is twice the request', zh: '内存限制是请求的两倍'}
  - {id: all-ready, points: 2, needs: [others-unchanged], cel: 'isReady(allDeployments.byName("__ns__", "__app__"), __size.replicas__) && containerOf(allDeployments.byName("__ns__", "__app__")).image == "nginx:1.30" && allDeployments.byName("__ns__", "cache").status.readyReplicas >= 1', en: 'All __size.replicas__ replicas are up to date and ready with their image, and `cache` still runs', zh: '__size.replicas__ 个副本都已更新并就绪，镜像不变，`cache` 也仍在运行'}
