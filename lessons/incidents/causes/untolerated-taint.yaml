title:
  en: __place__ did not tolerate a new taint on __node__
  zh: __node__ 新加了污点，__place__ 却没有相应的容忍度
lesson: affinity-and-taints
challenge: two-empty-machines
break:
  - kubectl taint node __node__ dedicated=__place__:NoSchedule
  - kubectl delete pods -l app=__place__
fixed: >-
  __deployment__.exists(d, isReady(d)
  && no["__node__"].spec.taints.all(t, t.key != "dedicated" || t.effect == "PreferNoSchedule" || tolerates(d, t.key + "=" + t.value + ":" + t.effect)))
repair:
  - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","value":"__place__","effect":"NoSchedule"}]}}}}'
repairs:
  no-taint:
    - kubectl taint node __node__ dedicated-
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
  - en: >-
      `__place__` must run on `__node__`, which has a taint. Add a toleration to the Deployment, or remove the taint.
    zh: >-
      `__place__` 必须运行在 `__node__` 上，而这个节点有污点。请给 Deployment 添加容忍度，或者去掉污点。
    look: kubectl describe node __node__ | grep -A1 Taints
explanation:
  en: |-
    An administrator reserved `__node__` for `__place__` with a **taint**, but gave `__place__` no toleration, and its `nodeSelector` allows no other node. `NoSchedule` does not affect running Pods, so nothing failed until the Pod was replaced.
    The Pod was `Pending`, its event mentioned untolerated taints, and `kubectl describe node` listed them. Removing the taint also works, but ends the reservation.
  zh: |-
    管理员用**污点**把 `__node__` 留给 `__place__` 专用，却没有给 `__place__` 添加容忍度，而它的 `nodeSelector` 又不允许使用其他节点。`NoSchedule` 不影响正在运行的 Pod，所以直到 Pod 被替换时才出问题。
    Pod 处于 `Pending`，事件显示存在 Pod 未容忍的污点，可用 `kubectl describe node` 查看。去掉污点也能恢复，但节点就不再是专用的了。
