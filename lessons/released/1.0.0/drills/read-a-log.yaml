# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  port: {from: 7100, to: 7900}
wait: '15s'
editions:
  task/1:
  - {id: port, points: 1, cel: 'files["port.txt"].trim() == "__port__"', en: '`port.txt` contains `__port__`', zh: '`port.txt` 的内容是 `__port__`'}
