minutes: 2
lesson: certificates-and-users
bullets: [D4.2]
version: 1.37
random: by-purpose
vary:
  user: [jane, omar, mei]
  group: [developers, testers, auditors]
run:
  - openssl genrsa -out __user__.key 2048
title:
  en: Write a certificate request for a user
  zh: 为用户生成证书请求
text:
  en: Use the key `~/__user__.key` to write a certificate request to `~/__user__.csr`, for the user `__user__` in the group `__group__`.
  zh: 用私钥 `~/__user__.key` 为用户 `__user__` 生成证书请求，所属的组为 `__group__`，保存为 `~/__user__.csr`。
wait: 15s
goals:
  - id: key-kept
    points: 0
    cel: files["__user__.key"] == start.files["__user__.key"]
    en: The key `~/__user__.key` was not replaced
    zh: 私钥 `~/__user__.key` 没有被替换
  - id: key
    points: 0
    needs: [key-kept]
    run: |
      ending() { grep -v -e ----- | tr -d '\n' | tail -c 24; }
      echo wanted public key: $(openssl pkey -in ~/__user__.key -pubout | ending)
      echo public key: $(openssl req -in ~/__user__.csr -noout -pubkey | ending)
    values:
      public key: '$wanted'
    en: The request was made with the key `~/__user__.key`
    zh: 请求是用私钥 `~/__user__.key` 生成的
  - id: user
    points: 1
    needs: [key]
    run: |
      echo CN: $(openssl req -in ~/__user__.csr -noout -subject | grep -oE '\bCN ?=[^,]*' | cut -d= -f2)
    values:
      CN: '__user__'
    en: The request has the common name `__user__`
    zh: 请求中的通用名称是 `__user__`
  - id: group
    points: 1
    run: |
      echo O: $(openssl req -in ~/__user__.csr -noout -subject | grep -oE '\bO ?=[^,]*' | cut -d= -f2)
    values:
      O: '__group__'
    en: The request has the organization `__group__`, and no other
    zh: 请求中的组织只有 `__group__`
explanation:
  en: '`openssl req -new -key KEY -out FILE -subj /CN=USER/O=GROUP` writes the request. The API server reads the user from `CN`, and the groups from `O`.'
  zh: '`openssl req -new -key KEY -out FILE -subj /CN=USER/O=GROUP` 生成证书请求。API 服务器从 `CN` 读取用户名，从 `O` 读取用户组。'
solutions:
  out:
    - openssl req -new -key ~/__user__.key -out ~/__user__.csr -subj /CN=__user__/O=__group__
  redirect:
    - openssl req -new -key __user__.key -subj /O=__group__/CN=__user__ > __user__.csr
wrong:
  no-group:
    points: 1
    run:
      - openssl req -new -key __user__.key -out __user__.csr -subj /CN=__user__
  other-key:
    points: 1
    run:
      - openssl req -newkey rsa:2048 -nodes -keyout new.key -out __user__.csr -subj /CN=__user__/O=__group__
  key-replaced:
    points: 1
    run:
      - openssl req -newkey rsa:2048 -nodes -keyout __user__.key -out __user__.csr -subj /CN=__user__/O=__group__
undo:
  - rm __user__.csr
