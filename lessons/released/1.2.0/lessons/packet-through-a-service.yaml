# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  find-the-rule/1:
  - {id: service-answered, cel: 'requests.exists(r, r.from == "client" && r.service == "web" && r.status == 200)', en: '`client` got an answer from the ClusterIP', zh: '`client` 通过 ClusterIP 得到了响应'}
  - {id: listed-the-chain, history: {used: ['iptables nat KUBE-SERVICES']}, en: 'You have listed the chain `KUBE-SERVICES`', zh: '列出了 `KUBE-SERVICES` 链'}
  follow-the-jumps/1:
  - {id: listed-the-service, history: {used: ['iptables nat KUBE-SVC-LOLE4ISW44XBNF3G']}, en: 'You have listed the Service''s `KUBE-SVC` chain', zh: '列出了这个 Service 的 `KUBE-SVC` 链'}
  - {id: name-an-endpoint, needs: [listed-the-service], answer: {type: text, cel: 'podsOf(deploy["web"]).exists(p, answer.trim() in [p.status.podIP, p.status.podIP + ":80"])'}, en: 'Which address follows `--to-destination`?', zh: '`--to-destination` 后面是哪个地址？', enFail: 'It is in the last rule of a `KUBE-SEP` chain of `default/web`.', zhFail: '它在 `default/web` 的某条 `KUBE-SEP` 链的最后一条规则里。'}
  follow-the-reply/1:
  - {id: asked-again, cel: 'requests.exists(r, r.from == "client" && r.service == "web" && r.status == 200)', en: '`client` got another answer from the ClusterIP', zh: '`client` 再次通过 ClusterIP 得到了响应'}
  - {id: listed-the-entry, history: {used: ['conntrack -L 10.96.0.50']}, en: 'You have listed the entries with `-d 10.96.0.50`', zh: '用 `-d 10.96.0.50` 列出了表项'}
  remove-the-endpoints/1:
  - {id: no-endpoints, cel: 'deploy["web"].spec.replicas == 0', en: '`web` has 0 replicas', zh: '`web` 的副本数是 0'}
  - {id: request-failed, cel: 'requests.exists(r, r.from == "client" && r.status == 0 && r.service == "web")', en: 'A request to the ClusterIP has failed', zh: '发往 ClusterIP 的请求失败了'}
  - {id: listed-the-filter, history: {used: ['iptables filter KUBE-SERVICES']}, en: 'You have listed `KUBE-SERVICES` of the table `filter`', zh: '列出了 `filter` 表的 `KUBE-SERVICES` 链'}
  your-turn/1:
  - {id: stock-answers, cel: 'requests.exists(r, r.from == "checkout" && r.service == "stock" && r.status == 200)', en: 'The Service `stock` answers `checkout`', zh: 'Service `stock` 响应了 `checkout`', enFail: '`kubectl logs checkout` shows the result of each request.', zhFail: '`kubectl logs checkout` 会显示每个请求的结果。'}
  - {id: same-pod, cel: 'po["stock"].metadata.uid == start.po["stock"].metadata.uid', en: '`stock` is still the same Pod', zh: '`stock` 仍是原来的 Pod'}
