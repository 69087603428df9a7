title:
  en: __node__, the only node for __place__, was left cordoned
  zh: __place__ 唯一可用的节点 __node__ 没有解除封锁
lesson: affinity-and-taints
challenge: the-morning-after
break:
  - kubectl drain __node__ --ignore-daemonsets --delete-emptydir-data --force
fixed: >-
  !no["__node__"].spec.unschedulable
repair:
  - kubectl uncordon __node__
wrong:
  other-node:
    - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The Pod of `__place__` has no node. The scheduler gives its reasons in an event.
    zh: >-
      `__place__` 的 Pod 没有分到节点。调度器把原因写在了事件里。
    look: kubectl describe pods -l app=__place__ --show-events
  - en: Only `__node__` has the label `pool=__pool__`, and it is unschedulable. Use `kubectl uncordon`.
    zh: 只有 `__node__` 带有标签 `pool=__pool__`，而它不可调度。请使用 `kubectl uncordon`。
    look: kubectl get nodes -L pool
explanation:
  en: |-
    `__node__` was drained for maintenance, and stayed **cordoned**. Other Pods could move, but the node selector of `__place__` matches only this node.
    The Pod was `Pending`, and `kubectl get nodes` showed `SchedulingDisabled`.
  zh: |-
    `__node__` 因维护被腾空，之后一直处于**封锁**状态。其他 Pod 可以迁走，但 `__place__` 的节点选择算符只匹配这个节点。
    Pod 处于 `Pending`，`kubectl get nodes` 显示 `SchedulingDisabled`。
