# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  door: 'services.filter(s, s.metadata.name != "kubernetes")'
  address: door.spec.clusterIP
  pinger: 'pods.filter(p, p.spec.containers[0].args.exists(a, a.contains("ping")) && p.spec.containers[0].args.exists(a, a.contains(door.metadata.name) || a.contains(address)))'
  guest: 'pods.filter(p, p.spec.containers[0].args.exists(a, a.contains("wget")) && !p.spec.containers[0].args.exists(a, a.matches("(^| )-q?0")) && p.spec.containers[0].args.exists(a, a.contains(door.metadata.name) || a.contains(address)))'
editions:
  ring-the-bell/2:
  - {id: pinged, cel: 'pinger.status.containerStatuses.exists(c, has(c.state.terminated))', en: 'A Pod has pinged the Service', zh: '有一个 Pod 对 Service 执行了 `ping`', enFail: 'No such Pod has finished yet. The ping takes about ten seconds.', zhFail: '还没有这样的 Pod 运行结束。`ping` 大约需要十秒。'}
  - {id: asked-for-the-page, cel: 'guest.status.containerStatuses.exists(c, has(c.state.terminated))', en: 'A Pod has run `wget` on the Service', zh: '有一个 Pod 对 Service 执行了 `wget`', enFail: 'No such Pod has finished yet.', zhFail: '还没有这样的 Pod 运行结束。'}
