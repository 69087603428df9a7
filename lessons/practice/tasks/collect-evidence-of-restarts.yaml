minutes: 5
lesson: logs-and-events
bullets: [D3.4, D3.5, D3.3, A2.4]
version: 1.37
random: by-purpose
vary:
  ns:
    - { failing: north, second: south, third: west }
    - { failing: south, second: west, third: north }
    - { failing: west, second: north, third: south }
  app: [importer, notifier, converter]
  code: { from: 4101, to: 4199 }
apply:
  - { kind: Namespace, metadata: { name: __ns.failing__ } }
  - { kind: Namespace, metadata: { name: __ns.second__ } }
  - { kind: Namespace, metadata: { name: __ns.third__ } }
  - kind: Pod
    metadata: { name: __app__, namespace: __ns.failing__ }
    spec:
      containers:
        - { name: proxy, image: 'busybox:1.36', command: [sh, -c, 'echo Proxy started; sleep infinity'] }
        - name: worker
          image: busybox:1.36
          command: [sh, -c, 'echo Loading the licence; echo "FATAL E__code__: the licence has expired" >&2; exit 1']
run:
  - kubectl -n __ns.failing__ run mailer --image=busybox:1.36 -- sleep infinity
  - kubectl -n __ns.second__ run __app__ --image=busybox:1.36 -- sleep infinity
  - kubectl -n __ns.second__ run migration --image=busybox:1.36 --restart=Never -- sh -c 'echo No such table; exit 1'
  - kubectl -n __ns.third__ run __app__ --image=busybox:1.36-rc -- sleep infinity
until: 'allPods.exists(p, p.metadata.name == "__app__" && p.status.containerStatuses.exists(c, c.restartCount >= 2))'
wait: 10s
title: { en: Collect evidence about a failing Pod, zh: 收集故障 Pod 的信息 }
text:
  en: |
    One Pod in the cluster has a container that keeps restarting. Its developers need evidence; you do not have to repair it.

    - Write the Pod's namespace and name, as `NAMESPACE/NAME`, to `/opt/answers/pod.txt`.
    - Save the complete log of one failed run of that container, and of no other container, to `/opt/answers/container.log`.
    - Save all events of that Pod, and of no other object, to `/opt/answers/events.txt`. Include their messages.
  zh: |
    集群中有一个 Pod 的某个容器在不断重启。开发人员需要相关信息，你不必修复它。

    - 按 `NAMESPACE/NAME` 的格式，把该 Pod 的命名空间和名称写入 `/opt/answers/pod.txt`。
    - 把该容器某一次失败运行的完整日志保存到 `/opt/answers/container.log`，不要包含其他容器的日志。
    - 把该 Pod 的全部事件及其消息保存到 `/opt/answers/events.txt`，不要包含其他对象的事件。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    en: Debug Running Pods
    zh: 调试运行中的 Pod
  - url: https://kubernetes.io/docs/reference/kubectl/quick-reference/
    en: kubectl Quick Reference
    zh: kubectl 快速参考
goals:
  - id: pod
    points: 1
    cel: machines["control-plane"].files["/opt/answers/pod.txt"].trim() == "__ns.failing__/__app__"
    en: '`pod.txt` contains `__ns.failing__/__app__`'
    zh: '`pod.txt` 的内容是 `__ns.failing__/__app__`'
  - id: log
    points: 2
    cel: >-
      machines["control-plane"].files["/opt/answers/container.log"].findAll("Proxy started|Loading the licence|FATAL E[0-9]+: the licence has expired") ==
      ["Loading the licence", "FATAL E__code__: the licence has expired"]
    en: '`container.log` has both lines of one run of the container `worker`, and nothing from `proxy`'
    zh: '`container.log` 中有容器 `worker` 某一次运行的两行日志，没有 `proxy` 的日志'
  - id: events
    points: 2
    cel: >-
      machines["control-plane"].files["/opt/answers/events.txt"].matches("Back-off\\s+restarting\\s+failed\\s+container\\s+worker") &&
      machines["control-plane"].files["/opt/answers/events.txt"].matches("already\\s+present") &&
      machines["control-plane"].files["/opt/answers/events.txt"].matches("Created\\s+container|Container\\s+created") &&
      machines["control-plane"].files["/opt/answers/events.txt"].findAll("assigned\\s+\\S+").all(m, m.endsWith("__ns.failing__/__app__")) &&
      !machines["control-plane"].files["/opt/answers/events.txt"].matches("mailer|migration|1.36-rc|__ns.second__/")
    en: '`events.txt` has the normal events and the warnings of that Pod, including `Back-off restarting failed container`, and no others'
    zh: '`events.txt` 中只有该 Pod 的普通事件和警告事件，其中包括 `Back-off restarting failed container`'
explanation:
  en: |
    `kubectl get pods -A` shows three Pods with problems, but only one has restarts: another has failed once, and the third has never started. `kubectl logs` shows the first container unless you choose one with `-c`. `kubectl events --for` selects the events of one object, as does `kubectl get events --field-selector involvedObject.name=NAME`. Read each file after you write it. See [Debug Running Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/).
  zh: |
    `kubectl get pods -A` 显示有三个 Pod 异常，但只有一个在重启：另一个只失败过一次，第三个从未启动。不用 `-c` 指定容器时，`kubectl logs` 显示第一个容器的日志。`kubectl events --for` 只选出一个对象的事件，`kubectl get events --field-selector involvedObject.name=NAME` 也可以。写完每个文件后都要检查内容。参见[调试运行中的 Pod](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-running-pod/)。
solutions:
  events:
    - k get pods -A
    - k -n __ns.failing__ describe pod __app__ | grep -E '^  [a-z]+:$|Restart Count'
    - echo __ns.failing__/__app__ > /opt/answers/pod.txt
    - k -n __ns.failing__ logs __app__ -c worker | tee /opt/answers/container.log
    - k -n __ns.failing__ events --for pod/__app__ | tee /opt/answers/events.txt
  field-selector:
    - printf __ns.failing__/__app__ > /opt/answers/pod.txt
    - k -n __ns.failing__ logs __app__ worker --previous --timestamps > /opt/answers/container.log
    - k -n __ns.failing__ get events --field-selector involvedObject.name=__app__ -o yaml > /opt/answers/events.txt
wrong:
  first-container-and-all-events:
    points: 1
    run:
      - echo __ns.failing__/__app__ > /opt/answers/pod.txt
      - k -n __ns.failing__ logs __app__ > /opt/answers/container.log
      - k -n __ns.failing__ get events > /opt/answers/events.txt
  same-name-elsewhere:
    points: 2
    run:
      - echo __app__ > /opt/answers/pod.txt
      - k -n __ns.failing__ logs __app__ -c worker > /opt/answers/container.log
      - k get events -A --field-selector involvedObject.name=__app__ > /opt/answers/events.txt
undo:
  - rm /opt/answers/*
