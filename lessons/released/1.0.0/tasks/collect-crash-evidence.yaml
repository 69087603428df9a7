# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  container: [{bad: writer, good: reader}, {bad: reader, good: writer}]
  code: {from: 3, to: 9}
  job: {from: 410, to: 890}
wait: '10s'
editions:
  task/1:
  - {id: crash, points: 2, cel: 'machines["control-plane"].files["/opt/answers/crash.txt"].replace(" ", "").trim() == "__container.bad__:__code__"', en: '`/opt/answers/crash.txt` has `__container.bad__:__code__`', zh: '`/opt/answers/crash.txt` 的内容是 `__container.bad__:__code__`'}
  - {id: errors, points: 3, cel: 'machines["control-plane"].files["/opt/answers/errors.log"].trim().split("\n").map(line, line.trim()) == ["ERROR job __job__: database timeout", "ERROR job __job__: connection reset", "ERROR job __job__: giving up"]', en: '`/opt/answers/errors.log` has exactly the three `ERROR` lines of the previous run of `__container.bad__`', zh: '`/opt/answers/errors.log` 中恰好是 `__container.bad__` 上一次运行的三行 `ERROR` 日志'}
