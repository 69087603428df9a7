title:
  en: The Deployment __place__ was scaled to zero
  zh: Deployment __place__ 被缩容到了零
lesson: one-too-many
break:
  - kubectl scale deployment __place__ --replicas=0
fixed: >-
  __deployment__.exists(d, isReady(d))
repair:
  - kubectl scale deployment __place__ --replicas=__replicas__
repairs:
  replacement:
    - kubectl get deployment __place__ -o yaml | yq '.metadata.name = "second" | .spec.replicas = 1' | kubectl create -f -
    - kubectl delete deployment __place__
wrong:
  second-deployment:
    - kubectl get deployment __place__ -o yaml | yq '.metadata.name = "second" | .spec.replicas = 1' | kubectl create -f -
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: >-
      `__place__` has no Pod. Did creating one fail, or does the Deployment not want one?
    zh: >-
      `__place__` 没有 Pod。是创建失败了，还是 Deployment 根本不需要 Pod？
    look: kubectl describe deployment __place__
  - en: >-
      `__place__` has zero replicas. Scale it up with `kubectl scale`.
    zh: >-
      `__place__` 的副本数是零。请用 `kubectl scale` 扩容。
explanation:
  en: |-
    A script that stops test systems at night ran in the wrong cluster, and set the **replicas** of `__place__` to zero. Kubernetes reported no error, because zero was the desired state.
    A list of Pods does not show what is missing. `kubectl get deployments` showed `0/0`.
  zh: |-
    夜间关停测试系统的脚本跑错了集群，把 `__place__` 的**副本数**设成了零。Kubernetes 没有报错，因为零就是期望状态。
    从 Pod 列表看不出少了什么，而 `kubectl get deployments` 会显示 `0/0`。
