# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  grant/1:
  - {id: runs-as, points: 2, cel: 'podSpecOf(deploy["reporter"]).serviceAccountName == "reporter" && isReady(deploy["reporter"])', en: 'The Pod of `reporter` runs as the ServiceAccount `reporter`', zh: '`reporter` 的 Pod 以 ServiceAccount `reporter` 的身份运行'}
  - {id: may-read, points: 2, cel: 'missingPermissions("system:serviceaccount:default:reporter", ["get,list pods in shop"]) == []', en: 'That ServiceAccount may get and list the Pods in `shop`', zh: '这个 ServiceAccount 可以 get 和 list `shop` 中的 Pod'}
  - {id: nothing-else, points: 2, cel: 'can("system:serviceaccount:default:reporter", "list", "pods", "shop") && extraPermissions("system:serviceaccount:default:reporter", ["get,list pods in shop"]) == []', en: 'Those are its only permissions', zh: '它只有这些权限'}
  reduce/1:
  - {id: backup-limited, points: 2, cel: 'extraPermissions("system:serviceaccount:default:backup", ["get,list configmaps"]) == []', en: '`backup` may do nothing but get and list ConfigMaps', zh: '除了 get 和 list ConfigMap，`backup` 没有其他权限'}
  - {id: backup-works, points: 2, cel: 'missingPermissions("system:serviceaccount:default:backup", ["get,list configmaps"]) == []', en: '`backup` may still get and list the ConfigMaps of all namespaces', zh: '`backup` 仍可以 get 和 list 所有名字空间中的 ConfigMap'}
  - {id: others-unchanged, points: 1, cel: 'gainedPermissionsExcept(["system:serviceaccount:default:backup"]) == []', en: 'Nobody else has gained a permission', zh: '其他主体都没有获得新的权限'}
  restrict/1:
  - {id: user, points: 2, cel: 'securityContextOf(deploy["worker"]).runAsUser == 1000', en: 'The container runs as the user 1000', zh: '容器以用户 1000 的身份运行'}
  - {id: no-escalation, points: 1, cel: '!securityContextOf(deploy["worker"]).allowPrivilegeEscalation', en: 'It cannot escalate its privileges', zh: '它不能提升特权'}
  - {id: no-capabilities, points: 1, cel: '"ALL" in securityContextOf(deploy["worker"]).capabilities.drop && size(securityContextOf(deploy["worker"]).capabilities.add) == 0', en: 'It drops all capabilities', zh: '它去掉了所有权能'}
  - {id: worker-ready, points: 1, cel: 'isReady(deploy["worker"], 1)', en: '`worker` has a ready Pod of its newest revision', zh: '`worker` 有一个最新修订版本的就绪 Pod'}
  explain/1: []
