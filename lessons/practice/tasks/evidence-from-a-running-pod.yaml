minutes: 6
lesson: exec-and-debug
bullets: [D3.5, D3.4]
version: 1.37
random: by-purpose
vary:
  ns: [telemetry, metering, tracking]
  pod: [collector, receiver, intake]
  batch: { from: 120, to: 870 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Pod
    metadata: { name: __pod__, namespace: __ns__ }
    spec:
      terminationGracePeriodSeconds: 2
      initContainers:
        - name: register
          image: busybox:1.36
          command: [sh, -c, 'head -c 16 /dev/urandom | md5sum | cut -c 1-12 > /state/instance-id']
          volumeMounts: [{ name: state, mountPath: /state }]
      containers:
        - name: server
          image: traefik/whoami
          volumeMounts: [{ name: state, mountPath: /var/lib/server }]
        - name: uploader
          image: busybox:1.36
          command:
            - sh
            - -c
            - |
              if [ -e /spool/lock ]; then echo "INFO recovered, waiting for batches"; exec sleep infinity; fi
              touch /spool/lock
              echo "INFO uploading batch __batch__"
              echo "FATAL batch __batch__ has a wrong checksum: $(echo __batch__ | md5sum | cut -c 1-8)"
              exit 3
          volumeMounts: [{ name: spool, mountPath: /spool }]
      volumes: [{ name: state, emptyDir: {} }, { name: spool, emptyDir: {} }]
until: >-
  allPods.exists(p, p.metadata.name == "__pod__" && p.status.containerStatuses.all(c, c.ready) &&
  p.status.containerStatuses.exists(c, c.restartCount == 1))
wait: 10s
title: { en: Collect evidence from a running Pod, zh: 从运行中的 Pod 收集信息 }
text:
  en: |
    Support needs facts about the Pod `__pod__` in the namespace `__ns__`. Do not delete or replace the Pod.

    - One of its containers has crashed once. Write the log of the run that crashed, and of no other run, to `/opt/answers/crash.log`.
    - The container `server` has no shell. Add an ephemeral container with the image `busybox:1.36` that can see the processes of `server`.
    - Copy the content of the file `/var/lib/server/instance-id` in `server` to `/opt/answers/instance.txt`.
  zh: |
    技术支持需要命名空间 `__ns__` 中 Pod `__pod__` 的一些信息。不要删除或替换该 Pod。

    - 它的一个容器崩溃过一次。把崩溃的那次运行的日志写入 `/opt/answers/crash.log`，不要包含其他运行的日志。
    - 容器 `server` 中没有 Shell。添加一个镜像为 `busybox:1.36` 的临时容器，使它能看到 `server` 的进程。
    - 把 `server` 中文件 `/var/lib/server/instance-id` 的内容复制到 `/opt/answers/instance.txt`。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    en: Debug Running Pods
    zh: 调试运行中的 Pod
goals:
  - id: same-pod
    points: 0
    cel: >-
      allPods.filter(p, p.metadata.namespace == "__ns__" && p.metadata.name == "__pod__")[0].metadata.uid ==
      start.allPods.filter(p, p.metadata.name == "__pod__")[0].metadata.uid
    en: The Pod was not replaced
    zh: Pod 未被替换
  - id: crash-log
    points: 2
    needs: [same-pod]
    lesson: logs-and-events
    cel: >-
      machines["control-plane"].files["/opt/answers/crash.log"].findAll("(INFO|FATAL) [a-z]+") == ["INFO uploading", "FATAL batch"] &&
      machines["control-plane"].files["/opt/answers/crash.log"].matches("batch __batch__ has a wrong checksum: [0-9a-f]{8}")
    en: '`crash.log` has the previous log of `uploader`, and not its current one'
    zh: '`crash.log` 中是 `uploader` 上一次运行的日志，不含当前的日志'
  - id: ephemeral-container
    points: 1
    needs: [same-pod]
    assert:
      kind: Pod
      metadata: { name: __pod__, namespace: __ns__ }
      spec: { ephemeralContainers: [{ image: 'busybox:1.36', targetContainerName: server }] }
    en: The Pod has an ephemeral container with `busybox:1.36` that targets `server`
    zh: Pod 有一个镜像为 `busybox:1.36`、以 `server` 为目标的临时容器
  - id: instance
    points: 2
    needs: [same-pod]
    cel: >-
      machines["control-plane"].files["/opt/answers/instance.txt"].trim() ==
      containers.filter(c, c.pod == "__pod__" && c.name == "server")[0].files["/var/lib/server/instance-id"].trim()
    en: '`instance.txt` has the content of `/var/lib/server/instance-id`'
    zh: '`instance.txt` 中是 `/var/lib/server/instance-id` 的内容'
explanation:
  en: |
    `kubectl describe pod` shows which container has restarted, and `kubectl logs --previous -c` prints its last run. `kubectl exec` and `kubectl cp` need programs in the container's image, but an ephemeral container brings its own. With `--target`, it shares the process namespace of that container, whose files are then under `/proc/1/root`. A copy made with `--copy-to` has new volumes, and so another ID. See [Debug Running Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/#ephemeral-container).
  zh: |
    `kubectl describe pod` 可以看出哪个容器重启过，`kubectl logs --previous -c` 输出它上一次运行的日志。`kubectl exec` 和 `kubectl cp` 依赖容器镜像中的程序，而临时容器自带工具。加上 `--target` 后，临时容器与目标容器共享进程命名空间，目标容器的文件就在 `/proc/1/root` 下。用 `--copy-to` 创建的副本使用新的卷，ID 也就不同。参阅[调试运行中的 Pod](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-running-pod/#ephemeral-container)。
solutions:
  debug-and-exec:
    - k -n __ns__ describe pod __pod__
    - k -n __ns__ logs __pod__ -c uploader --previous > /opt/answers/crash.log
    - k -n __ns__ debug __pod__ --image=busybox:1.36 --target=server -c tools -- sleep 3600
    - { wait: 5s }
    - k -n __ns__ exec __pod__ -c tools -- cat /proc/1/root/var/lib/server/instance-id > /opt/answers/instance.txt
  through-the-log:
    - k -n __ns__ logs -p __pod__ uploader --timestamps > /opt/answers/crash.log
    - k -n __ns__ debug __pod__ --image=busybox:1.36 --target=server -c reader -- cat /proc/1/root/var/lib/server/instance-id
    - { wait: 5s }
    - k -n __ns__ logs __pod__ -c reader > /opt/answers/instance.txt
wrong:
  no-target:
    points: 2
    run:
      - k -n __ns__ logs __pod__ -c uploader -p > /opt/answers/crash.log
      - k -n __ns__ debug __pod__ --image=busybox:1.36 -c tools -- sleep 3600
      - { wait: 5s }
      - k -n __ns__ exec __pod__ -c tools -- cat /var/lib/server/instance-id > /opt/answers/instance.txt
  current-log:
    points: 0
    run:
      - k -n __ns__ logs __pod__ -c uploader > /opt/answers/crash.log
undo:
  - k -n __ns__ delete pod __pod__
