minutes: 5
version: 1.37
random: by-purpose
topic: scheduling
difficulty: intermediate
requires: [a-new-coat-of-paint]
apply:
  - kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      template: {spec: {containers: [{image: 'nginx:1.30', resources: {requests: {cpu: 1200m}}}]}}
symptom: 'deploy["web"].status.readyReplicas == 2 && waiting != null'
names: {waiting: 'pods.filter(p, p.status.conditions.exists(c, c.reason == "Unschedulable"))'}
goals:
  - ready: {of: web, count: 3}
  - serves: {kind: deploy, of: web}
  - unedited-pods: {}
repairs:
  - ['kubectl set resources deployment web --requests=cpu=100m']
  - ['kubectl delete deployment web', 'kubectl create deployment web --image=nginx:1.30 --replicas=3']
wrong:
  deleted-the-pod: {run: ['kubectl delete pod {waiting}'], misses: [ready]}
  asked-for-more:
    run: ['kubectl scale deployment web --replicas=6']
    misses: [ready]
    when: 'deploy["web"].spec.replicas > 3 && pods.exists(p, p.status.conditions.exists(c, c.reason == "Unschedulable"))'
    en: More replicas only add more `Pending` Pods. Scale back to three, and find out why the third does not fit.
    zh: 增加副本只会多出更多 `Pending` 的 Pod。请缩回三个，再查查第三个为什么放不下。
  lowered-too-little:
    run:
      - kubectl set resources deployment web --requests=cpu=900m
    misses: [ready]
    when: >-
      deploy["web"].spec.replicas == 3 && pods.all(p, !has(p.metadata.deletionTimestamp))
      && pods.exists(p, p.status.conditions.exists(c, c.reason == "Unschedulable")
      && p.spec.containers.exists(c, "cpu" in c.resources.requests && c.resources.requests["cpu"] != "1200m"))
    en: >-
      The new Pod is `Pending`, too, so the rolling update is stuck. An old Pod stops only after a new one is ready,
      and beside an old Pod a worker has only `700m` free. Request less, for example `100m`.
    zh: 新的 Pod 也是 `Pending`，滚动更新卡住了。新 Pod 就绪后旧 Pod 才会停止，而旧 Pod 还在时，工作节点只剩 `700m`。请再调低一些，例如 `100m`。
  resized-the-pod:
    run:
      - >-
        for pod in $(kubectl get pods -l app=web -o name); do kubectl patch $pod --subresource=resize
        -p '{"spec": {"containers": [{"name": "nginx", "resources": {"requests": {"cpu": "100m"}}}]}}'; done
    misses: [unedited-pods]
title:
  en: Two Pods run, the third is Pending
  zh: 两个 Pod 在运行，第三个 Pending
complaint:
  en: >-
    “I asked for three replicas of `web`. Two started at once, but the third stays `Pending`. These web servers have
    almost nothing to do, so the nodes cannot be busy.”
  zh: “我给 `web` 设了三个副本。两个马上就启动了，第三个却一直是 `Pending`。这些 Web 服务器几乎没有负载，节点不可能忙不过来。”
hints:
  - en: The scheduler records why it found no node for a Pod. Read `Events`, at the end.
    zh: 调度器会记录为什么没能给 Pod 找到节点。看看最后的 `Events`。
    look: kubectl describe pod {waiting}
  - en: >-
      A request is the CPU or memory that a Pod reserves on its node, used or not. `1000m` is one CPU. Compare
      `Allocatable` with the requests under `Allocated resources`.
    zh: 资源请求是 Pod 在节点上预留的 CPU 或内存，不管实际用不用。`1000m` 就是一个 CPU。把 `Allocatable` 和 `Allocated resources` 下的请求量对照一下。
    look: kubectl describe node worker-1
  - en: >-
      Each Pod requests `1200m`, and a worker has `2000m`, so only one fits on each. nginx needs far less. Under
      `resources.requests`, set `cpu` to `100m`.
    zh: 每个 Pod 请求 `1200m`，而一个工作节点只有 `2000m`，所以各只能放一个。nginx 用不了这么多，请把 `resources.requests` 下的 `cpu` 改成 `100m`。
    look: kubectl edit deployment web
mended:
  en: >-
    The Pods' **resource requests** were too high. The scheduler adds up what the Pods on a node have requested, not
    what they use. So an idle node can be full.

    The sign is `Insufficient cpu` in the Pod's events. `kubectl describe node` shows how much is reserved.

    Read more: [Resource Management for Pods and Containers](https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/)
  zh: |-
    Pod 的**资源请求**太高了。调度器计算的是节点上各个 Pod 的请求量之和，而不是实际用量，所以空闲的节点也可能已经满了。
    线索是 Pod 事件里的 `Insufficient cpu`。`kubectl describe node` 会显示已经预留了多少。
    延伸阅读：[为 Pod 和容器管理资源](https://kubernetes.io/zh-cn/docs/concepts/configuration/manage-resources-containers/)
