# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [{failing: north, second: south, third: west}, {failing: south, second: west, third: north}, {failing: west, second: north, third: south}]
  app: [importer, notifier, converter]
  code: {from: 4101, to: 4199}
wait: '10s'
editions:
  task/1:
  - {id: pod, points: 1, cel: 'machines["control-plane"].files["/opt/answers/pod.txt"].trim() == "__ns.failing__/__app__"', en: '`pod.txt` contains `__ns.failing__/__app__`', zh: '`pod.txt` 的内容是 `__ns.failing__/__app__`'}
  - {id: log, points: 2, cel: 'machines["control-plane"].files["/opt/answers/container.log"].contains("FATAL E__code__") && machines["control-plane"].files["/opt/answers/container.log"].contains("Loading the licence") && !machines["control-plane"].files["/opt/answers/container.log"].contains("Proxy started")', en: '`container.log` has both lines of the container `worker`, and nothing from `proxy`', zh: '`container.log` 中有容器 `worker` 的两行日志，没有 `proxy` 的日志'}
  - {id: events, points: 2, cel: 'machines["control-plane"].files["/opt/answers/events.txt"].matches("Back-off\\s+restarting\\s+failed\\s+container\\s+worker") && !machines["control-plane"].files["/opt/answers/events.txt"].matches("mailer|migration|1.36-rc|__ns.second__/")', en: '`events.txt` has the events of that Pod, including `Back-off restarting failed container`, and no others', zh: '`events.txt` 中只有该 Pod 的事件，其中包括 `Back-off restarting failed container`'}
  task/2:
  - pod
  - {id: log, points: 2, cel: 'machines["control-plane"].files["/opt/answers/container.log"].findAll("Proxy started|Loading the licence|FATAL E[0-9]+: the licence has expired") == ["Loading the licence", "FATAL E__code__: the licence has expired"]', en: '`container.log` has both lines of one run of the container `worker`, and nothing from `proxy`', zh: '`container.log` 中有容器 `worker` 某一次运行的两行日志，没有 `proxy` 的日志'}
  - {id: events, points: 2, cel: 'machines["control-plane"].files["/opt/answers/events.txt"].matches("Back-off\\s+restarting\\s+failed\\s+container\\s+worker") && machines["control-plane"].files["/opt/answers/events.txt"].matches("already\\s+present") && machines["control-plane"].files["/opt/answers/events.txt"].matches("Created\\s+container|Container\\s+created") && machines["control-plane"].files["/opt/answers/events.txt"].findAll("assigned\\s+\\S+").all(m, m.endsWith("__ns.failing__/__app__")) && !machines["control-plane"].files["/opt/answers/events.txt"].matches("mailer|migration|1.36-rc|__ns.second__/")', en: '`events.txt` has the normal events and the warnings of that Pod, including `Back-off restarting failed container`, and no others', zh: '`events.txt` 中只有该 Pod 的普通事件和警告事件，其中包括 `Back-off restarting failed container`'}
