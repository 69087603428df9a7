# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  old: [shop, blog, wiki, forum]
  kept: [mail, search, chat]
wait: '15s'
editions:
  task/1:
  - {id: kept, points: 0, cel: 'po["__kept__"].status.phase == "Running"', en: 'The Pod `__kept__` is still running', zh: 'Pod `__kept__` 仍在运行'}
  - {id: deleted, points: 1, needs: [kept], error: {kind: Pod, metadata: {name: old-__old__}}, en: 'The Pod `old-__old__` is deleted', zh: 'Pod `old-__old__` 已删除'}
  task/2:
  - {id: kept, points: 0, cel: 'isReady(po["__kept__"]) && po["__kept__"].metadata.uid == start.po["__kept__"].metadata.uid', en: 'The original Pod `__kept__` is still running', zh: '原来的 Pod `__kept__` 仍在运行'}
  - deleted
