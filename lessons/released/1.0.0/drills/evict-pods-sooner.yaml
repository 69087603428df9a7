# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  seconds: [20, 30, 45, 60]
wait: '15s'
editions:
  task/1:
  - {id: toleration, points: 1, assert: {kind: Deployment, metadata: {name: __app__}, spec: {template: {spec: {tolerations: [{key: node.kubernetes.io/unreachable, tolerationSeconds: __seconds__}]}}}}, en: 'The Pod template of `__app__` tolerates `node.kubernetes.io/unreachable` for __seconds__ seconds', zh: '`__app__` 的 Pod 模板对 `node.kubernetes.io/unreachable` 的容忍时间是 __seconds__ 秒'}
  task/2:
  - {id: toleration, points: 1, cel: 'podSpecOf(deploy["__app__"]).tolerations.filter(t, t.key in ["", "node.kubernetes.io/unreachable"] && t.value == "" && t.effect in ["", "NoExecute"])[0].tolerationSeconds == __seconds__ && isReady(deploy["__app__"])', en: '`__app__` is rolled out, and its first toleration for `node.kubernetes.io/unreachable` lasts __seconds__ seconds', zh: '`__app__` 已完成上线，且第一个匹配 `node.kubernetes.io/unreachable` 的容忍度时长为 __seconds__ 秒'}
