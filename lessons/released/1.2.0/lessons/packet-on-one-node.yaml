# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  gateway: 'no["worker-1"].spec.podCIDR.replace(".0/24", ".1")'
editions:
  find-the-other-end/1:
  - {id: listed-both, history: {used: ['kubectl exec client', 'ssh worker-1', 'ip link']}, en: 'You have listed the devices of `client` and of `worker-1`', zh: '列出了 `client` 和 `worker-1` 的设备'}
  - {id: name-the-master, needs: [listed-both], answer: {type: text, cel: 'answer.trim() == "cni0"'}, en: 'Which `master` does the other end have?', zh: '另一端的 `master` 是什么？', enFail: 'Enter the word after `master` in the line of the veth.', zhFail: '请输入 veth 那一行中 `master` 后面的名字。'}
  ask-for-the-mac-address/1:
  - {id: server-answered, cel: 'requests.exists(r, r.from == "client" && r.pod == "server" && r.status == 200)', en: '`server` has answered `client`', zh: '`server` 响应了 `client`'}
  - {id: listed-neighbours, history: {used: ['ip neigh']}, en: 'You have listed the neighbours with `ip neigh`', zh: '用 `ip neigh` 列出了邻居'}
  watch-it-pass/1:
  - {id: captured, history: {used: [tcpdump, ping]}, en: '`tcpdump` has captured a ping', zh: '`tcpdump` 抓到了 `ping` 的数据包'}
  - {id: count-the-devices, needs: [captured], answer: {type: number, cel: 'answer == 2'}, en: 'On how many devices did it see the `echo request`?', zh: '它在几个设备上看到了 `echo request`？', enFail: 'Count the lines with `echo request` in terminal 2.', zhFail: '数一数终端 2 里有几行 `echo request`。'}
  leave-the-subnet/1:
  - {id: pinged-the-node, history: {used: ['kubectl exec client', 'ping 192.168.56.11']}, en: '`client` has pinged `192.168.56.11`', zh: '`client` ping 了 `192.168.56.11`'}
  - {id: new-neighbour, needs: [pinged-the-node], answer: {type: text, cel: 'answer.trim() == gateway'}, en: 'Which IP address is new in the table?', zh: '表里新增了哪个 IP 地址？', enFail: 'Run `ip neigh` in `client`. One line is for `server`. Enter the address of the other.', zhFail: '在 `client` 里执行 `ip neigh`。其中一行是 `server`，请输入另一行的地址。'}
  your-turn/1:
  - {id: stock-answers, cel: 'requests.exists(r, r.from == "checkout" && r.pod == "stock" && r.status == 200)', en: '`stock` answers `checkout`', zh: '`stock` 响应了 `checkout`', enFail: '`kubectl logs checkout` shows the result of each request.', zhFail: '`kubectl logs checkout` 会显示每个请求的结果。'}
  - {id: same-pod, cel: 'po["stock"].metadata.uid == start.po["stock"].metadata.uid', en: '`stock` is still the same Pod', zh: '`stock` 仍是原来的 Pod'}
