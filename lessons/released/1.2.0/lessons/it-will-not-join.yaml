# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'prepared@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  follow-the-trail/2:
  - {id: it-runs-there, cel: 'pods.exists(p, p.spec.nodeName == "worker-2" && p.status.containerStatuses.exists(c, c.ready))', en: 'A Pod of `web` runs on `worker-2`', zh: '`worker-2` 上有 `web` 的 Pod 在运行', enFail: 'No Pod of `web` is ready there yet. Pods do not move, so create more once the node is ready.', zhFail: '那里还没有就绪的 `web` Pod。'}
  your-turn/3:
  - {id: rejoined, cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: 'The node `worker-1` is `Ready`', zh: '节点 `worker-1` 是 `Ready`', enFail: 'It has not joined, or is not ready yet. If a join failed after the preflight checks, run `kubeadm reset -f` on `worker-1` before you join again.', zhFail: '它还没有加入，或者还没有就绪。如果加入是在预检之后失败的，请先在 `worker-1` 上执行 `kubeadm reset -f`，再重新加入。'}
  - {id: checks-are-met, cel: 'machines["worker-1"].atBoot.isForwarding', en: 'After a reboot, the preflight `ERROR` does not return', zh: '重启后，预检不再报 `ERROR`', enFail: 'This is checked each time `worker-1` boots.', zhFail: '这一项在 `worker-1` 每次开机时检查。'}
  - {id: runtime-is-enabled, cel: '"/etc/systemd/system/multi-user.target.wants/containerd.service" in machines["worker-1"].files', en: 'The container runtime starts at every boot', zh: '容器运行时每次开机都会启动', enFail: 'Not yet. Check this on `worker-1`.', zhFail: '还没有做到，请到 `worker-1` 上检查。'}
  - {id: module-at-boot, cel: '"br_netfilter" in machines["worker-1"].atBoot.modules', en: 'The machine boots with what flannel needs', zh: '开机时已具备 flannel 所需的条件', enFail: 'This is checked each time `worker-1` boots.', zhFail: '这一项在 `worker-1` 每次开机时检查。'}
  - {id: runs-a-pod, cel: '"kubelet" in machines["worker-1"].daemons && podsOf(deploy["web"]).exists(p, p.spec.nodeName == "worker-1" && !p.spec.hostNetwork && isReady(p))', en: 'A Pod of `web` runs on `worker-1`', zh: '`worker-1` 上有 `web` 的 Pod 在运行', enFail: 'No Pod of `web` is ready there yet.', zhFail: '那里还没有就绪的 `web` Pod。Pod 不会自己迁移，请等节点就绪后再多创建几个。'}
