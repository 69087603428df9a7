minutes: 6
lesson: jobs-and-daemonsets
bullets: [D1.2]
version: 1.37
random: by-purpose
vary:
  ns: [media, archive, studio]
  job: [thumbnails, transcode, checksums]
  completions: { from: 4, to: 6 }
  parallelism: { from: 2, to: 3 }
  deadline: [{ minutes: 2, seconds: 120 }, { minutes: 3, seconds: 180 }, { minutes: 5, seconds: 300 }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
run:
  - kubectl -n __ns__ create job __job__ --image=busybox:1.36 -- sh -c 'sleep 2; echo batch processed'
until: 'allJobs.exists(j, j.status.succeeded == 1)'
wait: 40s
title: { en: Run a Job in parallel, zh: 并行运行 Job }
text:
  en: |
    The Job `__job__` in the namespace `__ns__` was a trial run with one Pod. Run it again with the same name, image and command, and let it complete.

    - It needs __completions__ successful Pods, and runs __parallelism__ at a time.
    - It fails if the whole Job takes longer than __deadline.minutes__ minutes, or after 2 retries.
    - Its Pods have the label `run=full`.
  zh: |
    命名空间 `__ns__` 中的 Job `__job__` 是只有一个 Pod 的试运行。请用相同的名称、镜像和命令再运行一次，并让它完成。

    - 需要 __completions__ 个 Pod 成功结束，每次同时运行 __parallelism__ 个。
    - 整个 Job 的运行时间超过 __deadline.minutes__ 分钟，或重试 2 次后仍不成功，即告失败。
    - 它的 Pod 带有标签 `run=full`。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/job/
    en: Jobs
    zh: Job
goals:
  - id: same-work
    points: 0
    cel: >-
      commandOf(allJobs.byName("__ns__", "__job__")).join("|").matches(
      "^(/bin/)?sh[|]-c[|]sleep 2 *[;\\n]\\s*echo ['\"]?batch processed['\"]?;?\\s*$")
    en: The Job still runs `sleep 2; echo batch processed` in `sh`
    zh: Job 仍然用 `sh` 运行 `sleep 2; echo batch processed`
  - id: completed
    points: 3
    needs: [same-work]
    assert:
      kind: Job
      metadata: { name: __job__, namespace: __ns__ }
      spec:
        completions: __completions__
        parallelism: __parallelism__
        template: { spec: { containers: [{ image: 'busybox:1.36' }] } }
      status: { succeeded: __completions__ }
    en: The Job has completed __completions__ Pods of `busybox:1.36`, __parallelism__ at a time
    zh: Job 已完成 __completions__ 个 `busybox:1.36` 的 Pod，并行数为 __parallelism__
  - id: gives-up
    points: 2
    assert:
      kind: Job
      metadata: { name: __job__, namespace: __ns__ }
      spec: { activeDeadlineSeconds: __deadline.seconds__, backoffLimit: 2 }
    en: The Job's `activeDeadlineSeconds` is __deadline.seconds__, and its `backoffLimit` is 2
    zh: Job 的 `activeDeadlineSeconds` 为 __deadline.seconds__，`backoffLimit` 为 2
  - id: label
    points: 1
    assert:
      kind: Job
      metadata: { name: __job__, namespace: __ns__ }
      spec: { template: { metadata: { labels: { run: full } } } }
    en: The Job's Pod template has the label `run=full`
    zh: Job 的 Pod 模板带有标签 `run=full`
explanation:
  en: |
    A Job's `completions` and Pod template cannot be changed here, so delete the Job and create it again. An exported Job contains a generated selector and labels that the API server rejects in a new one; it is quicker to start from `kubectl create job --dry-run=client -o yaml`. `activeDeadlineSeconds` exists in both the Job's spec and the Pod's, and only the first limits the whole Job. Labels for the Pods belong in the template. Save the generated manifest to a file, and add these fields in vim. See [Jobs](https://kubernetes.io/docs/concepts/workloads/controllers/job/).
  zh: |
    这个 Job 的 `completions` 和 Pod 模板都不能修改，所以要删除后重新创建。导出的 Job 含有自动生成的选择算符和标签，用它新建会被 API 服务器拒绝；从 `kubectl create job --dry-run=client -o yaml` 开始会更快。Job 和 Pod 的规约中都有 `activeDeadlineSeconds`，只有前者限制整个 Job。Pod 的标签要写在模板里。把生成的清单存入文件，再用 vim 补上这些字段。参阅 [Job](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/job/)。
solutions:
  manifest:
    - k -n __ns__ describe job __job__
    - k -n __ns__ delete job __job__
    - |
      k apply -f - <<EOF
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: __job__
        namespace: __ns__
      spec:
        completions: __completions__
        parallelism: __parallelism__
        activeDeadlineSeconds: __deadline.seconds__
        backoffLimit: 2
        template:
          metadata:
            labels:
              run: full
          spec:
            restartPolicy: Never
            containers:
            - name: __job__
              image: busybox:1.36
              command: [sh, -c, 'sleep 2; echo batch processed']
      EOF
  force-replace:
    - k -n __ns__ create job __job__ --image=busybox:1.36 --dry-run=client -o yaml -- sh -c 'sleep 2; echo batch processed' > job.yaml
    - >-
      k patch --local -f job.yaml --type=merge -o yaml -p '{"spec":{"completions":__completions__,"parallelism":__parallelism__,"backoffLimit":2,
      "activeDeadlineSeconds":__deadline.seconds__,"template":{"metadata":{"labels":{"run":"full"}}}}}' > full.yaml
    - k replace --force -f full.yaml
wrong:
  fields-at-the-wrong-level:
    points: 3
    run:
      - k -n __ns__ delete job __job__
      - >-
        echo '{"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"__job__","labels":{"run":"full"}},"spec":{"completions":__completions__,"parallelism":__parallelism__,"backoffLimit":2,
        "template":{"spec":{"activeDeadlineSeconds":__deadline.seconds__,"restartPolicy":"Never","containers":[{"name":"c","image":"busybox:1.36","command":["sh","-c","sleep 2; echo batch processed"]}]}}}}'
        | k -n __ns__ create -f -
  patched-in-place:
    points: 0
    run:
      - k -n __ns__ patch job __job__ -p '{"spec":{"completions":__completions__,"parallelism":__parallelism__}}'
undo:
  - k -n __ns__ delete job __job__
