# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  app: [shop, blog, wiki, forum]
  n: {from: 2, to: 4}
wait: '20s'
editions:
  task/1:
  - {id: file, points: 1, cel: 'fromYaml(files["__app__.yaml"])[0].spec.replicas == __n__', en: '`__app__.yaml` asks for __n__ replicas', zh: '`__app__.yaml` 中的副本数是 __n__'}
  - {id: ready, points: 1, assert: {kind: Deployment, metadata: {name: __app__}, status: {readyReplicas: __n__}}, en: 'The Deployment `__app__` has __n__ ready Pods', zh: 'Deployment `__app__` 有 __n__ 个就绪的 Pod'}
  task/2:
  - file
  - {id: ready, points: 1, cel: 'isReady(deploy["__app__"], __n__) && podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:1.30"]', en: 'The Deployment `__app__` has __n__ ready Pods of `nginx:1.30`', zh: 'Deployment `__app__` 有 __n__ 个运行 `nginx:1.30` 的就绪 Pod'}
