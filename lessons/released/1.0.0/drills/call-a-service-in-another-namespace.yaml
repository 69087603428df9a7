# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  n: {from: 100, to: 999}
wait: '15s'
editions:
  task/1:
  - {id: answer, points: 1, cel: 'files["response.txt"].trim() == "order __n__"', en: '`response.txt` contains `order __n__`', zh: '`response.txt` 的内容是 `order __n__`'}
