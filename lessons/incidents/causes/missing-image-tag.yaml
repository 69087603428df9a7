title:
  en: The image tag of __place__ did not exist
  zh: __place__ 的镜像标签不存在
lesson: a-new-coat-of-paint
challenge: never-heard-of-it
break:
  - kubectl set image deployment/__place__ __place__=kubarium/shop:v2.0
release: {of: deployment/__place__, note: release 2.0}
fixed: >-
  __deployment__.exists(d, isReady(d)
  && podsOf(d).all(p, containerOf(p).image == containerOf(d).image))
repair:
  - kubectl set image deployment/__place__ __place__=kubarium/shop:1.2
repairs:
  intended-tag:
    - kubectl set image deployment/__place__ __place__=kubarium/shop:2.0
wrong:
  edited-pod:
    - kubectl set image pods -l app=__place__ __place__=kubarium/shop:1.2
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The container of `__place__` has not started. The Pod's events say why.
    zh: >-
      `__place__` 的容器没有启动。Pod 的事件里有原因。
    look: kubectl describe pods -l app=__place__ --show-events
  - en: The registry has no tag `v2.0`. Go back to `1.2`, with `kubectl set image` or `kubectl rollout undo --to-revision`.
    zh: 镜像仓库里没有 `v2.0` 这个标签。请用 `kubectl set image` 或 `kubectl rollout undo --to-revision` 回到 `1.2`。
    look: kubectl get replicasets -l app=__place__ -o wide
explanation:
  en: |-
    A release named the **image** tag `v2.0` instead of `2.0`. `__place__` has the strategy `Recreate`, so its old Pod was deleted first. A rolling update would have kept that Pod.
    The Pod's status was `ErrImagePull` or `ImagePullBackOff`, and `kubectl describe pod` showed the registry's answer. Going back to `1.2` is safer than trying `2.0` during an outage.
  zh: |-
    发布时把**镜像**标签 `2.0` 写成了 `v2.0`。`__place__` 的更新策略是 `Recreate`，所以旧 Pod 先被删除了。换成滚动更新，旧 Pod 就会保留。
    Pod 的状态是 `ErrImagePull` 或 `ImagePullBackOff`，`kubectl describe pod` 里有镜像仓库返回的错误。故障期间，回滚到 `1.2` 比尝试 `2.0` 更稳妥。
