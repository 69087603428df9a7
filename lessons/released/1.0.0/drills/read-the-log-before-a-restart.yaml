# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  code: {from: 410, to: 490}
wait: '15s'
editions:
  task/1:
  - {id: log, points: 1, cel: 'files["crash.log"].contains("FATAL: error __code__")', en: '`crash.log` has the line `FATAL: error __code__`', zh: '`crash.log` 中有 `FATAL: error __code__` 这一行'}
  task/2:
  - {id: log, points: 1, cel: 'lines(files["crash.log"]).exists(l, l.endsWith("FATAL: error __code__")) && lines(files["crash.log"]).exists(l, l.endsWith("Started"))', en: '`crash.log` has the lines `Started` and `FATAL: error __code__`', zh: '`crash.log` 中有 `Started` 和 `FATAL: error __code__` 这两行'}
