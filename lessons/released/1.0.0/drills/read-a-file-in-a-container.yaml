# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  file: [build, release, host]
wait: '15s'
editions:
  task/1:
  - {id: copy, points: 1, cel: 'files["__file__.txt"].trim() == po["__app__"].status.podIP', en: '`__file__.txt` has the content of `/tmp/__file__` in the Pod', zh: '`__file__.txt` 的内容与 Pod 中的 `/tmp/__file__` 相同'}
