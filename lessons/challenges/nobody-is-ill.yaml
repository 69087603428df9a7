minutes: 5
version: 1.37
random: by-purpose
topic: workloads
difficulty: intermediate
requires: [one-too-many]
run:
  - kubectl create quota team --hard=pods=2
  - kubectl create deployment web --image=nginx:1.30 --replicas=3
symptom: 'deploy["web"].status.readyReplicas == 2 && size(pods) == 2'
goals:
  - ready: {of: web, count: 3}
  - safeguards: {}
  - new-pods-work: {of: web}
wait: 3m
repairs:
  - - >-
      kubectl patch quota team -p '{"spec": {"hard": {"pods": "10"}}}'
  - - kubectl delete quota team
    - kubectl create quota team --hard=pods=5
wrong:
  deleted-the-pods:
    run: ['kubectl delete pods --all']
    misses: [ready]
    when: 'resourcequotas.exists(q, q.spec.hard["pods"] == "2") && typed.exists(t, t.matches("delete (pods?|po)[ /]"))'
    en: The ReplicaSet replaced the Pods that you deleted. It still cannot create a third one.
    zh: ReplicaSet 补上了你删除的 Pod，但仍然创建不了第三个。
  restarted:
    run: ['kubectl rollout restart deployment web']
    misses: [ready]
    when: 'typed.exists(t, t.contains("rollout restart")) && resourcequotas.exists(q, q.spec.hard["pods"] in ["2", "3"])'
    en: >-
      A rolling update creates one extra Pod first, and that Pod is refused, too. The update now needs room for four
      Pods.
    zh: 滚动更新要先多建一个 Pod，而这个 Pod 同样被拒绝了。现在要容得下四个 Pod，更新才能完成。
  abolished:
    run: ['kubectl delete quota team']
    misses: [safeguards]
    when: 'size(resourcequotas) == 0'
    en: >-
      Without a quota, this namespace can fill the whole cluster. Create one with a higher limit: `kubectl create
      quota team --hard=pods=5`.
    zh: 没有配额，这个命名空间就可能占满整个集群。请重新创建一个上限更高的：`kubectl create quota team --hard=pods=5`。
  lifted-for-a-moment:
    run:
      - kubectl delete quota team
      - kubectl rollout status deployment web
      - kubectl create quota team --hard=pods=2
    misses: [new-pods-work]
    when: 'isReady(deploy["web"], 3) && resourcequotas.exists(q, q.spec.hard["pods"] == "2")'
    en: A quota does not remove existing Pods, but it will refuse their replacements. Raise its limit.
    zh: 配额不会删除现有的 Pod，但会拒绝用来替换它们的新 Pod。请提高配额。
title:
  en: The third Pod never appears
  zh: 第三个 Pod 始终不出现
complaint:
  en: >-
    “The Deployment `web` shows `2/3`. Both Pods are healthy. There is no third Pod at all, not even a failing one.”
  zh: “Deployment `web` 显示 `2/3`。两个 Pod 都很正常，第三个却根本不存在，连出错的都没有。”
hints:
  - en: The third Pod was never created. A Deployment's Pods are created by its ReplicaSet, so look there.
    zh: 第三个 Pod 根本没有被创建。Deployment 的 Pod 是由 ReplicaSet 创建的，去那里看看。
    look: kubectl get replicasets
  - en: Read the ReplicaSet's `Events`. A quota limits how much one namespace may use, for example how many Pods.
    zh: 看看 ReplicaSet 的 `Events`。其中的 quota 是配额，用来限制一个命名空间能用多少资源，例如多少个 Pod。
    look: kubectl describe replicasets --show-events
  - en: >-
      The ResourceQuota `team` allows two Pods. Under `spec.hard`, raise `pods` to 5. The ReplicaSet retries less
      often after each failure. If nothing happens, delete one Pod, and it retries at once.
    zh: ResourceQuota `team` 只允许两个 Pod。请把 `spec.hard` 下的 `pods` 调到 5。ReplicaSet 每失败一次，重试的间隔就更长；如果迟迟没有动静，删除一个 Pod，它就会立即重试。
    look: kubectl edit quota team
mended:
  en: >-
    A **ResourceQuota** allowed only two Pods in the namespace, so the API server refused to create the third.

    A Pod that was never created has no log and no events. Look for `FailedCreate` in `kubectl describe replicaset NAME`.

    Read more: [Resource Quotas](https://kubernetes.io/docs/concepts/policy/resource-quotas/)
  zh: |-
    **ResourceQuota**（资源配额）只允许这个命名空间有两个 Pod，所以 API 服务器拒绝创建第三个。
    没有创建出来的 Pod 既没有日志，也没有事件。请在 `kubectl describe replicaset NAME` 的输出里找 `FailedCreate`。
    延伸阅读：[资源配额](https://kubernetes.io/zh-cn/docs/concepts/policy/resource-quotas/)
