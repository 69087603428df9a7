# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  app: [shop, blog, wiki, forum]
  typo: [imgae, images, Image]
wait: '20s'
editions:
  task/1:
  - {id: file, points: 1, cel: 'fromYaml(files["__app__.yaml"])[0].spec.template.spec.containers[0].image == "nginx:1.30"', en: 'The container in `__app__.yaml` has the key `image`, with the value `nginx:1.30`', zh: '`__app__.yaml` 中的容器有 `image` 键，值为 `nginx:1.30`'}
  - {id: ready, points: 1, assert: {kind: Deployment, metadata: {name: __app__}, status: {readyReplicas: 2}}, en: 'The Deployment `__app__` has 2 ready Pods', zh: 'Deployment `__app__` 有 2 个就绪的 Pod'}
  task/2:
  - {id: file, points: 1, cel: 'fromYaml(files["__app__.yaml"])[0].spec.template.spec.containers[0].image == "nginx:1.30" && !("__typo__" in fromYaml(files["__app__.yaml"])[0].spec.template.spec.containers[0])', en: 'The container in `__app__.yaml` has the key `image` in place of `__typo__`, with the value `nginx:1.30`', zh: '`__app__.yaml` 中的容器用 `image` 键代替了 `__typo__`，值为 `nginx:1.30`'}
  - {id: ready, points: 1, cel: 'isReady(deploy["__app__"], 2) && podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:1.30"]', en: 'The Deployment `__app__` has 2 ready Pods of `nginx:1.30`', zh: 'Deployment `__app__` 有 2 个运行 `nginx:1.30` 的就绪 Pod'}
