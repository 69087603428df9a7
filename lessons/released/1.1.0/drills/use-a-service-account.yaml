# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  account: [reader, reporter, runner]
wait: '15s'
editions:
  task/1:
  - {id: account, points: 1, assert: {kind: ServiceAccount, metadata: {name: __account__}}, en: 'The ServiceAccount `__account__` exists', zh: 'ServiceAccount `__account__` 已存在'}
  - {id: used, points: 1, needs: [account], cel: 'podSpecOf(deploy["__app__"]).serviceAccountName == "__account__" && isReady(deploy["__app__"])', en: '`__app__` is rolled out with the ServiceAccount `__account__`', zh: '`__app__` 已使用 ServiceAccount `__account__` 完成上线'}
