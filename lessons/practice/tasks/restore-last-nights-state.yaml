minutes: 8
lesson: etcd-backup
bullets: [A4.4, A4.3]
version: 1.37
random: by-purpose
vary:
  ns: [finance, treasury, customs]
  map: [rates, tariffs, limits]
  save: [before-restore, incident, current]
  dir: [etcd-restored, etcd-recovery, etcd-nightly]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
run:
  - kubectl -n __ns__ create configmap __map__ --from-literal=revision=r7f3a91
  - >-
    ssh control-plane "mkdir /backup; cd /etc/kubernetes/pki/etcd;
    etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /backup/nightly.db"
  - kubectl -n __ns__ delete configmap __map__
  - kubectl -n __ns__ create configmap written-this-morning
  - sleep 5
title: { en: Back up and restore etcd, zh: 备份并恢复 etcd }
text:
  en: |
    The ConfigMap `__map__` in the namespace `__ns__` was deleted this morning. The team has decided to return the whole cluster to last night's etcd snapshot, `/backup/nightly.db`.

    - First save a snapshot of the present state as `/backup/__save__.db`.
    - Restore last night's snapshot, so that the API server serves its objects.
    - etcd must keep the restored data in the node's directory `/var/lib/__dir__`.
  zh: |
    今天早上，命名空间 `__ns__` 中的 ConfigMap `__map__` 被删除了。团队决定把整个集群恢复到昨晚的 etcd 快照 `/backup/nightly.db`。

    - 先把当前状态的快照保存为 `/backup/__save__.db`。
    - 恢复昨晚的快照，使 API 服务器提供其中的对象。
    - etcd 必须把恢复后的数据存放在节点的 `/var/lib/__dir__` 目录中。
docs:
  - url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    en: Operating etcd clusters for Kubernetes
    zh: 操作 Kubernetes 中的 etcd 集群
goals:
  - id: saved
    points: 2
    run: ssh control-plane "etcdutl snapshot status /backup/__save__.db && grep -c written-this-morning /backup/__save__.db"
    en: '`/backup/__save__.db` is a snapshot of the state before the restore'
    zh: '`/backup/__save__.db` 是恢复之前的状态的快照'
  - id: from-the-snapshot
    points: 0
    run: >-
      uid=$(kubectl -n __ns__ get configmap __map__ -o jsonpath='{.metadata.uid}' --request-timeout=5s) &&
      ssh control-plane grep -c $uid /backup/nightly.db
    en: The ConfigMap `__map__` has the UID that it has in the snapshot
    zh: ConfigMap `__map__` 的 UID 与快照中的一致
  - id: restored
    points: 4
    needs: [from-the-snapshot]
    run: kubectl -n __ns__ get configmap __map__ written-this-morning --ignore-not-found --no-headers -o custom-columns=R:.data.revision --request-timeout=5s
    prints: ^r7f3a91$
    en: The API server serves the ConfigMap `__map__` with last night's data, and not one that was created this morning
    zh: API 服务器提供带有昨晚数据的 ConfigMap `__map__`，而今天早上创建的 ConfigMap 已不存在
  - id: directory
    points: 1
    needs: [restored]
    cel: >-
      fromYaml(machines["control-plane"].files["/etc/kubernetes/manifests/etcd.yaml"]).exists(p,
      p.spec.containers[0].command.map(word, mountAt(p, word.replace("--data-dir=", "")))
      .exists(m, m.sources.exists(source, (source + "/" + m.subPath + "/").startsWith("hostPath/var/lib/__dir__/"))))
    en: etcd's `--data-dir` is in the node's directory `/var/lib/__dir__`
    zh: etcd 的 `--data-dir` 位于节点的 `/var/lib/__dir__` 目录中
explanation:
  en: |
    `etcdctl snapshot save` talks to etcd, so it needs the certificates that `etcd.yaml` names. `etcdutl snapshot restore` only writes a new data directory, and nothing changes until etcd uses it. Change the `hostPath` in the manifest: `--data-dir` is a path inside the container, and changing only that starts an empty etcd. Stop the API server while you switch, and bump the revision so that the controllers drop their caches. Only root can read the keys and the manifest, so start with `sudo -i`, and then edit `/etc/kubernetes/manifests/etcd.yaml` with vim. See [Operating etcd clusters for Kubernetes](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/).
  zh: |
    `etcdctl snapshot save` 要连接 etcd，所以需要 `etcd.yaml` 中列出的证书。`etcdutl snapshot restore` 只是写出一个新的数据目录，etcd 用上它之后才会生效。应当修改清单中的 `hostPath`：`--data-dir` 是容器内的路径，只改它会启动一个空的 etcd。切换期间要停止 API 服务器，并调高修订版本号，让控制器丢弃缓存。私钥和清单只有 root 能读取，所以先执行 `sudo -i`，再用 vim 编辑 `/etc/kubernetes/manifests/etcd.yaml`。参见[操作 Kubernetes 中的 etcd 集群](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/configure-upgrade-etcd/)。
solutions:
  host-path:
    - sudo -i
    - grep -e -file= -e /var/lib /etc/kubernetes/manifests/etcd.yaml
    - cd /etc/kubernetes/pki/etcd
    - etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /backup/__save__.db
    - etcdutl snapshot restore /backup/nightly.db --data-dir=/var/lib/__dir__ --bump-revision=1000000000 --mark-compacted
    - cd /etc/kubernetes/manifests
    - mv kube-apiserver.yaml ~; sleep 5
    - |
      vim etcd.yaml
      :%s#path: /var/lib/etcd$#path: /var/lib/__dir__#
      :wq
    - sleep 5
    - mv ~/kube-apiserver.yaml .
  every-path:
    - cd /etc/kubernetes/pki
    - sudo etcdctl --cacert=etcd/ca.crt --cert=apiserver-etcd-client.crt --key=apiserver-etcd-client.key snapshot save /backup/__save__.db
    - sudo etcdutl snapshot restore /backup/nightly.db --data-dir /var/lib/__dir__
    - sudo sed -i s,/var/lib/etcd,/var/lib/__dir__, /etc/kubernetes/manifests/etcd.yaml
wrong:
  only-the-flag:
    points: 2
    run:
      - cd /etc/kubernetes/pki/etcd
      - sudo etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /backup/__save__.db
      - sudo etcdutl snapshot restore /backup/nightly.db --data-dir=/var/lib/__dir__
      - sudo sed -i s,--data-dir=.*,--data-dir=/var/lib/__dir__, /etc/kubernetes/manifests/etcd.yaml
  copied-and-not-switched:
    points: 0
    run:
      - sudo cp /backup/nightly.db /backup/__save__.db
      - sudo etcdutl snapshot restore /backup/nightly.db --data-dir=/var/lib/__dir__
undo:
  - rm /backup/__save__.db
  - k -n __ns__ delete configmap __map__
