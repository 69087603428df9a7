# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [mailer, indexer, reporter]
  user: [1000, 2000, 10001]
wait: '15s'
editions:
  task/1:
  - {id: user, points: 1, run: 'kubectl exec -n default deployment/__app__ -- id -u', prints: '^__user__\s*$', en: 'The container of `__app__` runs with the user ID `__user__`', zh: '`__app__` 的容器以用户 ID `__user__` 运行'}
