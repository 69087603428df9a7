# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  key: [theme, color, style]
  value: [blue, green, orange]
wait: '15s'
editions:
  task/1:
  - {id: configmap, points: 1, assert: {kind: ConfigMap, metadata: {name: __app__-settings}, data: {__key__: __value__}}, en: 'The ConfigMap `__app__-settings` has the key `__key__` with the value `__value__`', zh: 'ConfigMap `__app__-settings` 中键 `__key__` 的值是 `__value__`'}
  task/2:
  - {id: variable, points: 0, cel: 'isReady(po["__app__"]) && envSourcesOf(po["__app__"])["THEME"].startsWith("ConfigMap/") && runningContainersOf(po["__app__"]).all(c, c.env["THEME"] == "__value__")', en: 'The Pod `__app__` runs with `THEME=__value__` from the ConfigMap', zh: 'Pod `__app__` 正在运行，并从 ConfigMap 得到了 `THEME=__value__`'}
  - {id: configmap, points: 1, needs: [variable], assert: {kind: ConfigMap, metadata: {name: __app__-settings}, data: {__key__: __value__}}, en: 'The ConfigMap `__app__-settings` has the key `__key__` with the value `__value__`', zh: 'ConfigMap `__app__-settings` 中键 `__key__` 的值是 `__value__`'}
