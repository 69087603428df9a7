# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  block-the-kubelet/2:
  - {id: blocked, request: {to: 'https://worker-1:10250/healthz', from: machine/control-plane, status: none}, en: 'You have added the firewall rule', zh: '已添加防火墙规则', enFail: 'This needs the `iptables` command from the task to succeed.', zhFail: '任务里的 `iptables` 命令必须执行成功。'}
  - {id: six-for-a-minute, cel: 'deploy["web"].spec.replicas == 6', holdFor: '60s', needs: [blocked], en: 'After that, `web` has 6 replicas for a minute', zh: '之后 `web` 保持 6 个副本一分钟', enFail: 'Scale it, and wait.', zhFail: '请扩容，然后等待。'}
