# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [press, studio, gazette]
  app: [wiki, drafts, assets]
  pv: [{right: disk-a, other: disk-b}, {right: disk-b, other: disk-a}]
wait: '40s'
repair: true
editions:
  task/3:
  - {id: other-kept, about: side-effects, points: 0, cel: 'changes(start.pv["__pv.other__"]) == [] && pv["__pv.other__"].status.phase == "Released"', en: 'The volume `__pv.other__` is unchanged, and still `Released`', zh: '卷 `__pv.other__` 没有改动，仍处于 `Released` 状态'}
  - {id: bound, about: cause, points: 3, needs: [other-kept], assert: {kind: PersistentVolumeClaim, metadata: {name: __app__-recovered, namespace: __ns__}, spec: {volumeName: __pv.right__}, status: {phase: Bound}}, en: 'The claim `__app__-recovered` is bound to `__pv.right__`', zh: '申领 `__app__-recovered` 已绑定到 `__pv.right__`'}
  - {id: in-use, points: 2, cel: 'mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html").sources == ["PersistentVolumeClaim/__app__-recovered"] && isReady(allDeployments.byName("__ns__", "__app__")) && runningContainersOf(allDeployments.byName("__ns__", "__app__")).exists(c, c.files["/usr/share/nginx/html/index.html"].trim() == "production data")', en: '`__app__` uses the new claim, and has its old files in `/usr/share/nginx/html`', zh: '`__app__` 使用新的申领，且 `/usr/share/nginx/html` 中是它原有的文件'}
