# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  label: [{key: disk, value: ssd}, {key: zone, value: east}, {key: tier, value: fast}]
  node: [worker-1, worker-2]
wait: '25s'
editions:
  task/1:
  - {id: label, points: 1, assert: {kind: Node, metadata: {name: __node__, labels: {__label.key__: __label.value__}}}, en: '`__node__` has the label `__label.key__=__label.value__`', zh: '`__node__` 带有标签 `__label.key__=__label.value__`'}
  - {id: running, points: 1, assert: {kind: Pod, metadata: {name: __app__}, spec: {nodeName: __node__}, status: {phase: Running}}, en: 'The Pod `__app__` runs on `__node__`', zh: 'Pod `__app__` 在 `__node__` 上运行'}
  task/2:
  - label
  - {id: running, points: 1, assert: {kind: Pod, metadata: {name: __app__}, spec: {nodeName: __node__, nodeSelector: {__label.key__: __label.value__}}, status: {phase: Running}}, en: 'The Pod `__app__` runs on `__node__`, and still has its node selector', zh: 'Pod `__app__` 在 `__node__` 上运行，且保留了节点选择算符'}
