# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: listed-again, cel: 'fromYaml(files[".kube/config"]).exists(k, k.contexts.exists(c, c.name == k["current-context"] && k.clusters.exists(x, x.name == c.context.cluster) && k.users.exists(u, u.name == c.context.user) && (!has(c.context.namespace) || c.context.namespace == null || c.context.namespace in ["", "default"])))', en: '`kubectl get pods`, without flags, lists the original Pods of `web`', zh: '不带参数的 `kubectl get pods` 能列出 `web` 原来的 Pod', enFail: '', zhFail: ''}
  - {id: only-one-web, about: side-effects, cel: 'allDeployments.filter(d, d.metadata.name == "web").size() == 1 && deploy["web"].status.readyReplicas == 2', en: 'The cluster has exactly one Deployment `web`, with 2 ready Pods', zh: '集群里只有一个 Deployment `web`，并且有 2 个就绪的 Pod', enFail: '', zhFail: ''}
