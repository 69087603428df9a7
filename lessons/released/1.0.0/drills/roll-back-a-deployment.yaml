# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
vary:
  app: [shop, blog, wiki, forum]
  tag: ['1.26', '1.30', '1.31']
wait: '15s'
editions:
  task/1:
  - {id: image, points: 1, assert: {kind: Deployment, metadata: {name: __app__}, spec: {template: {spec: {containers: [{image: 'nginx:__tag__'}]}}}}, en: 'The Pod template of `__app__` has the image `nginx:__tag__` again', zh: '`__app__` 的 Pod 模板恢复为镜像 `nginx:__tag__`'}
  task/2:
  - {id: image, points: 1, cel: 'podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:__tag__"] && isReady(deploy["__app__"])', en: '`__app__` is rolled out with the image `nginx:__tag__` again', zh: '`__app__` 已恢复为镜像 `nginx:__tag__` 并完成上线'}
