# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/2:
  - {id: namespace-gone, error: {kind: Namespace, metadata: {name: old}}, en: 'The namespace `old` is gone', zh: '命名空间 `old` 已删除', enFail: '', zhFail: ''}
  - {id: nothing-left, about: cause, error: {kind: ConfigMap, metadata: {namespace: old}}, en: 'None of its objects is left in the cluster', zh: '集群里没有留下它的任何对象', enFail: '', zhFail: ''}
