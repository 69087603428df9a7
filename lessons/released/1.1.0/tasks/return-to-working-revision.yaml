# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
vary:
  ns: [payments, wallet, refunds]
  app: [gateway, terminal, receipts]
  surge: [2, 3]
  queue: [orders-v2, main-v2, intake-v2]
  revision: [{good: 2, bad: 3, last: 4}, {good: 3, bad: 4, last: 5}, {good: 4, bad: 5, last: 6}]
wait: '30s'
repair: true
editions:
  task/3:
  - {id: number, about: evidence, points: 1, cel: 'machines["control-plane"].files["/opt/answers/revision.txt"].trim() == "__revision.good__"', en: '`/opt/answers/revision.txt` contains `__revision.good__`', zh: '`/opt/answers/revision.txt` 的内容是 `__revision.good__`'}
  - {id: same-deployment, about: side-effects, points: 0, cel: 'allDeployments.byName("__ns__", "__app__").metadata.uid == start.allDeployments.byName("__ns__", "__app__").metadata.uid && changes(start.allDeployments.byName("__ns__", "__app__"), ["**.containers[nginx].image", "**.env[QUEUE]", "**.metadata", "spec.strategy", "spec.replicas", "spec.paused", "spec.minReadySeconds", "spec.progressDeadlineSeconds", "spec.revisionHistoryLimit"]) == []', en: 'The Deployment was not deleted, and its Pods have no setting that revision __revision.good__ lacks', zh: 'Deployment 未被删除，其 Pod 也没有修订版本 __revision.good__ 之外的设置'}
  - {id: rolled-back, points: 3, needs: [same-deployment], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{image: 'nginx:1.30', env: [{name: QUEUE, value: __queue__}]}]}}}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}}, en: 'Three ready replicas run the template of revision __revision.good__, with `nginx:1.30` and `QUEUE` set to `__queue__`', zh: '三个就绪的副本使用修订版本 __revision.good__ 的模板：镜像为 `nginx:1.30`，`QUEUE` 为 `__queue__`'}
  - {id: strategy, about: evidence, points: 2, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {strategy: {rollingUpdate: {maxSurge: __surge__, maxUnavailable: 0}}}}, en: '`maxSurge` is __surge__, and `maxUnavailable` is 0', zh: '`maxSurge` 为 __surge__，`maxUnavailable` 为 0'}
