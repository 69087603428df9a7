# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  dead: 'nodes.filter(n, n.metadata.name != "control-plane" && !machines[n.metadata.name].isOn)'
editions:
  lights-out/2:
  - {id: one-worker-is-off, cel: 'machines["control-plane"].isOn && machines["worker-1"].isOn != machines["worker-2"].isOn', en: 'One worker is powered off', zh: '一个工作节点已断电', enFail: 'Exactly one worker must be off, and the other nodes on.', zhFail: '必须正好有一个工作节点断电，其他节点都开着机。'}
  - {id: cluster-has-noticed, cel: 'dead.status.conditions.exists(c, c.type == "Ready" && c.status == "Unknown")', en: 'The control plane has noticed the failure', zh: '控制平面已发现节点失联', enFail: 'After the power is cut, this takes about a minute.', zhFail: '断电后大约需要等一分钟。'}
  wait-or-act/2:
  - {id: it-stays-off, cel: '!machines[dead.metadata.name].isOn', en: 'The node is still off', zh: '节点仍处于断电状态', enFail: 'All nodes are on. Power the worker off again.', zhFail: '所有节点都开着机。请再给那个工作节点断电。'}
  - {id: three-serve, cel: 'pods.filter(p, machines[p.spec.nodeName].isOn && p.status.containerStatuses.exists(c, c.ready)).size() >= 3', en: 'Three Pods are ready on running nodes', zh: '运行中的节点上有三个就绪的 Pod', enFail: 'The Deployment `web` must ask for three Pods. Replacing them takes about five minutes. You can increase the speed in the playback bar, above the console.', zhFail: '需要有一个要求三个 Pod 的 Deployment `web`。替换 Pod 大约需要五分钟，可以在控制台上方的播放栏里调快速度。'}
