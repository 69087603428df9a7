# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [retail, outlet, market]
  name: [shop, store, catalog]
  every: [{minutes: 2, seconds: 120}, {minutes: 3, seconds: 180}, {minutes: 5, seconds: 300}]
wait: '40s'
editions:
  task/1:
  - {id: installed, points: 1, lesson: crds-and-operators, cel: 'isReady(allDeployments.byName("flux-system", "source-controller")) && isReady(allDeployments.byName("flux-system", "kustomize-controller"))', en: 'Flux''s controllers are ready', zh: 'Flux 的控制器均已就绪'}
  - {id: source, points: 1, needs: [installed], cel: 'custom["GitRepository"].exists(r, r.metadata.namespace == "flux-system" && r.metadata.name == "__name__" && r.spec.url.matches("^https://git.example.com/team/shop([.]git)?/?$") && isReady(r) && (has(r.spec.ref.name) ? r.spec.ref.name == "refs/heads/main" : r.spec.ref.branch == "main") && !has(r.spec.ref.commit) && duration(r.spec.interval) == duration("__every.minutes__m") && !(has(r.spec.suspend) && r.spec.suspend))', en: 'The GitRepository `__name__` is ready, and fetches the branch `main` every __every.minutes__ minutes', zh: 'GitRepository `__name__` 已就绪，每 __every.minutes__ 分钟拉取一次 `main` 分支'}
  - {id: applied, points: 2, needs: [installed], cel: 'custom["Kustomization"].exists(k, k.metadata.namespace == "flux-system" && k.metadata.name == "__name__" && k.spec.sourceRef.name == "__name__" && cleanPath("/" + k.spec.path) == "/apps" && k.spec.targetNamespace == "__ns__" && isReady(k)) && allDeployments.byName("__ns__", "web") != null && allDeployments.byName("__ns__", "sale") != null', en: 'The Kustomization `__name__` is ready, and has applied the directory `apps` to `__ns__`', zh: 'Kustomization `__name__` 已就绪，并已把 `apps` 目录应用到 `__ns__`'}
  - {id: kept-in-sync, points: 1, needs: [installed], cel: 'custom["Kustomization"].exists(k, k.metadata.namespace == "flux-system" && k.metadata.name == "__name__" && k.spec.prune == true && duration(k.spec.interval) == duration("__every.minutes__m") && !(has(k.spec.suspend) && k.spec.suspend))', en: 'The Kustomization has `prune: true`, and is reconciled every __every.minutes__ minutes', zh: 'Kustomization 设置了 `prune: true`，每 __every.minutes__ 分钟调谐一次'}
  - {id: binding, points: 1, lesson: rbac, cel: 'words(machines["control-plane"].files["/opt/answers/binding.txt"].replace("clusterrolebinding.rbac.authorization.k8s.io/", "")) == ["cluster-reconciler"]', en: '`/opt/answers/binding.txt` names `cluster-reconciler`', zh: '`/opt/answers/binding.txt` 中是 `cluster-reconciler`'}
