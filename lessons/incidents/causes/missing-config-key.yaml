title:
  en: The ConfigMap lacked a key that __place__ needs
  zh: ConfigMap 缺少 __place__ 需要的键
lesson: configmaps
challenge: out-of-the-blue
break:
  - kubectl get configmap settings -o yaml | sed s/__place__-cache-mb/__place__-cache-size/ | kubectl replace -f -
  - kubectl delete pods -l app=__place__
fixed: >-
  __deployment__.exists(d, isReady(d)
  && containerOf(d).env.all(e, e.name != "MEMORY_MB" || envOf(d)["MEMORY_MB"] != ""))
repair:
  - kubectl get configmap settings -o yaml | sed s/__place__-cache-size/__place__-cache-mb/ | kubectl replace -f -
repairs:
  new-key:
    - kubectl get deployment __place__ -o yaml | sed s/-cache-mb/-cache-size/ | kubectl replace -f -
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The kubelet cannot create the container of `__place__`. The Pod's events say what is missing.
    zh: kubelet 无法创建 `__place__` 的容器。Pod 的事件说明了缺少什么。
    look: kubectl describe pods -l app=__place__ --show-events
  - en: The Pod needs the key `__place__-cache-mb`, which has another name in `settings`. Make the two names the same.
    zh: Pod 需要键 `__place__-cache-mb`，它在 `settings` 里却是另一个名字。请让两处一致。
    look: kubectl describe configmap settings
explanation:
  en: |-
    A key in the **ConfigMap** `settings` was renamed. That did no harm until the Pod of `__place__` was replaced, because the kubelet reads variables only when it starts a container.
    The Pod's status was `CreateContainerConfigError`, and its events named the key.
  zh: |-
    **ConfigMap** `settings` 里的一个键被改了名。直到 `__place__` 的 Pod 被替换，问题才暴露出来，因为 kubelet 只在启动容器时读取变量。
    Pod 的状态是 `CreateContainerConfigError`，事件里写着这个键的名字。
