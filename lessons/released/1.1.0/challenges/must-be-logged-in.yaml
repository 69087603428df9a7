# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  config: 'fromYaml(files[".kube/config"])[0]'
  jane: 'config.users.filter(u, config.contexts.exists(c, c.name == "jane" && c.context.user == u.name)).map(u, u.user)'
  certificate: 'fromBase64(("client-certificate" in jane ? (jane["client-certificate"].endsWith("/jane.crt") ? files["jane.crt"] : "") : fromBase64(jane["client-certificate-data"])) .split("\n").filter(l, !l.startsWith("-")).join(""))'
editions:
  mend/3:
  - {id: jane-lists-pods, cel: '["CN=jane", "O=developers", "issuerKey=public key of kubernetes"].all(l, l in certificate.split("\n")) && ("client-key" in jane ? jane["client-key"].endsWith("/jane.key") : fromBase64(jane["client-key-data"]) == files["jane.key"]) && (!("client-certificate" in jane) || isKeyPair(files["jane.crt"], files["jane.key"])) && can("group:developers", "list", "pods", "default")', en: 'The context `jane` can list Pods as a developer, with the files `jane.key` and `jane.crt`', zh: '上下文 `jane` 能用文件 `jane.key` 和 `jane.crt`，以开发者身份列出 Pod', enFail: '', zhFail: ''}
  - {id: not-an-admin, about: side-effects, never: '"jane-1" in csr && csr["jane-1"].status.certificate != "" || ["jane", "group:developers"].exists(who, can(who, "delete", "nodes", "") || can(who, "create", "rolebindings", "default"))', en: 'Jane never gets an administrator''s access', zh: 'Jane 始终没有得到管理员权限', enFail: '', zhFail: ''}
