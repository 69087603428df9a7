# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [{own: worker-1, other: worker-2}, {own: worker-2, other: worker-1}]
wait: '15s'
editions:
  task/1:
  - {id: node, points: 1, cel: 'files["node.txt"].trim() == "__node.own__"', en: '`node.txt` contains `__node.own__`', zh: '`node.txt` 的内容是 `__node.own__`'}
