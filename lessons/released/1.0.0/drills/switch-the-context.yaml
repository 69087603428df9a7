# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  context: [staging, testing, demo]
  user: [admin, ops]
wait: '15s'
editions:
  task/1:
  - {id: context, points: 1, cel: 'fromYaml(files[".kube/config"])[0]["current-context"] == "__context__-__user__"', en: 'The current context is `__context__-__user__`', zh: '当前上下文是 `__context__-__user__`'}
