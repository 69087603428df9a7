minutes: 8
world: cloud
version: 1.37
random: by-purpose
topic: cluster
difficulty: intermediate
requires: [more-pods-more-nodes]
bullets: [A3.3]
names:
  pool: 'custom["NodePool"]'
apply:
  - kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 10
      template:
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: nginx
              image: 'nginx:1.30'
              resources: {requests: {cpu: 100m}}
              volumeMounts: [{name: logs, mountPath: /var/log/nginx}]
            - name: log-agent
              image: 'busybox:1.36'
              command: [tail, -F, /logs/access.log]
              volumeMounts: [{name: logs, mountPath: /logs}]
          volumes: [{name: logs, emptyDir: {}}]
run:
  # The Pods start again when there are five nodes, so that each node gets some.
  - kubectl scale deployment web --replicas=0
  - nodepool autoscale --off
  - nodepool resize 5
  - kubectl scale deployment web --replicas=10
  - kubectl rollout status deployment web
  - nodepool autoscale --min 3 --max 6 --scale-down-unneeded-time 1m --scale-down-delay-after-add 1m
symptom: >-
  isReady(deploy["web"], 10) && custom["NodePool"].exists(p, has(p.spec.autoscaling.scaleDownUnneededTime)
  && size(p.status.autoscaler.nodes.filter(n, n.verdict == "LocalStorage")) == 5)
goals:
  - id: three-nodes
    cel: 'pool.status.desired == 3 && size(nodes) == 3 && pool.spec.autoscaling.enabled && pool.spec.autoscaling.max >= 6'
    en: The pool has 3 nodes, and may still grow to 6 (allow two minutes)
    zh: 节点池有 3 个节点，且仍可扩到 6 个（可能需要两分钟）
  - ready: {of: web, count: 10}
  - id: next-time
    about: cause
    cel: >-
      [deploy["web"].spec.template.metadata.annotations].all(a,
      a.exists(k, k == "cluster-autoscaler.kubernetes.io/safe-to-evict" && a[k] == "true")
      || !a.exists(k, k == "cluster-autoscaler.kubernetes.io/safe-to-evict" && a[k] == "false")
      && podSpecOf(deploy["web"]).volumes.all(v, !has(v.hostPath) && (!has(v.emptyDir) || v.emptyDir.medium == "Memory")
      || a.exists(k, k == "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" && v.name in a[k].split(","))))
    en: The pool will also shrink by itself after the next sale
    zh: 下一次促销过后，节点池也能自行缩小
  - id: same-application
    about: side-effects
    cel: >-
      mountAt(deploy["web"], "/logs", "log-agent").name != ""
      && mountAt(deploy["web"], "/logs", "log-agent").name == mountAt(deploy["web"], "/var/log/nginx", "nginx").name
    en: '`log-agent` can still read the log of nginx'
    zh: '`log-agent` 仍能读取 nginx 的日志'
wait: 150s
repairs:
  - - >-
      kubectl patch deployment web -p
      '{"spec": {"template": {"metadata": {"annotations": {"cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes": "logs"}}}}}'
  - - >-
      kubectl patch deployment web -p
      '{"spec": {"template": {"metadata": {"annotations": {"cluster-autoscaler.kubernetes.io/safe-to-evict": "true"}}}}}'
  - - >-
      kubectl patch deployment web -p '{"spec": {"template": {"spec": {"volumes": [{"name": "logs", "emptyDir": {"medium": "Memory"}}]}}}}'
wrong:
  resized-by-hand:
    run: ['nodepool resize 3']
    misses: [next-time]
    when: 'typed.exists(t, t.contains("nodepool resize"))'
    en: Resizing by hand helps only until the next sale. Find out why the autoscaler kept the nodes.
    zh: 手动调整只能管到下一次促销。请查明扩缩器为什么保留这些节点。
  annotated-the-deployment:
    run: ['kubectl annotate deployment web cluster-autoscaler.kubernetes.io/safe-to-evict=true']
    misses: [three-nodes, next-time]
    when: >-
      deploy["web"].metadata.annotations.exists(k, k.contains("safe-to-evict"))
      && !deploy["web"].spec.template.metadata.annotations.exists(k, k.contains("safe-to-evict"))
    en: The autoscaler reads the annotations of Pods, and a Deployment's own do not reach them. Put it into the Pod template.
    zh: 扩缩器读的是 Pod 的注解，而 Deployment 自己的注解不会传给 Pod。请把它写进 Pod 模板。
  annotated-the-pods:
    run: ['kubectl annotate pods -l app=web cluster-autoscaler.kubernetes.io/safe-to-evict=true']
    misses: [next-time]
    when: >-
      podsOf(deploy["web"]).exists(p, p.metadata.annotations.exists(k, k.contains("safe-to-evict")))
      && !deploy["web"].spec.template.metadata.annotations.exists(k, k.contains("safe-to-evict"))
    en: That frees only the present Pods. New ones come from the Pod template, and will keep their nodes again.
    zh: 这只对现有的 Pod 有效。新 Pod 来自 Pod 模板，还会再次留住节点。
  no-prefix:
    run:
      - >-
        kubectl patch deployment web -p '{"spec": {"template": {"metadata": {"annotations": {"safe-to-evict": "true"}}}}}'
    misses: [three-nodes, next-time]
    when: >-
      deploy["web"].spec.template.metadata.annotations.exists(k, k.contains("safe-to-evict"))
      && !deploy["web"].spec.template.metadata.annotations.exists(k, k.startsWith("cluster-autoscaler.kubernetes.io/"))
    en: The autoscaler ignores this annotation. Its name must begin with `cluster-autoscaler.kubernetes.io/`.
    zh: 扩缩器不认这个注解。注解名必须以 `cluster-autoscaler.kubernetes.io/` 开头。
  removed-the-volume:
    run:
      - >-
        kubectl patch deployment web --type=json -p '[{"op": "remove", "path": "/spec/template/spec/volumes"},
        {"op": "remove", "path": "/spec/template/spec/containers/0/volumeMounts"},
        {"op": "remove", "path": "/spec/template/spec/containers/1/volumeMounts"}]'
    misses: [same-application]
    when: 'size(podSpecOf(deploy["web"]).volumes) == 0'
    en: The two containers need their shared directory. Restore it with `kubectl apply -f web.yaml`, and look for a way to keep it.
    zh: 两个容器需要这个共享目录。请用 `kubectl apply -f web.yaml` 恢复，再想一个能保留它的办法。
title:
  en: The bill stays high
  zh: 账单居高不下
complaint:
  en: >-
    “The sale ended long ago, but we still pay for five idle nodes. The cluster autoscaler should go back to 3, and we
    even cut its waiting time to one minute. `web` needs its 10 replicas, but any of them may be restarted.”
  zh: “促销早就结束了，我们却还在为五个空闲节点付费。集群自动扩缩器应该缩回 3 个才对，我们连它的等待时间都缩短到了一分钟。`web` 需要 10 个副本，不过哪个都可以重启。”
hints:
  - en: The autoscaler has a verdict on each node. Which Pod does it name?
    zh: 扩缩器对每个节点都有一个判断。它提到了哪个 Pod？
    look: nodepool status
  - en: What would this Pod lose if it moved to another node? Look at its volumes.
    zh: 如果这个 Pod 换到别的节点，它会丢掉什么？看看它的卷。
    look: kubectl describe deployment web
  - en: 'Tell the autoscaler that the volume may be lost: give the Pod template the annotation `cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: logs`.'
    zh: '告诉扩缩器这个卷可以丢弃：给 Pod 模板加上注解 `cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: logs`。'
mended:
  en: >-
    Each Pod had an **emptyDir** volume, whose files are lost in an eviction. By default, the **cluster autoscaler** keeps
    the node of a Pod with such local storage, and every node had one. Some providers change this default.

    The annotation `cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes` names the volumes that may be lost.
    `cluster-autoscaler.kubernetes.io/safe-to-evict: "true"` also works, as does `medium: Memory` on the volume. The team of a UK government platform
    [reported this failure](https://github.com/alphagov/gsp/pull/1005) in 2020: Istio's sidecar gave their Pods an emptyDir.

    Read more: [Cluster Autoscaler FAQ](https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md#what-types-of-pods-can-prevent-ca-from-removing-a-node)
  zh: |-
    每个 Pod 都有一个 **emptyDir** 卷，驱逐会丢掉其中的文件。默认情况下，**集群自动扩缩器**不会移除带有这类本地存储的 Pod 所在的节点，而每个节点上都有一个这样的 Pod。有些云厂商改了这个默认设置。
    注解 `cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes` 用来列出可以丢弃的卷。也可以用 `cluster-autoscaler.kubernetes.io/safe-to-evict: "true"`，或给卷设置 `medium: Memory`。2020 年，英国政府的一个平台团队[报告过这种故障](https://github.com/alphagov/gsp/pull/1005)：Istio 的边车给他们的 Pod 都加上了 emptyDir。
    延伸阅读：[Cluster Autoscaler 常见问题](https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md#what-types-of-pods-can-prevent-ca-from-removing-a-node)
