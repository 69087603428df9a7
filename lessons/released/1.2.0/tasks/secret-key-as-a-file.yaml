# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [partners, vendors, resellers]
  password: [Tq7-marble-41, Vx2-harbor-86, Lm9-copper-53]
  dir: ['/etc/partner', '/var/run/partner', '/opt/partner']
  mode: ['400', '440']
wait: '20s'
editions:
  task/3:
  - {id: password, points: 2, cel: 'machines["control-plane"].files["/opt/answers/password.txt"].trim() == "__password__"', en: 'The file has the decoded password from the Secret `db-2025`', zh: '文件中是 Secret `db-2025` 解码后的密码'}
  - {id: from-the-secret, points: 0, cel: '"Secret/partner-api" in mountAt(allDeployments.byName("__ns__", "gateway"), "__dir__/token").sources && changes(start.allSecrets.byName("__ns__", "partner-api")) == [] && isReady(allDeployments.byName("__ns__", "gateway"))', en: '`gateway` is rolled out with `__dir__/token` from the Secret `partner-api`, which is unchanged', zh: '`gateway` 已完成上线，`__dir__/token` 来自 Secret `partner-api`，且该 Secret 未被修改'}
  - {id: no-other-key, points: 0, run: 'kubectl -n __ns__ exec deployment/gateway -- grep -rls -e t-93be77 -e s-20fa46 __dir__ $(kubectl -n __ns__ get deployment gateway -o jsonpath=''{.spec.template.spec.containers[0].volumeMounts[*].mountPath}'') | grep ^/', fails: true, en: 'No mounted file has the value of `admin-token` or `signing-key`', zh: '挂载的文件中没有 `admin-token` 或 `signing-key` 的值'}
  - {id: container-kept, points: 0, cel: 'containerOf(allDeployments.byName("__ns__", "gateway")).image == "nginx:1.30" && envOf(allDeployments.byName("__ns__", "gateway"))["DB_PASSWORD"] == "__password__"', en: 'The container still has its image and its database password', zh: '容器的镜像和数据库密码保持不变'}
  - {id: one-key, points: 2, needs: [from-the-secret, no-other-key, container-kept], run: "kubectl -n __ns__ exec deployment/gateway -- sh -c 'echo files: $(ls __dir__); echo token: $(cat __dir__/token)'\n", values: {files: token, token: t-58d1c0}, en: '`__dir__` contains only the file `token`, with the value of `api-token`', zh: '`__dir__` 中只有文件 `token`，内容是 `api-token` 的值'}
  - {id: mode, points: 1, needs: [from-the-secret], run: 'kubectl -n __ns__ exec deployment/gateway -- stat -L -c %a __dir__/token', prints: '^__mode__$', en: '`__dir__/token` has the mode `0__mode__`', zh: '`__dir__/token` 的权限模式是 `0__mode__`'}
