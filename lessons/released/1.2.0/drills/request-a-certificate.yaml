# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  user: [jane, omar, mei]
  group: [developers, testers, auditors]
wait: '15s'
editions:
  task/3:
  - {id: key-kept, points: 0, cel: 'files["__user__.key"] == start.files["__user__.key"]', en: 'The key `~/__user__.key` was not replaced', zh: '私钥 `~/__user__.key` 没有被替换'}
  - {id: key, points: 0, needs: [key-kept], run: "ending() { grep -v -e ----- | tr -d '\\n' | tail -c 24; }\necho wanted public key: $(openssl pkey -in ~/__user__.key -pubout | ending)\necho public key: $(openssl req -in ~/__user__.csr -noout -pubkey | ending)\n", values: {'public key': '$wanted'}, en: 'The request was made with the key `~/__user__.key`', zh: '请求是用私钥 `~/__user__.key` 生成的'}
  - {id: user, points: 1, needs: [key], run: "echo CN: $(openssl req -in ~/__user__.csr -noout -subject | grep -oE '\\bCN ?=[^,]*' | cut -d= -f2)\n", values: {CN: '__user__'}, en: 'The request has the common name `__user__`', zh: '请求中的通用名称是 `__user__`'}
  - {id: group, points: 1, run: "echo O: $(openssl req -in ~/__user__.csr -noout -subject | grep -oE '\\bO ?=[^,]*' | cut -d= -f2)\n", values: {O: '__group__'}, en: 'The request has the organization `__group__`, and no other', zh: '请求中的组织只有 `__group__`'}
