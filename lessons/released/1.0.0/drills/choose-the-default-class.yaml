# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  old: [standard, slow]
  new: [fast, ssd, premium]
wait: '15s'
editions:
  task/1:
  - {id: new, points: 1, assert: {kind: StorageClass, metadata: {name: __new__, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}}, en: '`__new__` is a default class', zh: '`__new__` 是默认存储类'}
  - {id: old, points: 1, cel: '!sc["__old__"].metadata.annotations.exists(k, k == "storageclass.kubernetes.io/is-default-class" && sc["__old__"].metadata.annotations[k] == "true")', en: '`__old__` exists, and is no longer a default class', zh: '`__old__` 仍然存在，但不再是默认存储类'}
  task/2:
  - new
  - {id: old, points: 1, cel: '"__old__" in sc && !storageclasses.exists(s, s.metadata.name != "__new__" && s.metadata.annotations.exists(k, k.endsWith("kubernetes.io/is-default-class") && s.metadata.annotations[k] == "true"))', en: '`__old__` exists, and no class except `__new__` is a default class', zh: '`__old__` 仍然存在，且除 `__new__` 外没有默认存储类'}
