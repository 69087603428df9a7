minutes: 2
lesson: jobs-and-daemonsets
bullets: [D1.2]
version: 1.37
random: by-purpose
vary:
  name: [report, backup, cleanup]
  hour: {from: 1, to: 5}
  minute: [15, 30, 45]
title:
  en: Create a CronJob
  zh: 创建 CronJob
text:
  en: Create a CronJob `__name__` that runs the command `date` in the image `busybox:1.36`, every day at 0__hour__:__minute__. Use the cluster's time zone, UTC.
  zh: 创建名为 `__name__` 的 CronJob，每天 0__hour__:__minute__ 用镜像 `busybox:1.36` 运行命令 `date`。请使用集群的时区 UTC。
wait: 15s
goals:
  - id: job
    points: 1
    cel: >-
      containerOf(cj["__name__"]).image == "busybox:1.36" &&
      !commandOf(cj["__name__"])[0].contains(" ") &&
      commandOf(cj["__name__"]).join(" ").matches("^((/bin/)?a?sh (-[a-z]+ )+([\\s\\S]*[;&|(\\n])? *)?(exec |(/bin/)?(busybox|env) )?(/bin/)?date($|[\\s;&|)])")
    en: The CronJob `__name__` runs `date` in `busybox:1.36`
    zh: CronJob `__name__` 用 `busybox:1.36` 运行 `date`
  - id: time-zone
    points: 0
    cel: '[cj["__name__"].spec].all(s, !has(s.timeZone) || s.timeZone.matches("^(Etc/)?(UTC|UCT|GMT|Universal|Zulu)$"))'
    en: The CronJob uses the time zone UTC
    zh: CronJob 使用 UTC 时区
  - id: schedule
    points: 1
    needs: [time-zone]
    assert:
      kind: CronJob
      metadata: {name: __name__}
      spec: {schedule: '__minute__ __hour__ * * *', suspend: false}
    en: Its schedule is `__minute__ __hour__ * * *`, and it is not suspended
    zh: 它的时间表是 `__minute__ __hour__ * * *`，且没有被挂起
explanation:
  en: '`kubectl create cronjob NAME --image=IMAGE --schedule=SCHEDULE -- COMMAND` creates a CronJob. The five fields of a schedule are minute, hour, day of the month, month and day of the week.'
  zh: '`kubectl create cronjob NAME --image=IMAGE --schedule=SCHEDULE -- COMMAND` 创建 CronJob。时间表的五个字段依次是分钟、小时、日、月和星期。'
solutions:
  create:
    - kubectl create cronjob __name__ --image=busybox:1.36 --schedule='__minute__ __hour__ * * *' -- date
  shell:
    - kubectl create cronjob __name__ --image=busybox:1.36 --schedule='__minute__ 0__hour__ * * *' --dry-run=client -o yaml -- sh -c date | kubectl apply -f -
wrong:
  hourly:
    points: 1
    run:
      - kubectl create cronjob __name__ --image=busybox:1.36 --schedule='__minute__ * * * *' -- date
  prints-the-word:
    points: 1
    run:
      - kubectl create cronjob __name__ --image=busybox:1.36 --schedule='__minute__ __hour__ * * 0-6' -- sh -c 'echo date'
  other-time-zone:
    points: 1
    run:
      - kubectl create cronjob __name__ --image=busybox:1.36 --schedule='__minute__ __hour__ * * *' -- date
      - kubectl patch cronjob __name__ -p '{"spec":{"timeZone":"Asia/Shanghai"}}'
undo:
  - kubectl delete cronjob __name__
