# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  use-the-token/1:
  - {id: password, answer: {type: text, cel: 'answer == fromBase64(start.allSecrets.byName("billing", "db").data["password"])'}, en: 'What is the decoded password?', zh: '解码后的密码是什么？'}
  own-account/1:
  - {id: narrow, cel: 'can("system:serviceaccount:default:menu", "get", "configmaps:menu", "default") && extraPermissions("system:serviceaccount:default:menu", ["get configmaps:menu in default"]) == []', en: 'The account `menu` may only get the ConfigMap `menu`', zh: '账号 `menu` 只能读取 ConfigMap `menu`'}
  - {id: uses-it, cel: 'podSpecOf(deploy["menu"]).serviceAccountName == "menu" && isReady(deploy["menu"])', en: 'The Deployment `menu` is ready with that account', zh: 'Deployment `menu` 使用该账号并已就绪'}
  - {id: served, cel: 'visitors.recent.failed == 0', en: 'No request has failed in the last ten seconds', zh: '最近十秒没有请求失败'}
  remove-the-binding/1:
  - {id: removed, cel: 'extraPermissions("system:serviceaccount:default:default", []) == []', en: 'The account `default` has no extra permissions', zh: '账号 `default` 没有额外的权限'}
  - {id: others-kept, cel: 'lostPermissionsExcept(["system:serviceaccount:default:default"]) == [] && clusterroles.byName("edit") != null', en: 'Other permissions, and the ClusterRole `edit`, remain', zh: '其他权限和 ClusterRole `edit` 都还在', enFail: 'You removed more than that binding. Press *Restart this step*.', zhFail: '你删除的不只是那个绑定。请点“重做这一步”。'}
  - served
  no-token/1:
  - {id: token-gone, cel: 'isReady(deploy["web"]) && runningContainersOf(deploy["web"]).all(c, !("/var/run/secrets/kubernetes.io/serviceaccount/token" in c.files))', en: '`web` is ready, and has no token', zh: '`web` 已就绪，且没有令牌', enFail: 'The setting affects only new Pods.', zhFail: '这项设置只影响新的 Pod。'}
  - served
  your-turn/1:
  - {id: narrow, cel: 'podSpecOf(allDeployments.byName("shop", "status")).serviceAccountName == "status" && missingPermissions("system:serviceaccount:shop:status", ["list deployments in shop", "get configmaps:notice in shop"]) == [] && !can("system:serviceaccount:shop:status", "get", "configmaps", "shop") && extraPermissions("system:serviceaccount:shop:status", ["get,list deployments in shop", "get configmaps:notice in shop"]) == [] && isReady(allDeployments.byName("shop", "status"))', en: '`status` is ready, with its own account and least privilege', zh: '`status` 以自己的账号和最小权限就绪'}
  - {id: token-gone, cel: 'isReady(allDeployments.byName("shop", "docs")) && runningContainersOf(allDeployments.byName("shop", "docs")).all(c, !("/var/run/secrets/kubernetes.io/serviceaccount/token" in c.files))', en: '`docs` is ready, and has no token', zh: '`docs` 已就绪，且没有令牌', enFail: '`automountServiceAccountToken` affects only new Pods.', zhFail: '`automountServiceAccountToken` 只影响新的 Pod。'}
  - {id: removed, cel: 'extraPermissions("system:serviceaccount:shop:default", []) == [] && missingPermissions("jane", ["get secrets in shop", "update deployments in shop"]) == [] && extraPermissions("jane", ["* * in shop"]) == []', en: '`default` has lost its access, and `jane` has kept hers', zh: '`default` 的权限已收回，`jane` 的不变'}
  - {id: none-failed, cel: 'visitors.failed == 0', en: 'No request has failed', zh: '没有请求失败'}
  - {id: page, request: {to: deploy/status, namespace: shop, port: 80, body: docs}, en: 'Afterwards, the status page still lists the Deployments', zh: '之后状态页仍然列出各个 Deployment'}
