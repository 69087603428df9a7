# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  janeRequest: 'fromBase64(fromBase64(csr["jane"].spec.request).split("\n").filter(l, !l.startsWith("-")).join(""))'
  config: 'fromYaml(files[".kube/config"])[0]'
  janeUser: 'config.users.filter(u, config.contexts.exists(c, c.name == "jane" && c.context.cluster == "kubernetes" && c.context.user == u.name)).map(u, u.user)'
  omarUser: 'config.users.filter(u, config.contexts.exists(c, c.name == "omar" && c.context.cluster == "kubernetes" && c.context.user == u.name)).map(u, u.user)'
  omarRequest: 'fromBase64(fromBase64(csr["omar"].spec.request).split("\n").filter(l, !l.startsWith("-")).join(""))'
editions:
  read-your-certificate/1:
  - {id: name-field, answer: {type: text, cel: 'answer.trim().lowerAscii() in ["cn", "common name"]'}, en: 'Which field of the subject holds your user name?', zh: '主体中的哪个字段是你的用户名？'}
  request-a-certificate/1:
  - {id: requested, cel: 'janeRequest.contains("\nCN=jane\n") && janeRequest.contains("\nO=developers\n")', en: 'The CSR `jane` asks for the user `jane` in the group `developers`', zh: 'CSR `jane` 为 `developers` 组的用户 `jane` 申请证书', enFail: 'There is no such CSR yet. If you created a wrong one, delete it with `kubectl delete csr jane`.', zhFail: '还没有这样的 CSR。如果建错了，用 `kubectl delete csr jane` 删除它。'}
  approve-it/1:
  - {id: issued, cel: 'csr["jane"].status.certificate != ""', en: 'The cluster has issued the certificate', zh: '集群已签发证书', enFail: '`kubectl get csr` does not show `Approved,Issued` yet.', zhFail: '`kubectl get csr` 还没有显示 `Approved,Issued`。'}
  - {id: saved, cel: 'files["jane.crt"].contains("BEGIN CERTIFICATE") && files["jane.crt"] == fromBase64(csr["jane"].status.certificate)', en: '`jane.crt` contains it', zh: '证书已保存到 `jane.crt`', enFail: 'The file is missing, or does not hold the decoded certificate.', zhFail: '文件不存在，或者内容不是解码后的证书。'}
  use-it/1:
  - {id: jane-context, cel: '("client-certificate" in janeUser ? janeUser["client-certificate"].endsWith("jane.crt") : fromBase64(janeUser["client-certificate-data"]) == files["jane.crt"]) && ("client-key" in janeUser ? janeUser["client-key"].endsWith("jane.key") : fromBase64(janeUser["client-key-data"]) == files["jane.key"])', en: 'The context `jane` uses her key and certificate', zh: '上下文 `jane` 使用她的私钥和证书', enFail: 'Not yet. `kubectl config view` shows the contexts and users.', zhFail: '还没有。`kubectl config view` 会列出上下文和用户。'}
  - {id: error-word, answer: {type: text, cel: 'answer.lowerAscii().contains("forbidden")'}, en: 'Which word follows `Error from server`?', zh: '`Error from server` 后面是哪个词？'}
  delete-the-request/1:
  - {id: deleted, cel: '!("jane" in csr)', en: 'The CSR `jane` is deleted', zh: 'CSR `jane` 已删除'}
  - {id: tested, cel: 'files["after.txt"].contains("Username")', en: '`after.txt` holds the API server''s answer', zh: '`after.txt` 里有 API 服务器的回答', enFail: 'The file needs the output of `kubectl --context=jane auth whoami`. `2>&1 | tee after.txt` saves it.', zhFail: '文件里要有 `kubectl --context=jane auth whoami` 的输出，`2>&1 | tee after.txt` 负责保存它。'}
  your-turn/1:
  - {id: omar-requested, cel: 'omarRequest.contains("\nCN=omar\n") && omarRequest.split("\n").filter(l, l.startsWith("O=")) == ["O=support"]', en: 'The CSR `omar` asks for the user `omar` in the group `support`', zh: 'CSR `omar` 为 `support` 组的用户 `omar` 申请证书', enFail: 'Not yet. `kubectl describe csr omar` shows the subject.', zhFail: '还没有。`kubectl describe csr omar` 会显示主体。'}
  - {id: for-one-week, cel: 'csr["omar"].spec.expirationSeconds == 604800 && csr["omar"].status.certificate != ""', en: 'The certificate is issued for `604800` seconds', zh: '证书已签发，有效期为 `604800` 秒', enFail: 'Not yet. `kubectl get csr` should show `7d` and `Approved,Issued`.', zhFail: '还没有。`kubectl get csr` 应该显示 `7d` 和 `Approved,Issued`。'}
  - {id: omar-context, cel: 'csr["omar"].status.certificate != "" && fromBase64(csr["omar"].status.certificate) == ("client-certificate" in omarUser ? (omarUser["client-certificate"].endsWith("omar.crt") ? files["omar.crt"] : "") : fromBase64(omarUser["client-certificate-data"])) && ("client-key" in omarUser ? omarUser["client-key"].endsWith("omar.key") : fromBase64(omarUser["client-key-data"]) == files["omar.key"])', en: 'The context `omar` uses his key and certificate', zh: '上下文 `omar` 使用他的私钥和证书', enFail: 'Not yet. Test it with `kubectl --context=omar auth whoami`. If you replaced the CSR, save `omar.crt` and set the credentials again. The request must be made with his key, not with Jane''s.', zhFail: '还没有。用 `kubectl --context=omar auth whoami` 测试。如果重建过 CSR，请重新保存 `omar.crt`，并再设置一次凭据。请求文件必须用他自己的私钥生成，不能用 Jane 的。'}
  your-turn/2:
  - omar-requested
  - for-one-week
  - {id: omar-context, cel: 'isKeyPair(files["omar.crt"], files["omar.key"]) && lines(files["omar.crt"]) == lines(fromBase64(csr["omar"].status.certificate)) && ("client-certificate" in omarUser ? cleanPath(omarUser["client-certificate"]).matches("^(/home/[^/]+|[.][.])/omar[.]crt$") : lines(fromBase64(omarUser["client-certificate-data"])) == lines(files["omar.crt"])) && ("client-key" in omarUser ? cleanPath(omarUser["client-key"]).matches("^(/home/[^/]+|[.][.])/omar[.]key$") : isKeyPair(files["omar.crt"], fromBase64(omarUser["client-key-data"]))) && !("jane.key" in files && isKeyPair(files["omar.crt"], files["jane.key"]))', en: 'The context `omar` uses his key and certificate', zh: '上下文 `omar` 使用他的私钥和证书', enFail: 'Not yet. Test it with `kubectl --context=omar auth whoami`. If you replaced the CSR, save `omar.crt` and set the credentials again. The request must be made with his key, not with Jane''s.', zhFail: '还没有。用 `kubectl --context=omar auth whoami` 测试。如果重建过 CSR，请重新保存 `omar.crt`，并再设置一次凭据。请求文件必须用他自己的私钥生成，不能用 Jane 的。'}
