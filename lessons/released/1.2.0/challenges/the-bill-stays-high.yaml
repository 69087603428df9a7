# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'cloud@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  pool: 'custom["NodePool"]'
editions:
  mend/1:
  - {id: three-nodes, cel: 'pool.status.desired == 3 && size(nodes) == 3 && pool.spec.autoscaling.enabled && pool.spec.autoscaling.max >= 6', en: 'The pool has 3 nodes, and may still grow to 6 (allow two minutes)', zh: '节点池有 3 个节点，且仍可扩到 6 个（可能需要两分钟）', enFail: '', zhFail: ''}
  - {id: ready, cel: 'deploy["web"].spec.replicas == 10 && deploy["web"].status.replicas == 10 && deploy["web"].status.updatedReplicas == 10 && deploy["web"].status.readyReplicas == 10', holdFor: '4s', en: '`web` is ready: `10/10`', zh: '`web` 已就绪：`10/10`', enFail: '', zhFail: ''}
  - {id: next-time, about: cause, cel: '[deploy["web"].spec.template.metadata.annotations].all(a, a.exists(k, k == "cluster-autoscaler.kubernetes.io/safe-to-evict" && a[k] == "true") || !a.exists(k, k == "cluster-autoscaler.kubernetes.io/safe-to-evict" && a[k] == "false") && podSpecOf(deploy["web"]).volumes.all(v, !has(v.hostPath) && (!has(v.emptyDir) || v.emptyDir.medium == "Memory") || a.exists(k, k == "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" && v.name in a[k].split(","))))', en: 'The pool will also shrink by itself after the next sale', zh: '下一次促销过后，节点池也能自行缩小', enFail: '', zhFail: ''}
  - {id: same-application, about: side-effects, cel: 'mountAt(deploy["web"], "/logs", "log-agent").name != "" && mountAt(deploy["web"], "/logs", "log-agent").name == mountAt(deploy["web"], "/var/log/nginx", "nginx").name', en: '`log-agent` can still read the log of nginx', zh: '`log-agent` 仍能读取 nginx 的日志', enFail: '', zhFail: ''}
