# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  pod: [{busy: shop, calm: wiki}, {busy: wiki, calm: blog}, {busy: blog, calm: forum}]
wait: '15s'
editions:
  task/1:
  - {id: pod, points: 1, cel: 'files["pod.txt"].trim() == "__pod.busy__"', en: '`pod.txt` has the name of the Pod that uses the most CPU', zh: '`pod.txt` 的内容是 CPU 用量最高的 Pod 的名称'}
