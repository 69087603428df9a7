# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  name: [report, backup, cleanup]
  hour: {from: 1, to: 5}
  minute: [15, 30, 45]
wait: '15s'
editions:
  task/1:
  - {id: job, points: 1, cel: 'cj["__name__"].spec.jobTemplate.spec.template.spec.containers.exists(c, c.image == "busybox:1.36" && (c.command + c.args).exists(w, w.contains("date")))', en: 'The CronJob `__name__` runs `date` in `busybox:1.36`', zh: 'CronJob `__name__` 用 `busybox:1.36` 运行 `date`'}
  - {id: schedule, points: 1, cel: 'cj["__name__"].spec.schedule.matches("^__minute__ +0?__hour__ +[*] +[*] +[*]$")', en: 'Its schedule is `__minute__ __hour__ * * *`', zh: '它的时间表是 `__minute__ __hour__ * * *`'}
  task/2:
  - {id: job, points: 1, cel: 'containerOf(cj["__name__"]).image == "busybox:1.36" && !commandOf(cj["__name__"])[0].contains(" ") && commandOf(cj["__name__"]).join(" ").matches("^((/bin/)?a?sh (-[a-z]+ )+([\\s\\S]*[;&|(\\n])? *)?(exec |(/bin/)?(busybox|env) )?(/bin/)?date($|[\\s;&|)])")', en: 'The CronJob `__name__` runs `date` in `busybox:1.36`', zh: 'CronJob `__name__` 用 `busybox:1.36` 运行 `date`'}
  - {id: time-zone, points: 0, cel: '[cj["__name__"].spec].all(s, !has(s.timeZone) || s.timeZone.matches("^(Etc/)?(UTC|UCT|GMT|Universal|Zulu)$"))', en: 'The CronJob uses the time zone UTC', zh: 'CronJob 使用 UTC 时区'}
  - {id: schedule, points: 1, needs: [time-zone], assert: {kind: CronJob, metadata: {name: __name__}, spec: {schedule: '__minute__ __hour__ * * *', suspend: false}}, en: 'Its schedule is `__minute__ __hour__ * * *`, and it is not suspended', zh: '它的时间表是 `__minute__ __hour__ * * *`，且没有被挂起'}
