minutes: 4
lesson: logs-and-events
bullets: [A2.4]
version: 1.37
random: by-purpose
vary:
  ns: [shipping, returns, booking]
  pod: [dispatch, tracker, planner]
  container: [{ bad: writer, good: reader }, { bad: reader, good: writer }]
  code: { from: 3, to: 9 }
  job: { from: 410, to: 890 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: ConfigMap
    metadata: { name: scripts, namespace: __ns__ }
    data:
      __container.good__: |
        echo "INFO starting"
        echo "ERROR cache is empty"
        echo "INFO cache filled"
        exec sleep infinity
      __container.bad__: |
        log() { echo "$1 job $2: $3"; }
        echo "INFO starting"
        if [ -f /state/lock ]; then
          echo "ERROR found a stale lock"
          exec sleep infinity
        fi
        touch /state/lock
        for i in 1 2 3 4 5 6; do log INFO $i done; done
        log ERROR __job__ "database timeout"
        log WARN __job__ "retrying after an error"
        for i in 7 8 9 10 11 12; do log INFO $i done; done
        log ERROR __job__ "connection reset" >&2
        log INFO 13 done
        log ERROR __job__ "giving up"
        echo "INFO shutting down"
        exit __code__
  - kind: Pod
    metadata: { name: __pod__, namespace: __ns__ }
    spec:
      containers:
        - { name: web, image: 'nginx:1.30' }
        - name: reader
          image: busybox:1.36
          command: [sh, /scripts/reader]
          volumeMounts: &mounts [{ name: scripts, mountPath: /scripts }, { name: state, mountPath: /state }]
        - { name: writer, image: 'busybox:1.36', command: [sh, /scripts/writer], volumeMounts: *mounts }
      volumes: [{ name: scripts, configMap: { name: scripts } }, { name: state, emptyDir: {} }]
until: >-
  allPods.exists(p, p.metadata.namespace == "__ns__" && p.status.containerStatuses.all(c, c.ready)
  && p.status.containerStatuses.exists(c, c.restartCount == 1))
title: { en: Collect the evidence of a crash, zh: 收集崩溃的证据 }
text:
  en: |
    One container of the Pod `__pod__` in the namespace `__ns__` crashed once, and is running again.

    - Write that container's name and the exit code of the crash to `/opt/answers/crash.txt`, as `NAME:CODE`.
    - From the log of the run that crashed, write the lines that contain `ERROR` (in capitals) to `/opt/answers/errors.log`, unchanged and in order. Include no other lines.
  zh: |
    命名空间 `__ns__` 中的 Pod `__pod__` 有一个容器崩溃过一次，现已重新运行。

    - 把该容器的名称和崩溃时的退出码按 `NAME:CODE` 的格式写入 `/opt/answers/crash.txt`。
    - 从崩溃的那次运行的日志中，把包含 `ERROR`（大写）的行按原样、按原顺序写入 `/opt/answers/errors.log`，不要包含其他行。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    en: Debug Running Pods
    zh: 调试运行中的 Pod
  - url: https://kubernetes.io/docs/reference/kubectl/quick-reference/
    en: kubectl Quick Reference
    zh: kubectl 快速参考
wait: 10s
goals:
  - id: crash
    points: 2
    cel: 'machines["control-plane"].files["/opt/answers/crash.txt"].replace(" ", "").trim() == "__container.bad__:__code__"'
    en: '`/opt/answers/crash.txt` has `__container.bad__:__code__`'
    zh: '`/opt/answers/crash.txt` 的内容是 `__container.bad__:__code__`'
  - id: errors
    points: 3
    cel: >-
      machines["control-plane"].files["/opt/answers/errors.log"].trim().split("\n").map(line, line.trim()) ==
      ["ERROR job __job__: database timeout", "ERROR job __job__: connection reset", "ERROR job __job__: giving up"]
    en: '`/opt/answers/errors.log` has exactly the three `ERROR` lines of the previous run of `__container.bad__`'
    zh: '`/opt/answers/errors.log` 中恰好是 `__container.bad__` 上一次运行的三行 `ERROR` 日志'
explanation:
  en: |
    `kubectl describe pod` shows each container's restart count, and the exit code under `Last State`.
    `kubectl logs` reads the current run of the first container, unless you add `-c` and `--previous`.
    The current run has an `ERROR` line too, and `grep -i` would add a warning, so look at the file before you move on.
    See [Debug Running Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/#examine-pod-logs).
  zh: |
    `kubectl describe pod` 会显示每个容器的重启次数，退出码在 `Last State` 下。不加 `-c` 和 `--previous` 时，`kubectl logs` 读取的是第一个容器当前这次运行的日志。当前的日志中也有一行 `ERROR`，而 `grep -i` 会多选出一条警告，所以写完后要检查文件内容。参见[调试运行中的 Pod](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-running-pod/#examine-pod-logs)。
solutions:
  describe:
    - k -n __ns__ describe pod __pod__
    - echo __container.bad__:__code__ > /opt/answers/crash.txt
    - k -n __ns__ logs __pod__ -c __container.bad__ --previous | grep ERROR > /opt/answers/errors.log
  jsonpath:
    - >-
      k -n __ns__ get pod __pod__ -o jsonpath='{range .status.containerStatuses[?(@.restartCount==1)]}{.name}:{.lastState.terminated.exitCode}{end}'
      > /opt/answers/crash.txt
    - k -n __ns__ logs -p __pod__ $(cut -d':' -f1 /opt/answers/crash.txt) | sed -n /ERROR/p > /opt/answers/errors.log
wrong:
  current-run:
    points: 2
    run:
      - echo __container.bad__:__code__ > /opt/answers/crash.txt
      - k -n __ns__ logs __pod__ -c __container.bad__ | grep ERROR > /opt/answers/errors.log
  any-case:
    points: 0
    run: ['k -n __ns__ logs __pod__ -c __container.bad__ -p | grep -i error > /opt/answers/errors.log']
undo:
  - rm /opt/answers/crash.txt /opt/answers/errors.log
