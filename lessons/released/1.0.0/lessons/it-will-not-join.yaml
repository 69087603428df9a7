# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  since-friday/1:
  - {id: first-is-in, cel: 'machines["worker-1"].kubeadm.outcome in ["done"] && no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: '`worker-1` has joined, and is `Ready`', zh: '`worker-1` 已加入，并且是 `Ready`', enFail: 'It has not joined, or is not ready yet.', zhFail: '它还没有加入，或者尚未就绪。'}
  a-twin/1:
  - {id: second-is-in, cel: 'no["worker-2"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: 'The node `worker-2` is `Ready`', zh: '节点 `worker-2` 是 `Ready`', enFail: 'No node with that name is ready yet.', zhFail: '还没有叫这个名字的就绪节点。'}
  - {id: first-stays, always: '"worker-1" in no', en: 'The node `worker-1` stays in the cluster', zh: '节点 `worker-1` 一直在集群里', enFail: 'It was deleted. Press *Restart this step*.', zhFail: '它被删除了，请点“重做这一步”。'}
  try-it-out/1:
  - {id: both-have-work, cel: '"web" in deploy && ["worker-1", "worker-2"].all(n, pods.exists(p, p.spec.nodeName == n))', holdFor: '10s', en: 'Both worker nodes have a Pod (wait ten seconds)', zh: '两个工作节点都分到了 Pod（等十秒）', enFail: 'Create the Deployment with two replicas, and wait.', zhFail: '创建两个副本的 Deployment，然后等一会儿。'}
  follow-the-trail/1:
  - {id: it-runs-there, cel: 'pods.exists(p, p.spec.nodeName == "worker-2" && p.status.containerStatuses.exists(c, c.ready))', en: 'A Pod of `web` runs on `worker-2`', zh: '`worker-2` 上有 `web` 的 Pod 在运行', enFail: 'No Pod of `web` is ready there yet.', zhFail: '那里还没有就绪的 `web` Pod。'}
  your-turn/1:
  - {id: rejoined, cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: 'The node `worker-1` is `Ready`', zh: '节点 `worker-1` 是 `Ready`', enFail: 'It has not joined, or is not ready yet. If a join failed after the preflight checks, run `kubeadm reset -f` on `worker-1` before you join again.', zhFail: '它还没有加入，或者还没有就绪。如果加入是在预检之后失败的，请先在 `worker-1` 上执行 `kubeadm reset -f`，再重新加入。'}
  - {id: checks-are-met, cel: 'machines["worker-1"].atBoot.isForwarding', en: 'After a reboot, the preflight `ERROR` does not return', zh: '重启后，预检不再报 `ERROR`', enFail: 'This is checked each time `worker-1` boots.', zhFail: '这一项在 `worker-1` 每次开机时检查。'}
  - {id: runtime-is-enabled, cel: '"/etc/systemd/system/multi-user.target.wants/containerd.service" in machines["worker-1"].files', en: 'The container runtime starts at every boot', zh: '容器运行时每次开机都会启动', enFail: 'Not yet. Check this on `worker-1`.', zhFail: '还没有做到，请到 `worker-1` 上检查。'}
  - {id: module-at-boot, cel: '"br_netfilter" in machines["worker-1"].atBoot.modules', en: 'The machine boots with what flannel needs', zh: '开机时已具备 flannel 所需的条件', enFail: 'This is checked each time `worker-1` boots.', zhFail: '这一项在 `worker-1` 每次开机时检查。'}
  - {id: runs-a-pod, cel: 'pods.exists(p, p.metadata.name.startsWith("web-") && p.spec.nodeName == "worker-1" && !p.spec.hostNetwork && p.status.containerStatuses.exists(c, c.ready))', en: 'A Pod of `web` runs on `worker-1`', zh: '`worker-1` 上有 `web` 的 Pod 在运行', enFail: 'No Pod of `web` is ready there yet.', zhFail: '那里还没有就绪的 `web` Pod。'}
  your-turn/2:
  - rejoined
  - checks-are-met
  - runtime-is-enabled
  - module-at-boot
  - {id: runs-a-pod, cel: '"kubelet" in machines["worker-1"].daemons && podsOf(deploy["web"]).exists(p, p.spec.nodeName == "worker-1" && !p.spec.hostNetwork && isReady(p))', en: 'A Pod of `web` runs on `worker-1`', zh: '`worker-1` 上有 `web` 的 Pod 在运行', enFail: 'No Pod of `web` is ready there yet.', zhFail: '那里还没有就绪的 `web` Pod。'}
