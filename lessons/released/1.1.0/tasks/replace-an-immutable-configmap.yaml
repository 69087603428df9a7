# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [parcels, freight, courier]
  app: [tracker, dispatch, pickup]
  limit: [40, 60, 80]
  old: [{used: v1, unused: v2}, {used: v2, unused: v1}]
wait: '30s'
editions:
  task/1:
  - {id: data, points: 1, cel: '[allConfigmaps.byName("__ns__", "settings-v4")].all(c, c.data["MAX_WEIGHT"] == "__limit__" && c.data["REGION"] == "north" && lines(c.data["zones.csv"]) == ["city,1", "coast,2", "islands,4"] && size(c.data) == 3)', en: '`settings-v4` has `MAX_WEIGHT` set to `__limit__`, and otherwise the data of `settings-v3`', zh: '`settings-v4` 中 `MAX_WEIGHT` 为 `__limit__`，其余数据与 `settings-v3` 相同'}
  - {id: immutable, points: 1, assert: {kind: ConfigMap, metadata: {name: settings-v4, namespace: __ns__}, immutable: true}, en: '`settings-v4` is immutable', zh: '`settings-v4` 不可变更'}
  - {id: rolled-out, points: 0, cel: 'isReady(allDeployments.byName("__ns__", "__app__"), 2) && changes(start.allDeployments.byName("__ns__", "__app__"), ["metadata", "spec.strategy", "spec.template.metadata.annotations", "**.envFrom", "**.configMapKeyRef.name", "**.configMap.name"]) == []', en: 'Both replicas of `__app__` are up to date and ready, and only their references to the ConfigMap have changed', zh: '`__app__` 的两个副本都已更新并就绪，且只改动了对 ConfigMap 的引用'}
  - {id: references, points: 2, needs: [rolled-out], cel: '[allDeployments.byName("__ns__", "__app__")].all(d, containerOf(d, "write-page").envFrom.map(e, e.configMapRef.name) == ["settings-v4"] && envSourcesOf(d)["REGION"] == "ConfigMap/settings-v4/REGION" && mountAt(d, "/etc/shipping").sources == ["ConfigMap/settings-v4"])', en: 'The init container, the variable `REGION` and the volume all use `settings-v4`', zh: 'Init 容器、变量 `REGION` 和卷都使用 `settings-v4`'}
  - {id: in-effect, points: 1, needs: [rolled-out, data], cel: 'runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c, c.files["/usr/share/nginx/html/index.html"].trim() == "Up to __limit__ kg")', en: 'Both Pods have read the new value, so their page says `Up to __limit__ kg`', zh: '两个 Pod 都已读到新的值，页面内容为 `Up to __limit__ kg`'}
  - {id: others-kept, points: 0, cel: 'changesIn("__ns__", ["Deployment/__app__", "Pod/__app__-*", "ConfigMap/settings-__old.unused__"]) == []', en: 'The Deployment `billing`, the CronJob `archive` and their ConfigMaps are unchanged', zh: 'Deployment `billing`、CronJob `archive` 及它们的 ConfigMap 都没有改变'}
  - {id: unused-deleted, points: 2, needs: [others-kept], error: {kind: ConfigMap, metadata: {name: settings-__old.unused__, namespace: __ns__}}, en: 'The unused ConfigMap `settings-__old.unused__` is deleted', zh: '未被使用的 ConfigMap `settings-__old.unused__` 已删除'}
