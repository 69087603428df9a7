# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  pod: [{busy: encoder, calm: mailer, other: crawler}, {busy: mailer, calm: crawler, other: encoder}, {busy: crawler, calm: encoder, other: mailer}]
  container: [{big: index, small: query}, {big: query, small: index}]
wait: '10s'
editions:
  task/1:
  - {id: cpu, points: 2, cel: 'machines["control-plane"].files["/opt/answers/cpu.txt"].trim() == "__pod.busy__"', en: '`/opt/answers/cpu.txt` has `__pod.busy__`', zh: '`/opt/answers/cpu.txt` 的内容是 `__pod.busy__`'}
  - {id: memory, points: 2, cel: 'machines["control-plane"].files["/opt/answers/memory.txt"].trim() == "search/__container.big__"', en: '`/opt/answers/memory.txt` has `search/__container.big__`', zh: '`/opt/answers/memory.txt` 的内容是 `search/__container.big__`'}
