# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  message: [Welcome, Hello, Open]
wait: '15s'
editions:
  task/1:
  - {id: values, points: 1, run: 'helm get values __app__', prints: 'message: __message__', en: 'The release `__app__` has the value `message: __message__` again', zh: 'Release `__app__` 的配置值恢复为 `message: __message__`'}
  task/2:
  - {id: values, points: 1, run: 'helm status __app__ | grep -q ''STATUS: deployed'' && helm get values __app__ -o yaml', prints: '^message: __message__\nservice:\n +type: ClusterIP$', en: 'The release `__app__` is deployed with exactly the values of its first revision', zh: 'Release `__app__` 已部署，配置值与第一个修订版本完全相同'}
  task/3:
  - {id: values, points: 1, run: 'helm status __app__ | grep -q ''STATUS: deployed'' && helm get values __app__ -o yaml', prints: '^replicaCount: 2\nui:\n +message: __message__$', en: 'The release `__app__` is deployed with exactly the values of its first revision', zh: 'Release `__app__` 已部署，配置值与第一个修订版本完全相同'}
