# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  env: [test, staging, dev]
wait: '15s'
editions:
  task/1:
  - {id: kept, points: 0, cel: 'po["web-b"].status.phase == "Running" && po["web-c"].status.phase == "Running"', en: 'The Pods `web-b` and `web-c` are still running', zh: 'Pod `web-b` 和 `web-c` 仍在运行'}
  - {id: deleted, points: 1, needs: [kept], error: {kind: Pod, metadata: {labels: {app: __app__, env: __env__}}}, en: 'No Pod has both `app=__app__` and `env=__env__`', zh: '没有 Pod 同时带有 `app=__app__` 和 `env=__env__`'}
  task/2:
  - {id: kept, points: 0, cel: 'isReady(po["web-b"]) && po["web-b"].metadata.uid == start.po["web-b"].metadata.uid && isReady(po["web-c"]) && po["web-c"].metadata.uid == start.po["web-c"].metadata.uid', en: 'The original Pods `web-b` and `web-c` are still running', zh: '原来的 Pod `web-b` 和 `web-c` 仍在运行'}
  - {id: deleted, points: 1, needs: [kept], cel: '!("web-a" in po) && !("web-d" in po)', en: 'The Pods that had both `app=__app__` and `env=__env__` are deleted', zh: '原先同时带有 `app=__app__` 和 `env=__env__` 的 Pod 已删除'}
