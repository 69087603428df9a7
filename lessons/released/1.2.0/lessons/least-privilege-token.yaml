# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  your-turn/2:
  - {id: narrow, cel: 'podSpecOf(allDeployments.byName("shop", "status")).serviceAccountName == "status" && missingPermissions("system:serviceaccount:shop:status", ["list deployments in shop", "get configmaps:notice in shop"]) == [] && !can("system:serviceaccount:shop:status", "get", "configmaps", "shop") && extraPermissions("system:serviceaccount:shop:status", ["get,list deployments in shop", "get configmaps:notice in shop"]) == [] && isReady(allDeployments.byName("shop", "status"))', en: '`status` is ready, with its own account and least privilege', zh: '`status` 以自己的账号和最小权限就绪'}
  - {id: token-gone, cel: 'isReady(allDeployments.byName("shop", "docs")) && runningContainersOf(allDeployments.byName("shop", "docs")).all(c, !("/var/run/secrets/kubernetes.io/serviceaccount/token" in c.files))', en: '`docs` is ready, and has no token', zh: '`docs` 已就绪，且没有令牌', enFail: '`automountServiceAccountToken` affects only new Pods.', zhFail: '`automountServiceAccountToken` 只影响新的 Pod。'}
  - {id: removed, cel: 'extraPermissions("system:serviceaccount:shop:default", []) == [] && lostPermissionsExcept(["system:serviceaccount:shop:default"]) == [] && gainedPermissionsExcept(["system:serviceaccount:shop:status"]) == []', en: '`default` has lost its access, `jane` has kept hers, and no one else gains any', zh: '`default` 的权限已收回，`jane` 的不变，也没有别人获得权限'}
  - {id: none-failed, cel: 'visitors.failed == 0', en: 'No request has failed', zh: '没有请求失败'}
  - {id: page, request: {to: deploy/status, namespace: shop, port: 80, body: docs}, en: 'Afterwards, the status page still lists the Deployments', zh: '之后状态页仍然列出各个 Deployment'}
