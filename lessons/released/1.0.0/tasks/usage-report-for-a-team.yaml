# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  pods: [{busy: encoder, large: indexer, total: mixer}, {busy: mixer, large: encoder, total: indexer}, {busy: indexer, large: mixer, total: encoder}]
wait: '6s'
editions:
  task/1:
  - {id: cpu, points: 1, cel: 'machines["control-plane"].files["/opt/answers/cpu.txt"].trim() == "__pods.busy__"', en: '`cpu.txt` has `__pods.busy__`', zh: '`cpu.txt` 的内容是 `__pods.busy__`'}
  - {id: memory, points: 2, cel: 'machines["control-plane"].files["/opt/answers/memory.txt"].trim() == "__pods.large__/buffer"', en: '`memory.txt` has `__pods.large__/buffer`', zh: '`memory.txt` 的内容是 `__pods.large__/buffer`'}
  - {id: qos, points: 2, lesson: requests-and-limits, cel: 'machines["control-plane"].files["/opt/answers/qos.txt"].trim().split("\n").map(l, l.findAll("\\S+").join(" ")) == ["encoder", "indexer", "mixer"].map(n, n + " " + {"__pods.busy__": "Burstable", "__pods.large__": "BestEffort", "__pods.total__": "Guaranteed"}[n])', en: '`qos.txt` lists `encoder`, `indexer` and `mixer` with their QoS classes', zh: '`qos.txt` 列出了 `encoder`、`indexer` 和 `mixer` 及其 QoS 类'}
