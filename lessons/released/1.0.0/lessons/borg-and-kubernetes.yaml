# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  firstIsReady: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'
editions:
  ideas-from-borg/1:
  - {id: addresses, answer: {type: number, cel: 'answer == size(pods.filter(p, p.spec.nodeName == "worker-1"))'}, en: 'How many different IP addresses do the Pods on `worker-1` have?', zh: '`worker-1` 上的这些 Pod 有几个不同的 IP 地址？', enFail: 'Read the column `IP`, only in the lines with `worker-1` under `NODE`.', zhFail: '请看 `IP` 列，只数 `NODE` 列是 `worker-1` 的行。'}
  who-connects/1:
  - {id: peer-port, answer: {type: number, cel: 'answer == 6443'}, en: 'Which of the two ports does the kubelet''s connection use?', zh: 'kubelet 的连接用的是这两个端口中的哪一个？'}
  block-the-kubelet/1:
  - {id: blocked, history: {used: [iptables]}, en: 'You have added the firewall rule', zh: '已添加防火墙规则', enFail: 'This needs the `iptables` command from the task to succeed.', zhFail: '任务里的 `iptables` 命令必须执行成功。'}
  - {id: six-for-a-minute, cel: 'deploy["web"].spec.replicas == 6', holdFor: '60s', needs: [blocked], en: 'After that, `web` has 6 replicas for a minute', zh: '之后 `web` 保持 6 个副本一分钟', enFail: 'Scale it, and wait.', zhFail: '请扩容，然后等待。'}
  read-a-log/1:
  - {id: error-port, answer: {type: number, cel: 'answer == 10250'}, en: 'Which port does the error name, 6443 or 10250?', zh: '错误信息里是哪个端口，6443 还是 10250？'}
  your-turn/1:
  - {id: worker-1-ready, cel: firstIsReady, en: '`worker-1` is `Ready`', zh: '`worker-1` 是 `Ready`', enFail: 'Check whether a rule still drops its kubelet''s reports. Once none does, it needs a few seconds.', zhFail: '请检查是否还有规则在丢弃 kubelet 的上报。没有这样的规则之后，还要等几秒。'}
  - {id: orders, answer: {type: number, cel: 'answer == 137 * 23'}, en: 'How many orders does the log of `report` show?', zh: '`report` 的日志里有多少个订单？'}
  your-turn/2:
  - worker-1-ready
  - orders
  - {id: kubelet-reachable, request: {to: 'https://worker-2:10250/pods', from: machine/control-plane, status: 401}, en: 'The control plane can reach the kubelet on `worker-2`', zh: '控制平面能连上 `worker-2` 的 kubelet', enFail: 'Check which traffic `worker-2` accepts.', zhFail: '请检查 `worker-2` 接受哪些流量。'}
