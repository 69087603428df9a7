title:
  en: The scheduler was not running, so __place__ got no node
  zh: 调度器没有运行，__place__ 分不到节点
lesson: repair-the-control-plane
challenge: no-comment
break:
  - ssh control-plane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/
  - kubectl wait --for=delete pod/kube-scheduler-control-plane -n kube-system --timeout=60s
  - kubectl delete pods -l app=__place__
fixed: >-
  allPods.exists(p, containerOf(p).image.contains("kube-scheduler") && isReady(p))
repair:
  - ssh control-plane sudo mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
wrong:
  node-name:
    - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"nodeName":"worker-1","nodeSelector":null}}}}'
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The Pod of `__place__` is `Pending`, and has no events. Is the component that assigns nodes running?
    zh: >-
      `__place__` 的 Pod 处于 `Pending`，而且没有事件。负责分配节点的组件在运行吗？
    look: kubectl get pods -n kube-system
  - en: The scheduler is a static Pod. Move its manifest back into `/etc/kubernetes/manifests`.
    zh: 调度器是静态 Pod。请把它的清单移回 `/etc/kubernetes/manifests`。
    look: ssh control-plane ls /etc/kubernetes /etc/kubernetes/manifests
explanation:
  en: |-
    To restart the **scheduler**, an administrator moved its static Pod's manifest away, and did not move it back. Running Pods do not need the scheduler, but the next Pod of `__place__` did.
    A `Pending` Pod without any event has not been seen by a scheduler. `kubectl get pods -n kube-system` listed none.
  zh: |-
    管理员为了重启**调度器**，把它的静态 Pod 清单移走了，之后没有移回来。正在运行的 Pod 不需要调度器，但 `__place__` 的新 Pod 需要。
    Pod 处于 `Pending` 又没有任何事件，说明还没有调度器处理过它。`kubectl get pods -n kube-system` 里也找不到调度器。
