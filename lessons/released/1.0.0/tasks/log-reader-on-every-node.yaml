# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [logging, telemetry, inventory]
  name: [log-reader, collector, shipper]
  node: [worker-1, worker-2]
wait: '20s'
editions:
  task/1:
  - {id: taints-kept, points: 0, cel: 'size(no["control-plane"].spec.taints) == 1 && size(no["__node__"].spec.taints) == 1', en: '`control-plane` and `__node__` still have their taints', zh: '`control-plane` 和 `__node__` 上的污点仍然保留'}
  - {id: command, points: 0, cel: 'allDaemonsets.exists(d, d.metadata.name == "__name__" && d.spec.template.spec.containers.exists(c, (c.command + c.args).exists(word, word.contains("infinity"))))', en: 'The container runs `sleep infinity`', zh: '容器运行的是 `sleep infinity`'}
  - {id: everywhere, points: 3, needs: [taints-kept, command], lesson: affinity-and-taints, assert: {kind: DaemonSet, metadata: {name: __name__, namespace: __ns__}, spec: {template: {spec: {containers: [{image: 'busybox:1.36'}]}}}, status: {numberReady: 3}}, en: 'The DaemonSet `__name__` has 3 ready Pods with the image `busybox:1.36`', zh: 'DaemonSet `__name__` 有 3 个使用镜像 `busybox:1.36` 的就绪 Pod'}
  - {id: mount, points: 2, lesson: persistent-volumes, cel: 'allDaemonsets.exists(d, d.metadata.name == "__name__" && d.metadata.namespace == "__ns__" && d.spec.template.spec.containers.exists(c, c.volumeMounts.exists(m, m.mountPath in ["/host/log", "/host/log/"] && m.readOnly && d.spec.template.spec.volumes.exists(v, v.name == m.name && has(v.hostPath) && v.hostPath.path in ["/var/log", "/var/log/"]))))', en: 'The `hostPath` volume `/var/log` is mounted read-only at `/host/log`', zh: '`hostPath` 卷 `/var/log` 以只读方式挂载在 `/host/log`'}
  task/2:
  - {id: taints-kept, points: 0, cel: 'changes(start.nodes) == []', en: 'The nodes are unchanged, including their taints', zh: '各节点及其污点没有改动'}
  - {id: command, points: 0, cel: 'allDaemonsets.exists(d, d.metadata.name == "__name__" && d.metadata.namespace == "__ns__" && podSpecOf(d).containers.exists(c, c.image == "busybox:1.36" && commandOf(d, c.name).join(" ").trim().matches("^([a-z/]*busybox )?([a-z/]*sh (-[a-z-]+ )+(exec )?)?([a-z/]*/)?sleep +infinity;?$")))', en: 'The container runs `sleep infinity` in the image `busybox:1.36`', zh: '容器用镜像 `busybox:1.36` 运行 `sleep infinity`'}
  - {id: everywhere, points: 3, needs: [taints-kept, command], lesson: affinity-and-taints, cel: 'isReady(allDaemonsets.byName("__ns__", "__name__"), 3)', en: 'The DaemonSet `__name__` has an updated and ready Pod on all 3 nodes', zh: 'DaemonSet `__name__` 在 3 个节点上都有已更新且就绪的 Pod'}
  - {id: mount, points: 2, lesson: persistent-volumes, cel: 'allDaemonsets.exists(d, d.metadata.name == "__name__" && d.metadata.namespace == "__ns__" && podSpecOf(d).containers.exists(c, mountAt(d, "/host/log", c.name).sources.map(source, cleanPath(source + "/" + mountAt(d, "/host/log", c.name).subPath)) == ["hostPath/var/log"] && mountAt(d, "/host/log", c.name).readOnly))', en: 'The `hostPath` volume `/var/log` is mounted read-only at `/host/log`', zh: '`hostPath` 卷 `/var/log` 以只读方式挂载在 `/host/log`'}
