# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  api: 'machines["control-plane"].kubeApiserver'
  manifest: 'fromYaml(machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"])'
editions:
  it-disappears/1:
  - {id: deleted, cel: 'writes.exists(w, w.verb == "delete" && w.name == "banner")', en: '`banner` was created, and has been deleted again', zh: '`banner` 已创建，随后又被删除', enFail: 'After you apply `banner.yaml`, it takes up to 20 seconds.', zhFail: '应用 `banner.yaml` 之后，最多要等 20 秒。'}
  read-the-policy/1: []
  turn-it-on/1:
  - {id: logs-deletions, cel: 'api.isReady && auditLevel(api, "jane", "delete", "configmaps", "default") != "None" && commandOf(manifest).map(a, mountAt(manifest, a.replace("--audit-policy-file=", ""))).exists(m, m.sources.exists(s, cleanPath("/" + s + "/" + m.subPath) == "/hostPath/etc/kubernetes/audit/policy.yaml"))', en: 'The API server runs, and logs deletions', zh: 'API 服务器在运行，并会记录删除操作', enFail: 'The API server must start with both flags, and read the node''s `/etc/kubernetes/audit/policy.yaml`.', zhFail: 'API 服务器必须带着两个参数启动，并读取节点上的 `/etc/kubernetes/audit/policy.yaml`。'}
  - {id: on-the-node, cel: 'api.isReady && [mountAt(manifest, api.auditLogPath)].exists(m, !m.readOnly && m.sources.exists(s, cleanPath("/" + s + "/" + m.subPath) == "/hostPath/var/log/kubernetes/audit.log"))', holdFor: '5s', en: 'The log is the node''s file `/var/log/kubernetes/audit.log`', zh: '日志写在节点的 `/var/log/kubernetes/audit.log` 里', enFail: 'The running API server needs a `hostPath` volume for `/var/log/kubernetes`, mounted where `--audit-log-path` points.', zhFail: '运行中的 API 服务器需要一个指向 `/var/log/kubernetes` 的 `hostPath` 卷，并挂载到 `--audit-log-path` 所在的目录。'}
  - {id: serving, cel: 'visitors.recent.failed == 0', en: '`web` serves its visitors', zh: '`web` 正常服务访客'}
  find-the-user/1:
  - {id: who, answer: {type: text, cel: 'answer == "marta-cleanup"'}, en: 'Which `username` deleted `banner`?', zh: '删除 `banner` 的 `username` 是什么？'}
  stop-it/1:
  - {id: cannot-delete, cel: 'size(forbiddenPermissions("marta-cleanup,group:qa", ["delete,deletecollection configmaps in default"])) == 0', en: '`marta-cleanup` may not delete ConfigMaps', zh: '`marta-cleanup` 无权删除 ConfigMap', enFail: 'A binding still gives this permission to the user or its group.', zhFail: '仍有绑定把这项权限授予该用户或它所在的组。'}
  - {id: others-kept, cel: 'lostPermissionsExcept(["group:qa"]) == []', en: 'All other groups keep their permissions', zh: '其他组的权限保持不变'}
  - {id: banner-stays, cel: '"banner" in cm && visitors.secondsWithoutFailure >= 5', holdFor: '20s', en: '`banner` stays for 20 seconds, and `web` serves its visitors', zh: '`banner` 持续存在 20 秒，且 `web` 正常服务访客'}
  too-much/1:
  - {id: created, cel: 'secrets.byName("db") != null', en: 'The Secret `db` exists', zh: 'Secret `db` 已存在'}
  your-turn/1:
  - {id: secrets-metadata, cel: '["kubernetes-admin,group:kubeadm:cluster-admins", "system:serviceaccount:default:default", "system:node:worker-1,group:system:nodes"].all(user, ["get", "list", "watch", "create", "update", "patch", "delete", "deletecollection"].all(verb, ["default", "kube-system", ""].all(ns, auditLevel(api, user, verb, "secrets", ns) == "Metadata")))', en: 'Every request for Secrets is logged, without bodies', zh: '对 Secret 的所有请求都有记录，但不含内容', enFail: 'In the running API server, the first rule that matches `secrets` must have the level `Metadata`, for every user, verb and namespace.', zhFail: '在运行中的 API 服务器里，无论用户、动词和命名空间是什么，第一条匹配 `secrets` 的规则都必须是 `Metadata` 级别。'}
  - {id: no-other-reads, cel: 'api.isReady && ["get", "list", "watch"].all(verb, ["pods", "configmaps", "services", "deployments", "leases"].all(resource, ["default", "kube-system"].all(ns, auditLevel(api, "jane", verb, resource, ns) == "None")))', en: 'No other `get`, `list` or `watch` is logged', zh: '其他 `get`、`list` 和 `watch` 请求不再记录', enFail: 'In the running API server, these requests must match no rule, or first a rule with the level `None`.', zhFail: '在运行中的 API 服务器里，这些请求要么不匹配任何规则，要么先匹配到 `None` 级别的规则。'}
  - {id: changes-logged, cel: '["create", "update", "patch"].all(verb, auditLevel(api, "jane", verb, "configmaps", "default").startsWith("Request")) && ["delete", "deletecollection"].all(verb, ["pods", "configmaps", "deployments"].all(resource, ["default", "kube-system"].all(ns, auditLevel(api, "jane", verb, resource, ns) != "None")))', en: 'Deletions are still logged, and ConfigMap changes with their bodies', zh: '仍然记录删除操作，以及修改 ConfigMap 的请求体', enFail: '`create`, `update` and `patch` of `configmaps` in `default` need at least `Request`. `delete` and `deletecollection` need at least `Metadata` everywhere.', zhFail: '对 `default` 中 `configmaps` 的 `create`、`update` 和 `patch` 至少要用 `Request` 级别；任何地方的 `delete` 和 `deletecollection` 至少要用 `Metadata` 级别。'}
  - {id: still-serving, cel: 'visitors.recent.failed == 0', en: '`web` serves its visitors', zh: '`web` 正常服务访客'}
