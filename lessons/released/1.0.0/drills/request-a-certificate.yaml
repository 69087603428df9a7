# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  user: [jane, omar, mei]
  group: [developers, testers, auditors]
wait: '15s'
editions:
  task/1:
  - {id: user, points: 1, run: 'openssl req -in ~/__user__.csr -noout -subject', prints: 'CN ?= ?__user__\b', en: 'The request has the common name `__user__`', zh: '请求中的通用名称是 `__user__`'}
  - {id: group, points: 1, run: 'openssl req -in ~/__user__.csr -noout -subject', prints: 'O ?= ?__group__\b', en: 'The request has the organization `__group__`', zh: '请求中的组织是 `__group__`'}
  task/2:
  - {id: key-kept, points: 0, cel: 'files["__user__.key"] == start.files["__user__.key"]', en: 'The key `~/__user__.key` was not replaced', zh: '私钥 `~/__user__.key` 没有被替换'}
  - {id: key, points: 0, needs: [key-kept], run: '[ "$(openssl req -in ~/__user__.csr -noout -pubkey)" = "$(openssl pkey -in ~/__user__.key -pubout)" ]', en: 'The request was made with the key `~/__user__.key`', zh: '请求是用私钥 `~/__user__.key` 生成的'}
  - {id: user, points: 1, needs: [key], run: 'openssl req -in ~/__user__.csr -noout -subject', prints: '\bCN ?= ?__user__(,|$)', en: 'The request has the common name `__user__`', zh: '请求中的通用名称是 `__user__`'}
  - {id: group, points: 1, run: 'openssl req -in ~/__user__.csr -noout -subject | grep -oE ''\bO ?=[^,]*''', prints: '^O ?= ?__group__$', en: 'The request has the organization `__group__`, and no other', zh: '请求中的组织只有 `__group__`'}
