# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  init: [prepare, setup, check]
  n: {from: 100, to: 999}
wait: '15s'
editions:
  task/1:
  - {id: log, points: 1, cel: 'files["init.log"].contains("Waiting for import __n__")', en: '`init.log` has the log of the init container `__init__`', zh: '`init.log` 中是 Init 容器 `__init__` 的日志'}
  task/2:
  - {id: log, points: 1, cel: 'lines(files["init.log"]).exists(l, l.endsWith("Waiting for import __n__"))', en: '`init.log` has the log of the init container `__init__`', zh: '`init.log` 中是 Init 容器 `__init__` 的日志'}
