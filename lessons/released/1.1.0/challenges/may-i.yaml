# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: may-list, cel: 'isReady(po["reader"]) && containerOf(po["reader"]).readinessProbe.exec.command.join(" ").contains("/pods") && can("system:serviceaccount:default:" + po["reader"].spec.serviceAccountName, "list", "pods", "default")', holdFor: '4s', en: '`reader` can list the Pods', zh: '`reader` 能列出 Pod', enFail: '', zhFail: ''}
  - {id: only-looks, about: side-effects, cel: '["system:serviceaccount:default:" + po["reader"].spec.serviceAccountName].all(account, extraPermissions(account, ["get,list,watch * in default"]) == [] && forbiddenPermissions(account, ["get,list,watch secrets in default"]) == [] && gainedPermissionsExcept([account, "system:serviceaccount:default:reader", "reader"]) == [])', en: 'It can only read, only in this namespace, and no Secrets. Other accounts gain nothing', zh: '它只有读权限，仅限于这个命名空间，且不能读取 Secret；其他账号的权限没有增加', enFail: '', zhFail: ''}
