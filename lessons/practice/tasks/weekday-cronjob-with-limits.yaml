minutes: 7
lesson: jobs-and-daemonsets
bullets: [D1.2]
version: 1.37
random: by-purpose
vary:
  ns: [reports, finance, analytics]
  app: [summary, rollup, digest]
  hour: { from: 2, to: 6 }
  minute: [15, 30, 45]
  deadline: [40, 90, 120]
  keep: { from: 4, to: 6 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
wait: 20s
title: { en: Schedule a report, zh: 定时生成报告 }
text:
  en: |
    Create a CronJob `__app__` in the namespace `__ns__`. Its container uses the image `busybox:1.36`, and runs `echo report sent`.

    - It runs at 0__hour__:__minute__ UTC, the cluster's time zone, from Monday to Friday. A run is skipped if the previous one is still active.
    - It keeps __keep__ successful Jobs and 2 failed Jobs.
    - Each Job gives up after one retry, and is terminated after __deadline__ seconds in total.
    - Start one Job named `__app__-test` from the CronJob now. It must complete.
  zh: |
    在命名空间 `__ns__` 中创建 CronJob `__app__`。它的容器使用镜像 `busybox:1.36`，运行 `echo report sent`。

    - 周一至周五的 0__hour__:__minute__（UTC，即集群的时区）运行。如果上一次运行尚未结束，则跳过本次运行。
    - 保留 __keep__ 个成功的 Job 和 2 个失败的 Job。
    - 每个 Job 重试一次后仍不成功即告失败，总运行时间达到 __deadline__ 秒后被终止。
    - 立即基于该 CronJob 启动一个名为 `__app__-test` 的 Job。它必须成功完成。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
    en: CronJob
    zh: CronJob
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/job/
    en: Jobs
    zh: Job
goals:
  - id: schedule
    points: 2
    cel: >-
      cron(allCronjobs.byName("__ns__", "__app__").spec.schedule) == cron("__minute__ __hour__ * * 1-5") &&
      allCronjobs.byName("__ns__", "__app__").spec.concurrencyPolicy == "Forbid" &&
      [allCronjobs.byName("__ns__", "__app__").spec].all(s, !has(s.timeZone) || s.timeZone.matches("^(Etc/)?(UTC|GMT)$")) &&
      allCronjobs.byName("__ns__", "__app__").spec.suspend == false
    en: The CronJob runs on the schedule `__minute__ __hour__ * * 1-5` in UTC, with the `concurrencyPolicy` `Forbid`
    zh: CronJob 按 `__minute__ __hour__ * * 1-5`（UTC）运行，`concurrencyPolicy` 为 `Forbid`
  - id: history
    points: 1
    assert:
      kind: CronJob
      metadata: { name: __app__, namespace: __ns__ }
      spec: { successfulJobsHistoryLimit: __keep__, failedJobsHistoryLimit: 2 }
    en: It keeps __keep__ successful Jobs and 2 failed Jobs
    zh: 保留 __keep__ 个成功的 Job 和 2 个失败的 Job
  - id: limits
    points: 2
    assert:
      kind: CronJob
      metadata: { name: __app__, namespace: __ns__ }
      spec: { jobTemplate: { spec: { backoffLimit: 1, activeDeadlineSeconds: __deadline__ } } }
    en: Its Jobs have a `backoffLimit` of 1 and an `activeDeadlineSeconds` of __deadline__
    zh: Job 的 `backoffLimit` 为 1，`activeDeadlineSeconds` 为 __deadline__
  - id: output
    points: 0
    run: kubectl -n __ns__ logs job/__app__-test
    prints: ^report sent$
    en: The Job `__app__-test` printed `report sent`
    zh: Job `__app__-test` 输出了 `report sent`
  - id: template
    points: 0
    cel: >-
      containerOf(allCronjobs.byName("__ns__", "__app__")).image == "busybox:1.36" &&
      commandOf(allCronjobs.byName("__ns__", "__app__")).join(" ").matches("echo\\W+report\\W+sent\\W*$")
    en: The CronJob runs `echo report sent` in `busybox:1.36`
    zh: CronJob 在 `busybox:1.36` 中运行 `echo report sent`
  - id: job
    points: 2
    needs: [output, template]
    assert:
      kind: Job
      metadata: { name: __app__-test, namespace: __ns__, ownerReferences: [{ kind: CronJob, name: __app__ }] }
      spec: { template: { spec: { containers: [{ image: 'busybox:1.36' }] } } }
      status: { succeeded: 1 }
    en: The Job `__app__-test` was created from the CronJob, uses `busybox:1.36`, and has completed
    zh: Job `__app__-test` 基于该 CronJob 创建，使用 `busybox:1.36`，并已完成
explanation:
  en: |
    A CronJob has three nested `spec` fields. The schedule, the concurrency policy and the history limits belong to the CronJob; `backoffLimit` and `activeDeadlineSeconds` belong to the Job. A Pod also has `activeDeadlineSeconds`, but that limits one attempt, not the whole Job. In an exam, start from `kubectl create cronjob --dry-run=client -o yaml`, and test with `kubectl create job --from`. See [CronJob](https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/).
  zh: |
    CronJob 有三层嵌套的 `spec`。时间表、并发策略和历史记录限制属于 CronJob；`backoffLimit` 和 `activeDeadlineSeconds` 属于 Job。Pod 也有 `activeDeadlineSeconds`，但它只限制一次尝试，而不是整个 Job。考试时可以先用 `kubectl create cronjob --dry-run=client -o yaml` 生成清单，再用 `kubectl create job --from` 测试。参见 [CronJob](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/cron-jobs/)。
solutions:
  manifest:
    - |
      k apply -f - <<EOF
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: __app__, namespace: __ns__}
      spec:
        schedule: "__minute__ __hour__ * * 1-5"
        concurrencyPolicy: Forbid
        successfulJobsHistoryLimit: __keep__
        failedJobsHistoryLimit: 2
        jobTemplate:
          spec:
            backoffLimit: 1
            activeDeadlineSeconds: __deadline__
            template:
              spec:
                restartPolicy: Never
                containers:
                - name: report
                  image: busybox:1.36
                  command: [echo, report sent]
      EOF
    - k -n __ns__ create job __app__-test --from=cronjob/__app__
    - k -n __ns__ wait job __app__-test --for=condition=Complete
  commands:
    - k -n __ns__ create cronjob __app__ --image=busybox:1.36 --schedule='__minute__ 0__hour__ * * MON-FRI' -- sh -c 'echo report sent'
    - >-
      k -n __ns__ patch cronjob __app__ -p '{"spec":{"concurrencyPolicy":"Forbid","successfulJobsHistoryLimit":__keep__,"failedJobsHistoryLimit":2,
      "jobTemplate":{"spec":{"backoffLimit":1,"activeDeadlineSeconds":__deadline__}}}}'
    - k -n __ns__ create job __app__-test --from=cj/__app__
wrong:
  deadline-on-the-pod:
    points: 5
    run:
      - k -n __ns__ create cronjob __app__ --image=busybox:1.36 --schedule='__minute__ __hour__ * * 1-5' -- echo report sent
      - >-
        k -n __ns__ patch cronjob __app__ -p '{"spec":{"concurrencyPolicy":"Forbid","successfulJobsHistoryLimit":__keep__,"failedJobsHistoryLimit":2,
        "jobTemplate":{"spec":{"backoffLimit":1,"template":{"spec":{"activeDeadlineSeconds":__deadline__}}}}}}'
      - k -n __ns__ create job __app__-test --from=cronjob/__app__
  separate-job:
    points: 0
    run:
      - k -n __ns__ create cronjob __app__ --image=busybox:1.36 --schedule='__minute__ __hour__ * * *' -- echo report sent
      - k -n __ns__ create job __app__-test --image=busybox:1.36 -- echo report sent
undo:
  - k -n __ns__ delete cronjob __app__
