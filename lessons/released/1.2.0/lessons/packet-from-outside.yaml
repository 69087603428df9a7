# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  tunnel: 'no["worker-1"].spec.podCIDR.split("/")[0]'
editions:
  enter-at-a-node-port/1:
  - {id: through-worker-1, cel: 'requests.exists(r, r.service == "web" && r.host in ["worker-1", "192.168.56.11"] && r.status == 200)', en: '`web` has answered through `worker-1`', zh: '`web` 通过 `worker-1` 作出了响应'}
  - {id: listed-node-ports, history: {used: ['iptables nat KUBE-NODEPORTS']}, en: 'You have listed the chain `KUBE-NODEPORTS`', zh: '列出了 `KUBE-NODEPORTS` 链'}
  find-the-masquerade/1:
  - {id: asked-again, cel: 'requests.exists(r, r.service == "web" && r.host in ["worker-1", "192.168.56.11"] && r.status == 200)', en: '`web` has answered through `worker-1` again', zh: '`web` 再次通过 `worker-1` 作出了响应'}
  - {id: listed-the-entry, history: {used: ['conntrack -L 30080']}, en: 'You have listed the connection by its node port', zh: '按节点端口列出了这个连接'}
  - {id: reply-goes-to, needs: [listed-the-entry], answer: {type: text, cel: 'answer.trim() == tunnel'}, en: 'To which address does the Pod send its reply?', zh: 'Pod 把响应发往哪个地址？', enFail: 'Enter the address after the second `dst=` of the entry.', zhFail: '请输入表项中第二个 `dst=` 后面的地址。'}
  call-the-pods-node/1:
  - {id: through-worker-2, cel: 'requests.exists(r, r.service == "web" && r.host in ["worker-2", "192.168.56.12"] && r.status == 200)', en: '`web` has answered through `worker-2`', zh: '`web` 通过 `worker-2` 作出了响应'}
  keep-the-address/1:
  - {id: policy-is-local, cel: 'svc["web"].spec.externalTrafficPolicy == "Local"', en: 'The policy of `web` is `Local`', zh: '`web` 的策略是 `Local`'}
  - {id: address-is-kept, cel: 'requests.exists(r, r.service == "web" && r.body.contains("RemoteAddr: 192.168.56.2:"))', en: 'The Pod has printed your laptop''s address', zh: 'Pod 打印出了笔记本电脑的地址'}
  your-turn/1:
  - {id: name-the-chain, answer: {type: text, cel: 'answer.trim().upperAscii() == "KUBE-EXTERNAL-SERVICES"'}, en: 'Which chain drops the packets?', zh: '哪条链丢弃了数据包？', enFail: 'Enter the name after `-A` in the rule that drops them. If the rule is already gone, press *Restart this step*.', zhFail: '请输入丢包规则中 `-A` 后面的名字。如果这条规则已经不在了，请点击*重做这一步*。'}
  - {id: pods-on-both, cel: '["worker-1", "worker-2"].all(n, podsOf(deploy["shop"]).exists(p, isReady(p) && p.spec.nodeName == n))', en: 'Both workers can serve `shop`', zh: '两个工作节点都能为 `shop` 提供服务'}
  - {id: worker-1-answers, cel: 'requests.exists(r, r.service == "shop" && r.host in ["worker-1", "192.168.56.11"] && r.body.contains("RemoteAddr: 192.168.56.2:"))', en: 'Through `worker-1`, `shop` has printed your laptop''s address', zh: '通过 `worker-1` 访问时，`shop` 打印出了笔记本电脑的地址'}
