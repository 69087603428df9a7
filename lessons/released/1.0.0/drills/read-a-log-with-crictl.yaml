# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  node: [worker-1, worker-2]
  code: {from: 100, to: 999}
wait: '6s'
editions:
  task/1:
  - {id: log, points: 1, cel: 'machines["__node__"].files["/opt/answers/__app__.log"].contains("fatal: error __code__") && machines["__node__"].files["/opt/answers/__app__.log"].contains("Starting")', en: '`/opt/answers/__app__.log` has the container''s stdout and stderr', zh: '`/opt/answers/__app__.log` 中有容器的标准输出和标准错误'}
  task/2:
  - {id: log, points: 1, cel: 'lines(machines["__node__"].files["/opt/answers/__app__.log"]).exists(l, l.endsWith("fatal: error __code__")) && lines(machines["__node__"].files["/opt/answers/__app__.log"]).exists(l, l.endsWith("Starting"))', en: '`/opt/answers/__app__.log` has the container''s stdout and stderr', zh: '`/opt/answers/__app__.log` 中有容器的标准输出和标准错误'}
