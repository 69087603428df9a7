# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [telemetry, metering, tracking]
  pod: [collector, receiver, intake]
  batch: {from: 120, to: 870}
wait: '10s'
editions:
  task/1:
  - {id: same-pod, points: 0, cel: 'allPods.filter(p, p.metadata.namespace == "__ns__" && p.metadata.name == "__pod__")[0].metadata.uid == start.allPods.filter(p, p.metadata.name == "__pod__")[0].metadata.uid', en: 'The Pod was not replaced', zh: 'Pod 未被替换'}
  - {id: crash-log, points: 2, needs: [same-pod], lesson: logs-and-events, cel: 'machines["control-plane"].files["/opt/answers/crash.log"].findAll("(INFO|FATAL) [a-z]+") == ["INFO uploading", "FATAL batch"] && machines["control-plane"].files["/opt/answers/crash.log"].matches("batch __batch__ has a wrong checksum: [0-9a-f]{8}")', en: '`crash.log` has the previous log of `uploader`, and not its current one', zh: '`crash.log` 中是 `uploader` 上一次运行的日志，不含当前的日志'}
  - {id: ephemeral-container, points: 1, needs: [same-pod], assert: {kind: Pod, metadata: {name: __pod__, namespace: __ns__}, spec: {ephemeralContainers: [{image: 'busybox:1.36', targetContainerName: server}]}}, en: 'The Pod has an ephemeral container with `busybox:1.36` that targets `server`', zh: 'Pod 有一个镜像为 `busybox:1.36`、以 `server` 为目标的临时容器'}
  - {id: instance, points: 2, needs: [same-pod], cel: 'machines["control-plane"].files["/opt/answers/instance.txt"].trim() == containers.filter(c, c.pod == "__pod__" && c.name == "server")[0].files["/var/lib/server/instance-id"].trim()', en: '`instance.txt` has the content of `/var/lib/server/instance-id`', zh: '`instance.txt` 中是 `/var/lib/server/instance-id` 的内容'}
