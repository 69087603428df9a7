# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  pod: [shop, blog, wiki, forum]
  env: [prod, staging, debug]
wait: '15s'
editions:
  task/1:
  - {id: label, points: 1, assert: {kind: Pod, metadata: {name: __pod__, labels: {app: __pod__, env: __env__}}}, en: 'The Pod `__pod__` has the labels `env=__env__` and `app=__pod__`', zh: 'Pod `__pod__` 带有标签 `env=__env__` 和 `app=__pod__`'}
