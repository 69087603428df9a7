# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [reports, finance, analytics]
  app: [summary, rollup, digest]
  hour: {from: 2, to: 6}
  minute: [15, 30, 45]
  deadline: [40, 90, 120]
  keep: {from: 4, to: 6}
wait: '20s'
editions:
  task/1:
  - {id: schedule, points: 2, cel: 'allCronjobs.filter(c, c.metadata.namespace == "__ns__" && c.metadata.name == "__app__")[0].spec.schedule.matches( "(?i)^ *__minute__ +0?__hour__ +[*?] +[*] +(1-5|mon-fri|1,2,3,4,5|mon,tue,wed,thu,fri) *$") && allCronjobs.filter(c, c.metadata.namespace == "__ns__" && c.metadata.name == "__app__")[0].spec.concurrencyPolicy == "Forbid" && allCronjobs.filter(c, c.metadata.namespace == "__ns__" && c.metadata.name == "__app__")[0].spec.suspend == false', en: 'The CronJob runs on the schedule `__minute__ __hour__ * * 1-5`, with the `concurrencyPolicy` `Forbid`', zh: 'CronJob 按 `__minute__ __hour__ * * 1-5` 运行，`concurrencyPolicy` 为 `Forbid`'}
  - {id: history, points: 1, assert: {kind: CronJob, metadata: {name: __app__, namespace: __ns__}, spec: {successfulJobsHistoryLimit: __keep__, failedJobsHistoryLimit: 2}}, en: 'It keeps __keep__ successful Jobs and 2 failed Jobs', zh: '保留 __keep__ 个成功的 Job 和 2 个失败的 Job'}
  - {id: limits, points: 2, assert: {kind: CronJob, metadata: {name: __app__, namespace: __ns__}, spec: {jobTemplate: {spec: {backoffLimit: 1, activeDeadlineSeconds: __deadline__}}}}, en: 'Its Jobs have a `backoffLimit` of 1 and an `activeDeadlineSeconds` of __deadline__', zh: 'Job 的 `backoffLimit` 为 1，`activeDeadlineSeconds` 为 __deadline__'}
  - {id: output, points: 0, run: 'kubectl -n __ns__ logs job/__app__-test', prints: 'report sent', en: 'The Job `__app__-test` printed `report sent`', zh: 'Job `__app__-test` 输出了 `report sent`'}
  - {id: job, points: 2, needs: [output], assert: {kind: Job, metadata: {name: __app__-test, namespace: __ns__, ownerReferences: [{kind: CronJob, name: __app__}]}, spec: {template: {spec: {containers: [{image: 'busybox:1.36'}]}}}, status: {succeeded: 1}}, en: 'The Job `__app__-test` was created from the CronJob, uses `busybox:1.36`, and has completed', zh: 'Job `__app__-test` 基于该 CronJob 创建，使用 `busybox:1.36`，并已完成'}
  task/2:
  - {id: schedule, points: 2, cel: 'cron(allCronjobs.byName("__ns__", "__app__").spec.schedule) == cron("__minute__ __hour__ * * 1-5") && allCronjobs.byName("__ns__", "__app__").spec.concurrencyPolicy == "Forbid" && [allCronjobs.byName("__ns__", "__app__").spec].all(s, !has(s.timeZone) || s.timeZone.matches("^(Etc/)?(UTC|GMT)$")) && allCronjobs.byName("__ns__", "__app__").spec.suspend == false', en: 'The CronJob runs on the schedule `__minute__ __hour__ * * 1-5` in UTC, with the `concurrencyPolicy` `Forbid`', zh: 'CronJob 按 `__minute__ __hour__ * * 1-5`（UTC）运行，`concurrencyPolicy` 为 `Forbid`'}
  - history
  - limits
  - {id: output, points: 0, run: 'kubectl -n __ns__ logs job/__app__-test', prints: '^report sent$', en: 'The Job `__app__-test` printed `report sent`', zh: 'Job `__app__-test` 输出了 `report sent`'}
  - {id: template, points: 0, cel: 'containerOf(allCronjobs.byName("__ns__", "__app__")).image == "busybox:1.36" && commandOf(allCronjobs.byName("__ns__", "__app__")).join(" ").matches("echo\\W+report\\W+sent\\W*$")', en: 'The CronJob runs `echo report sent` in `busybox:1.36`', zh: 'CronJob 在 `busybox:1.36` 中运行 `echo report sent`'}
  - {id: job, points: 2, needs: [output, template], assert: {kind: Job, metadata: {name: __app__-test, namespace: __ns__, ownerReferences: [{kind: CronJob, name: __app__}]}, spec: {template: {spec: {containers: [{image: 'busybox:1.36'}]}}}, status: {succeeded: 1}}, en: 'The Job `__app__-test` was created from the CronJob, uses `busybox:1.36`, and has completed', zh: 'Job `__app__-test` 基于该 CronJob 创建，使用 `busybox:1.36`，并已完成'}
