# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  config: 'machines["control-plane"].files["/etc/kubernetes/enc/enc.yaml"]'
  api: 'machines["control-plane"].kubeApiserver'
editions:
  read-etcd/1:
  - {id: password, answer: {type: text, cel: 'answer == fromBase64(secrets.byName("db").data["password"])'}, en: 'What is the password?', zh: '密码是什么？'}
  make-a-key/1:
  - {id: has-key, cel: 'fromYaml(config)[0].resources[0].providers.exists(p, p.exists(type, type != "identity" && p[type].keys[0].secret.matches("^[A-Za-z0-9+/]{43}=$")))', en: '`/etc/kubernetes/enc/enc.yaml` has a key of 32 bytes', zh: '`/etc/kubernetes/enc/enc.yaml` 里有一个 32 字节的密钥', enFail: 'On `control-plane`, `secret:` needs a space and then all 44 characters of the key. Keep the indentation.', zhFail: '在 `control-plane` 上，`secret:` 后面要有一个空格，再接密钥的全部 44 个字符。缩进保持不变。'}
  turn-it-on/1:
  - {id: encrypts, cel: 'api.isReady && api.secretKeys[0].prefix != ""', en: 'The API server runs with encryption for Secrets', zh: 'API 服务器在运行，并已对 Secret 启用加密', enFail: 'The API server must start with `--encryption-provider-config`, and that file must list `secrets`.', zhFail: 'API 服务器必须带着 `--encryption-provider-config` 启动，而且该文件要列出 `secrets`。'}
  - {id: serving, cel: 'visitors.recent.failed == 0', en: '`web` serves its visitors', zh: '`web` 正常服务访客'}
  rewrite/1:
  - {id: all-encrypted, cel: 'api.isReady && api.storedSecrets.all(s, api.storedSecrets[s] != "")', en: 'Every Secret in every namespace is encrypted', zh: '所有命名空间里的 Secret 都已加密', enFail: 'Each Secret must be written again. `sh read-etcd.sh` without a name shows all of them.', zhFail: '每个 Secret 都要重新写入一次。不带名称执行 `sh read-etcd.sh` 可以看到全部 Secret。'}
  - {id: same-data, cel: 'start.allSecrets.all(s, !(s.metadata.name in ["db", "bank"]) || allSecrets.byName(s.metadata.namespace, s.metadata.name).data == s.data)', en: 'The Secrets `db` and `bank` keep their data', zh: 'Secret `db` 和 `bank` 的数据保持不变', enFail: 'One of them was deleted or changed. If you have no copy, restart this step.', zhFail: '其中一个被删除或修改了。如果没有副本，请重新开始这一步。'}
  your-turn/1:
  - {id: new-key, cel: 'api.isReady && api.secretKeys[0].prefix.endsWith(":key2:") && api.secretKeys[0].secret != start.machines["control-plane"].kubeApiserver.secretKeys[0].secret && api.storedSecrets.all(s, api.storedSecrets[s] == api.secretKeys[0].prefix)', en: 'Every Secret is encrypted with a new key, `key2`', zh: '所有 Secret 都已用新密钥 `key2` 加密', enFail: '`key2` needs a new random value, and every Secret must be written with it. `sh read-etcd.sh` shows each Secret''s key.', zhFail: '`key2` 必须是新的随机值，而且每个 Secret 都要用它重新写入。`sh read-etcd.sh` 会显示各个 Secret 用的密钥。'}
  - {id: old-key-gone, cel: 'api.isReady && api.secretKeys.all(k, k.secret != start.machines["control-plane"].kubeApiserver.secretKeys[0].secret) && !api.hasUnloadedEdits', en: 'The API server runs without the old key', zh: 'API 服务器在运行，且不再持有旧密钥', enFail: 'When no Secret needs the old key, remove it from the file and restart the API server.', zhFail: '等到没有 Secret 再需要旧密钥时，把它从文件里删掉，并重启 API 服务器。'}
  - {id: nothing-lost, cel: 'start.allSecrets.all(s, !(s.metadata.name in ["db", "bank"]) || allSecrets.byName(s.metadata.namespace, s.metadata.name).data == s.data)', en: 'The Secrets `db` and `bank` keep their data', zh: 'Secret `db` 和 `bank` 的数据保持不变', enFail: 'One of them was deleted or changed. If you have no copy, restart this step.', zhFail: '其中一个被删除或修改了。如果没有副本，请重新开始这一步。'}
  - {id: still-serving, cel: 'visitors.recent.failed == 0', en: '`web` serves its visitors', zh: '`web` 正常服务访客'}
