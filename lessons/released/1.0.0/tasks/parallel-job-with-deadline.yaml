# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [media, archive, studio]
  job: [thumbnails, transcode, checksums]
  completions: {from: 4, to: 6}
  parallelism: {from: 2, to: 3}
  deadline: [{minutes: 2, seconds: 120}, {minutes: 3, seconds: 180}, {minutes: 5, seconds: 300}]
wait: '40s'
editions:
  task/1:
  - {id: same-work, points: 0, run: 'kubectl -n __ns__ logs job/__job__', prints: 'batch processed', en: 'The Job''s Pods still print `batch processed`', zh: 'Job 的 Pod 仍然输出 `batch processed`'}
  - {id: completed, points: 3, needs: [same-work], assert: {kind: Job, metadata: {name: __job__, namespace: __ns__}, spec: {completions: __completions__, parallelism: __parallelism__, template: {spec: {containers: [{image: 'busybox:1.36'}]}}}, status: {succeeded: __completions__}}, en: 'The Job has completed __completions__ Pods of `busybox:1.36`, __parallelism__ at a time', zh: 'Job 已完成 __completions__ 个 `busybox:1.36` 的 Pod，并行数为 __parallelism__'}
  - {id: gives-up, points: 2, assert: {kind: Job, metadata: {name: __job__, namespace: __ns__}, spec: {activeDeadlineSeconds: __deadline.seconds__, backoffLimit: 2}}, en: 'The Job''s `activeDeadlineSeconds` is __deadline.seconds__, and its `backoffLimit` is 2', zh: 'Job 的 `activeDeadlineSeconds` 为 __deadline.seconds__，`backoffLimit` 为 2'}
  - {id: label, points: 1, assert: {kind: Job, metadata: {name: __job__, namespace: __ns__}, spec: {template: {metadata: {labels: {run: full}}}}}, en: 'The Job''s Pod template has the label `run=full`', zh: 'Job 的 Pod 模板带有标签 `run=full`'}
  task/2:
  - {id: same-work, points: 0, cel: 'commandOf(allJobs.byName("__ns__", "__job__")).join("|").matches( "^(/bin/)?sh[|]-c[|]sleep 2 *[;\\n]\\s*echo [''\"]?batch processed[''\"]?;?\\s*$")', en: 'The Job still runs `sleep 2; echo batch processed` in `sh`', zh: 'Job 仍然用 `sh` 运行 `sleep 2; echo batch processed`'}
  - completed
  - gives-up
  - label
