minutes: 8
version: 1.37
random: by-purpose
topic: cluster
difficulty: advanced
requires: [etcd-backup]
bullets: [A2.2, A4.4]
run:
  - kubectl create deployment shop --image=nginx:1.30 --replicas=2
  - kubectl annotate deployment shop team=sales
  - kubectl rollout status deployment shop
  - >-
    ssh control-plane "mkdir /backup; cd /etc/kubernetes/pki/etcd;
    etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /backup/nightly.db"
  - kubectl delete deployment shop
  - {wait: 10s}
  - >-
    ssh control-plane "etcdutl snapshot restore /backup/nightly.db --data-dir=/var/lib/etcd-restored --bump-revision=1000000000 --mark-compacted;
    sed -i s,--data-dir=.*,--data-dir=/var/lib/etcd-restored, /etc/kubernetes/manifests/etcd.yaml"
symptom: 'size(nodes) == 0'
names:
  manifest: 'machines["control-plane"].files["/etc/kubernetes/manifests/etcd.yaml"]'
wait: 70s
goals:
  - id: original-is-back
    cel: '"team" in deploy["shop"].metadata.annotations && size(nodes) == 3'
    en: The nodes and the original Deployment `shop` are back
    zh: 节点和原来的 Deployment `shop` 都回来了
  - id: shop-runs
    cel: 'size(runningContainersOf(deploy["shop"]).filter(c, c.name == "nginx")) == 2'
    en: Both containers of `shop` run
    zh: '`shop` 的两个容器都在运行'
repairs:
  - - >-
      ssh control-plane "sed -i 's,--data-dir=.*,--data-dir=/var/lib/etcd,; s,path: /var/lib/etcd$,path: /var/lib/etcd-restored,'
      /etc/kubernetes/manifests/etcd.yaml"
wrong:
  the-old-data:
    run: ['ssh control-plane sed -i s,etcd-restored,etcd, /etc/kubernetes/manifests/etcd.yaml']
    when: 'size(nodes) == 3 && !("shop" in deploy)'
    en: etcd uses its old data again, in which `shop` is deleted. The restored data is in another directory of the node.
    zh: etcd 又用回了旧数据，其中的 `shop` 已被删除。恢复出来的数据在节点的另一个目录里。
  only-the-host-path:
    run: ["ssh control-plane \"sed -i 's,path: /var/lib/etcd$,path: /var/lib/etcd-restored,' /etc/kubernetes/manifests/etcd.yaml\""]
    when: 'manifest.contains(" path: /var/lib/etcd-restored") && manifest.contains("--data-dir=/var/lib/etcd-restored") && !manifest.contains("mountPath: /var/lib/etcd-restored")'
    en: The restored data is mounted now, but not where etcd looks. `--data-dir` must match the `mountPath`.
    zh: 恢复的数据已经挂载了，但不在 etcd 查找的位置。`--data-dir` 必须和 `mountPath` 一致。
title:
  en: Everything is gone after the restore
  zh: 恢复备份之后，什么都没了
complaint:
  en: “I deleted `shop` by mistake, so I restored last night's backup, `/backup/nightly.db`. Every command succeeded. Now the cluster has no objects at all, not even nodes!”
  zh: “我误删了 `shop`，于是恢复了昨晚的备份 `/backup/nightly.db`，每条命令都成功了。可现在集群里什么对象都没有，连节点都没了！”
hints:
  - en: etcd creates an empty database if it finds none. Is the restored data on the node?
    zh: etcd 找不到数据库时，会新建一个空的。恢复出来的数据在节点上吗？
    look: ssh control-plane ls /var/lib
  - en: Which directory of the node does the container see, and under which path? Which path does etcd use?
    zh: 容器能看到节点上的哪个目录，它在容器里的路径是什么？etcd 用的又是哪个路径？
    look: ssh control-plane grep /var/lib /etc/kubernetes/manifests/etcd.yaml
  - en: In `etcd.yaml`, set `--data-dir` back to `/var/lib/etcd`. Set `path` under `hostPath` to `/var/lib/etcd-restored`.
    zh: 在 `etcd.yaml` 中，把 `--data-dir` 改回 `/var/lib/etcd`，再把 `hostPath` 下的 `path` 改成 `/var/lib/etcd-restored`。
mended:
  en: >-
    Only the flag `--data-dir` named the restored **etcd data directory**. That flag is a path in the container, and
    nothing was mounted there, so etcd started with an empty database. No data was lost.

    The `hostPath` chooses the directory on the node. `mountPath` and `--data-dir` must agree with each other.

    Read more: [Operating etcd clusters for Kubernetes](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/)
  zh: |-
    只有参数 `--data-dir` 指向了恢复出来的 **etcd 数据目录**。这个参数是容器内的路径，而那里什么都没有挂载，所以 etcd 用一个空数据库启动了。数据其实没有丢。
    节点上用哪个目录由 `hostPath` 决定，`mountPath` 和 `--data-dir` 则必须彼此一致。
    延伸阅读：[操作 Kubernetes 中的 etcd 集群](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/configure-upgrade-etcd/)
