# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [shipping, freight, parcels]
  app: [dispatcher, tracker, router]
  file: [events, audit, activity]
wait: '40s'
editions:
  task/1:
  - {id: sidecar, points: 2, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {initContainers: [{name: log-stream, image: 'busybox:1.36', restartPolicy: Always}]}}}}, en: '`log-stream` is an init container with the image `busybox:1.36` and the `restartPolicy` `Always`', zh: '`log-stream` 是 Init 容器，镜像为 `busybox:1.36`，`restartPolicy` 为 `Always`'}
  - {id: volume, points: 2, cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__").map(d, d.spec.template.spec).exists(p, p.volumes.exists(v, has(v.emptyDir) && p.containers.exists(c, c.name != "log-stream" && c.volumeMounts.exists(m, m.name == v.name && m.mountPath.matches("^/var/log(/app)?/?$"))) && (p.initContainers + p.containers).exists(c, c.name == "log-stream" && c.volumeMounts.exists(m, m.name == v.name))))', en: 'Both containers mount the same `emptyDir` volume, which holds the application''s `/var/log/app`', zh: '两个容器挂载同一个 `emptyDir` 卷，应用的 `/var/log/app` 位于该卷中'}
  - {id: same-command, points: 0, cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers.exists(c, c.command == start.allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].command)', en: 'The application''s command is unchanged', zh: '应用的命令没有改变'}
  - {id: streams, points: 2, needs: [volume, same-command], run: 'kubectl -n __ns__ logs deployment/__app__ -c log-stream --since=8s --tail=2', prints: 'parcel scanned', en: 'The log of `log-stream` shows the file''s latest lines', zh: '`log-stream` 的日志中有该文件最新的内容'}
  task/2:
  - sidecar
  - {id: volume, points: 2, cel: 'mountAt(allDeployments.byName("__ns__", "__app__"), "/var/log/app", "app").sources == ["emptyDir"] && containerOf(allDeployments.byName("__ns__", "__app__"), "log-stream").volumeMounts.exists(m, m.name == mountAt(allDeployments.byName("__ns__", "__app__"), "/var/log/app", "app").name)', en: 'Both containers mount the same `emptyDir` volume, which holds the application''s `/var/log/app`', zh: '两个容器挂载同一个 `emptyDir` 卷，应用的 `/var/log/app` 位于该卷中'}
  - {id: same-command, points: 0, cel: 'commandOf(allDeployments.byName("__ns__", "__app__"), "app") == commandOf(start.allDeployments.byName("__ns__", "__app__"))', en: 'The command of the container `app` is unchanged', zh: '容器 `app` 的命令没有改变'}
  - {id: rolled-out, points: 0, cel: 'isReady(allDeployments.byName("__ns__", "__app__"))', en: 'The Deployment is up to date and ready', zh: 'Deployment 已更新并就绪'}
  - {id: streams, points: 2, needs: [volume, same-command, rolled-out], run: "kubectl -n __ns__ exec deployment/__app__ -c app -- sh -c 'for n in 1 2; do echo kubarium-check-$n; done >> /var/log/app/__file__.log'\nsleep 21\nkubectl -n __ns__ logs deployment/__app__ -c log-stream | grep -o 'kubarium-check-.'\n", prints: '^kubarium-check-1\s+kubarium-check-2$', en: 'Each new line of the file appears once in the log of `log-stream`', zh: '该文件新增的每一行都在 `log-stream` 的日志中出现一次'}
