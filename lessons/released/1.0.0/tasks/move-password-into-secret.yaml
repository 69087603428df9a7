# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [accounts, lending, savings]
  app: [statements, invoices, transfers]
  password: ['Tr4in$top9', 'b1ue$Kite7', 'w4rm$Lake2']
wait: '30s'
editions:
  task/1:
  - {id: secret, points: 2, cel: 'fromBase64(allSecrets.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__-db")[0].data["password"]) == "__password__"', en: 'The key `password` of the Secret `__app__-db` is exactly `__password__`', zh: 'Secret `__app__-db` 的键 `password` 正好是 `__password__`'}
  - {id: rolled-out, points: 0, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}, en: 'The replica is up to date and ready', zh: '副本已更新并就绪'}
  - {id: application, points: 2, needs: [rolled-out], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{env: [{name: 'DB_PASSWORD', valueFrom: {secretKeyRef: {name: __app__-db, key: password}}}]}]}}}}, en: 'The container `api` reads `DB_PASSWORD` from the key `password` of `__app__-db`', zh: '容器 `api` 从 `__app__-db` 的键 `password` 读取 `DB_PASSWORD`'}
  - {id: init-container, points: 1, needs: [rolled-out], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {initContainers: [{env: [{name: PGPASSWORD, valueFrom: {secretKeyRef: {name: __app__-db, key: password}}}]}]}}}}, en: 'The init container `migrate` reads `PGPASSWORD` from the same key', zh: 'Init 容器 `migrate` 从同一个键读取 `PGPASSWORD`'}
  task/2:
  - secret
  - rolled-out
  - {id: application, points: 2, needs: [rolled-out], cel: 'envSourcesOf(allDeployments.byName("__ns__", "__app__"))["DB_PASSWORD"] == "Secret/__app__-db/password" && containerOf(allDeployments.byName("__ns__", "__app__")).env.all(e, e.value != "__password__") && runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c, c.env["DB_PASSWORD"] == envOf(allDeployments.byName("__ns__", "__app__"))["DB_PASSWORD"] && c.env["DB_HOST"] == "db.example.com" && c.env["DB_USER"] == "__app__")', en: 'The container `api` runs with `DB_PASSWORD` from the key `password` of `__app__-db`, keeps its other variables, and has no password in plain text', zh: '容器 `api` 运行时的 `DB_PASSWORD` 取自 `__app__-db` 的键 `password`，其他变量不变，且没有明文密码'}
  - {id: init-container, points: 1, needs: [rolled-out], cel: 'envSourcesOf(allDeployments.byName("__ns__", "__app__"), "migrate")["PGPASSWORD"] == "Secret/__app__-db/password" && containerOf(allDeployments.byName("__ns__", "__app__"), "migrate").env.all(e, e.value != "__password__") && envOf(allDeployments.byName("__ns__", "__app__"), "migrate")["PGUSER"] == "__app__"', en: 'The init container `migrate` reads `PGPASSWORD` from the same key, keeps `PGUSER`, and has no password in plain text', zh: 'Init 容器 `migrate` 从同一个键读取 `PGPASSWORD`，`PGUSER` 不变，且没有明文密码'}
