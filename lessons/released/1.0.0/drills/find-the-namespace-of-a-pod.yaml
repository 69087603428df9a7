# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [billing, staging, sales, support]
wait: '15s'
editions:
  task/1:
  - {id: answer, points: 1, cel: 'files["namespace.txt"].trim() == "__ns__"', en: '`namespace.txt` contains `__ns__`', zh: '`namespace.txt` 的内容是 `__ns__`'}
