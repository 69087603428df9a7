# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  user: [jane, omar, mei]
  ns: [billing, staging, sales, support]
wait: '15s'
editions:
  task/1:
  - {id: no-more, points: 0, cel: '!can("__user__", "list", "pods", "default") && !can("__user__", "delete", "pods", "__ns__") && !can("__user__", "list", "services", "__ns__")', en: '`__user__` has no other rights', zh: '`__user__` 没有其他权限'}
  - {id: reads, points: 1, needs: [no-more], cel: 'can("__user__", "list", "pods", "__ns__") && can("__user__", "get", "pods", "__ns__")', en: '`__user__` can get and list the Pods in `__ns__`', zh: '`__user__` 可以获取和列出 `__ns__` 中的 Pod'}
  task/2:
  - {id: no-more, points: 0, cel: 'extraPermissions("__user__", ["get,list pods in __ns__"]) == [] && gainedPermissionsExcept(["__user__"]) == []', en: '`__user__` has no other rights, and nobody else has new ones', zh: '`__user__` 没有其他权限，其他主体也没有获得新权限'}
  - reads
