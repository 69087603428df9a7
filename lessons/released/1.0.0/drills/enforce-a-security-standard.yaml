# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [billing, staging, sales, support]
  level: [baseline, restricted]
wait: '15s'
editions:
  task/1:
  - {id: label, points: 1, assert: {kind: Namespace, metadata: {name: __ns__, labels: {pod-security.kubernetes.io/enforce: __level__}}}, en: '`__ns__` has the label `pod-security.kubernetes.io/enforce=__level__`', zh: '`__ns__` 带有标签 `pod-security.kubernetes.io/enforce=__level__`'}
