minutes: 3
version: 1.37
random: by-purpose
topic: scheduling
difficulty: beginner
requires: [cut-off]
run:
  - kubectl cordon worker-1 worker-2
  - kubectl create deployment web --image=nginx:1.30
symptom: 'pods.exists(p, p.status.conditions.exists(c, c.reason == "Unschedulable"))'
goals:
  - ready: {of: web, count: 1}
  - id: nobody-forgotten
    about: cause
    cel: >-
      size(nodes) == 3 && nodes.all(n, !n.spec.unschedulable && isReady(n))
      && changes(start.nodes, ["metadata", "spec.unschedulable"]) == []
    en: Every node is back to normal
    zh: 所有节点都恢复正常
repairs:
  - ['kubectl uncordon worker-1 worker-2']
wrong:
  deleted-the-pod: ['kubectl delete pods -l app=web']
  only-one:
    run: ['kubectl uncordon worker-2']
    misses: [nobody-forgotten]
    when: 'no["worker-1"].spec.unschedulable != no["worker-2"].spec.unschedulable'
    en: One worker accepts Pods again. The other one is still `SchedulingDisabled`.
    zh: 有一个工作节点可以接收 Pod 了，另一个仍然是 `SchedulingDisabled`。
  restarted-the-machine:
    run: ['ssh worker-1 sudo reboot', {wait: 60s}]
    when: 'typed.exists(t, t.matches("reboot|power ?(off|cycle|reset)"))'
    en: A reboot does not change this. The setting is stored in the Node object, not on the machine.
    zh: 重启没有用：这项设置保存在 Node 对象里，不在机器上。
title:
  en: Pending since last night's maintenance
  zh: 维护之后，Pod 一直 Pending
complaint:
  en: >-
    “We did maintenance last night. All three nodes are back and say `Ready`, but my new `web` Pod stays `Pending`.”
  zh: “我们昨晚做了维护。三个节点都恢复了，也都显示 `Ready`，可我新建的 `web` Pod 一直是 `Pending`。”
hints:
  - en: Read the whole `STATUS` of each node.
    zh: 把每个节点的 `STATUS` 完整地看一遍。
    look: kubectl get nodes
  - en: >-
      `SchedulingDisabled` means that a node is healthy but accepts no new Pods. `kubectl cordon` and `kubectl
      drain` set this before maintenance.
    zh: '`SchedulingDisabled` 表示节点本身正常，但不接收新的 Pod。维护前执行的 `kubectl cordon` 或 `kubectl drain` 会设置这个状态。'
  - en: Another command reverses `kubectl cordon`. Find it here, and run it for both workers.
    zh: 有一条命令可以撤销 `kubectl cordon`。在这里找到它，对两个工作节点都执行一次。
    look: kubectl --help | grep cordon
mended:
  en: >-
    Both workers were still **cordoned nodes**: marked as unschedulable for the maintenance. The mark stays until
    you run `kubectl uncordon`, even after a reboot.

    The sign is `SchedulingDisabled` in `kubectl get nodes`, or `were unschedulable` in the Pod's events.

    Read more: [Safely Drain a Node](https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/)
  zh: |-
    两个工作节点仍是**被封锁的节点**：维护时被标记为不可调度。这个标记重启后也不会消失，必须执行 `kubectl uncordon`。
    线索是 `kubectl get nodes` 里的 `SchedulingDisabled`，或者 Pod 事件里的 `were unschedulable`。
    延伸阅读：[安全地清空一个节点](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/safely-drain-node/)
