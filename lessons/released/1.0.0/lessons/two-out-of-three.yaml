# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'ha@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  leader: 'machines.filter(m, machines[m].raft.role == "leader")'
  members: 'machines.filter(m, m.startsWith("control-plane") && machines[m].isOn).size()'
  running: 'machines.filter(m, "etcd" in machines[m].daemons).size()'
editions:
  a-dead-leader/1:
  - {id: leader-is-off, cel: '!machines[start.leader].isOn', en: 'The leader''s machine is off', zh: '领导者所在的机器已关机', enFail: 'The machine itself must lose power: use the button in the task. No kubectl command turns a machine off.', zhFail: '必须让机器本身断电：请用任务里的按钮。kubectl 命令不能关闭机器。'}
  - {id: the-others-have-noticed, cel: 'machines.exists(m, m != start.leader && machines[m].raft.role == "leader")', en: 'The other members have reacted', zh: '其他成员已作出反应', enFail: 'They react a few seconds after the leader stops.', zhFail: '领导者停止几秒后，它们才会作出反应。'}
  business-as-usual/1:
  - {id: it-is-written, cel: 'members in [2] && nodes.exists(n, "mood" in n.metadata.labels)', en: 'A node gets the label `mood` while one member is off', zh: '在一个成员关机时，节点加上了标签 `mood`', enFail: 'Set the label while exactly two control plane nodes are on.', zhFail: '请在恰好两个控制平面节点开机时设置标签。'}
  the-last-one/1:
  - {id: one-is-left, cel: 'members == 1', en: 'Only one control plane node is on', zh: '只有一个控制平面节点开着', enFail: 'Exactly two of the three must be off.', zhFail: '三个之中必须恰好有两个关机。'}
  - {id: page-answers, traffic: {to: svc/web, success: '>0'}, needs: [one-is-left], en: 'After that, the application answers a request', zh: '之后应用响应了一次请求', enFail: 'Request the page after the second node is off.', zhFail: '请在第二个节点关机之后再请求页面。'}
  a-majority/1:
  - {id: somebody-leads, cel: 'machines.exists(m, machines[m].raft.role == "leader") && members >= 2', en: 'etcd has a quorum and a leader', zh: 'etcd 达到法定人数，并且有领导者', enFail: 'Too few members run, or they are still starting.', zhFail: '运行中的成员太少，或者它们还在启动。'}
  your-turn/1:
  - {id: quorum-is-back, cel: 'machines.exists(m, machines[m].raft.role == "leader") && running >= 2', en: 'etcd has a quorum and a leader', zh: 'etcd 达到法定人数，并且有领导者', enFail: 'At least two members must run and reach each other. An election then takes a few seconds.', zhFail: '至少要有两个成员在运行，并且能互相连通。之后的选举需要几秒钟。'}
  - {id: all-members-run, cel: 'machines.filter(m, machines[m].raft.role in ["leader", "follower"]).size() == 3', en: 'All three etcd members run', zh: 'etcd 的三个成员都在运行', enFail: 'A machine has no running etcd container. `crictl ps` on each shows which.', zhFail: '有机器上没有运行中的 etcd 容器，逐台执行 `crictl ps` 就能找到。'}
  - {id: starts-at-boot, cel: '[1, 2, 3].all(n, "/etc/systemd/system/multi-user.target.wants/kubelet.service" in machines["control-plane-" + string(n)].files)', en: 'The services that etcd needs start at boot', zh: 'etcd 所需的系统服务都会开机启动', enFail: 'Check them on each machine with `systemctl status`. Starting a service does not enable it.', zhFail: '请在每台机器上用 `systemctl status` 检查。启动一个服务并不会让它开机自启。'}
  - {id: web-is-scaled, assert: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 3}}, en: '`web` has 3 ready replicas', zh: '`web` 有 3 个就绪的副本', enFail: 'Scale it once kubectl answers, and wait for the new Pod.', zhFail: '等 kubectl 恢复响应后再扩容，然后等新 Pod 就绪。'}
