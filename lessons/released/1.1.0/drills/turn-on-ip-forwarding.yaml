# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [worker-1, worker-2]
wait: '15s'
editions:
  task/1:
  - {id: now, points: 1, run: 'ssh __node__ sysctl net.ipv4.ip_forward', prints: 'ip_forward = 1', en: '`net.ipv4.ip_forward` is 1', zh: '`net.ipv4.ip_forward` 为 1'}
  - {id: configured, points: 1, run: 'ssh __node__ "sysctl -w net.ipv4.ip_forward=0 > /dev/null; sysctl --system > /dev/null; sysctl net.ipv4.ip_forward"', prints: 'ip_forward = 1', en: 'The sysctl files that are read at boot set it to 1', zh: '开机时读取的 sysctl 配置文件把它设为 1'}
