# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  word: [maple, river, cloud]
  n: {from: 100, to: 999}
wait: '15s'
editions:
  task/1:
  - {id: answer, points: 1, cel: 'files["password.txt"].trim() == "__word__-__n__"', en: '`password.txt` contains `__word__-__n__`', zh: '`password.txt` 的内容是 `__word__-__n__`'}
