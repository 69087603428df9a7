# After the failure reported in https://github.com/freelawproject/courtlistener/issues/3245.
minutes: 5
world: cloud
version: 1.37
random: by-purpose
topic: scheduling
difficulty: beginner
requires: [disk-follows-pod]
bullets: [A1.3]
apply:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders}
    spec:
      replicas: 0
      selector: {matchLabels: {app: orders}}
      template:
        metadata: {labels: {app: orders}}
        spec:
          containers: [{name: redis, image: 'redis:7', volumeMounts: [{name: data, mountPath: /data}]}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
run:
  - nodepool autoscale --off
  - kubectl cordon worker-1 worker-2
  - "sed -i 's/replicas: 0/replicas: 1/' orders.yaml; kubectl apply -f orders.yaml"
  - kubectl rollout status statefulset orders
  - kubectl uncordon worker-1 worker-2
  - kubectl exec orders-0 -- sh -c 'redis-cli set orders 4711; redis-cli save'
  # A Pod that waits during the drain would keep an Event about four nodes.
  - kubectl scale statefulset orders --replicas=0
  - nodepool resize 2 --zone zone-a
  - nodepool resize 0 --zone zone-c
  - kubectl scale statefulset orders --replicas=1
symptom: >-
  "worker-4" in no && !("worker-3" in no) && po["orders-0"].status.conditions.exists(c, c.reason == "Unschedulable")
  && custom["NodePool"].all(p, p.status.phase == "Stable")
  && events.exists(e, e.reason == "FailedScheduling" && e.message.startsWith("0/3 nodes"))
wait: 100s
goals:
  - id: runs
    cel: 'isReady(sts["orders"], 1)'
    en: '`orders` is ready: `1/1`'
    zh: '`orders` 已就绪：`1/1`'
  - id: old-data
    cel: 'runningContainersOf(sts["orders"]).exists(c, c.files["/data/dump.rdb"].contains("4711")) && pvc["data-orders-0"].metadata.uid == start.pvc["data-orders-0"].metadata.uid'
    en: It still has its data
    zh: 它的数据还在
repairs:
  - ['nodepool resize 1 --zone zone-c']
  - ['nodepool autoscale --min 3 --max 6']
wrong:
  deleted-the-pod: {run: ['kubectl delete pod orders-0']}
  node-in-another-zone:
    run: ['nodepool resize 2 --zone zone-b']
    when: 'size(nodes) > size(start.nodes) && !nodes.exists(n, n.metadata.labels["topology.kubernetes.io/zone"] == "zone-c")'
    en: The Pod cannot use the new node either. Room is not the problem. Read why the scheduler rejects each node.
    zh: 新节点它同样用不了。问题不在于资源不够，请看看调度器为什么排除了每个节点。
  deleted-the-claim:
    run: ['kubectl delete pvc data-orders-0 --wait=false', 'kubectl delete pod orders-0']
    misses: [old-data]
    when: '!persistentvolumeclaims.exists(c, c.metadata.uid == start.pvc["data-orders-0"].metadata.uid)'
    en: A new claim gets a new, empty disk. With the reclaim policy `Delete`, the old disk and its orders are gone for good. Start again.
    zh: 新的申领只会得到一块空磁盘。回收策略是 `Delete`，旧磁盘和里面的订单已经找不回来了。请重新开始。
title: {en: Pending beside empty nodes, zh: 节点空着，Pod 却在等}
complaint:
  en: >-
    “One of our nodes was replaced last night. We have three again, all `Ready` and almost empty. But our database
    `orders` has been `Pending` ever since. Please get it running, with its data.”
  zh: “昨晚我们换掉了一个节点。现在还是三个节点，都是 `Ready`，也几乎都空着。可数据库 `orders` 从那以后一直是 `Pending`。请让它带着数据运行起来。”
hints:
  - en: The scheduler says why it rejects each node.
    zh: 调度器会说明它为什么排除了每个节点。
    look: kubectl describe pod orders-0
  - en: Compare the PersistentVolume's node affinity with the labels of the nodes.
    zh: 把持久卷的节点亲和性和各节点的标签对比一下。
    look: kubectl describe pv
  - en: The disk is in `zone-c`, which has no node any more. The disk cannot move, so add a node there with `nodepool resize`.
    zh: 磁盘在 `zone-c`，而那里已经没有节点了。磁盘搬不走，所以要用 `nodepool resize` 在那里加一个节点。
    look: nodepool --help
mended:
  en: >-
    The disk is in the **availability zone** `zone-c`, but the replacement node was created in `zone-a`. No node matched the
    PersistentVolume's **node affinity**. Older versions of Kubernetes call this a `volume node affinity conflict`.

    Keep a node in every zone that has a disk, or let the **node pool** grow by itself. Deleting the claim would also have
    started the Pod, but with an empty disk.

    Read more: [Storage access for zones](https://kubernetes.io/docs/setup/best-practices/multiple-zones/#storage-access-for-zones),
    [a public report of this failure](https://github.com/freelawproject/courtlistener/issues/3245)
  zh: |-
    磁盘在**可用区** `zone-c`，替换上来的节点却建在了 `zone-a`，于是没有节点符合持久卷的**节点亲和性**。较早的 Kubernetes 版本把这种情况叫作 `volume node affinity conflict`。
    有磁盘的可用区都要保留节点，或者让**节点池**自动扩容。删除申领也能让 Pod 启动，但得到的是一块空磁盘。
    延伸阅读：[跨区域的存储访问](https://kubernetes.io/zh-cn/docs/setup/best-practices/multiple-zones/#storage-access-for-zones)、[一份同类故障的公开报告](https://github.com/freelawproject/courtlistener/issues/3245)
