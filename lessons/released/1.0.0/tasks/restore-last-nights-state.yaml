# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [finance, treasury, customs]
  map: [rates, tariffs, limits]
  save: [before-restore, incident, current]
  dir: [etcd-restored, etcd-recovery, etcd-nightly]
editions:
  task/1:
  - {id: saved, points: 2, run: 'ssh control-plane "etcdutl snapshot status /backup/__save__.db && grep -c written-this-morning /backup/__save__.db"', en: '`/backup/__save__.db` is a snapshot of the state before the restore', zh: '`/backup/__save__.db` 是恢复之前的状态的快照'}
  - {id: restored, points: 4, run: 'kubectl -n __ns__ get configmap __map__ written-this-morning --ignore-not-found --no-headers -o custom-columns=R:.data.revision --request-timeout=5s', prints: '^r7f3a91$', en: 'The API server serves the ConfigMap `__map__` with last night''s data, and not one that was created this morning', zh: 'API 服务器提供带有昨晚数据的 ConfigMap `__map__`，而今天早上创建的 ConfigMap 已不存在'}
  - {id: directory, points: 1, needs: [restored], run: 'ssh control-plane "grep /var/lib /etc/kubernetes/manifests/etcd.yaml"', prints: 'path: .?/var/lib/__dir__', en: 'The etcd Pod mounts the node''s directory `/var/lib/__dir__`', zh: 'etcd Pod 挂载了节点的 `/var/lib/__dir__` 目录'}
  task/2:
  - saved
  - {id: from-the-snapshot, points: 0, run: 'uid=$(kubectl -n __ns__ get configmap __map__ -o jsonpath=''{.metadata.uid}'' --request-timeout=5s) && ssh control-plane grep -c $uid /backup/nightly.db', en: 'The ConfigMap `__map__` has the UID that it has in the snapshot', zh: 'ConfigMap `__map__` 的 UID 与快照中的一致'}
  - {id: restored, points: 4, needs: [from-the-snapshot], run: 'kubectl -n __ns__ get configmap __map__ written-this-morning --ignore-not-found --no-headers -o custom-columns=R:.data.revision --request-timeout=5s', prints: '^r7f3a91$', en: 'The API server serves the ConfigMap `__map__` with last night''s data, and not one that was created this morning', zh: 'API 服务器提供带有昨晚数据的 ConfigMap `__map__`，而今天早上创建的 ConfigMap 已不存在'}
  - {id: directory, points: 1, needs: [restored], cel: 'fromYaml(machines["control-plane"].files["/etc/kubernetes/manifests/etcd.yaml"]).exists(p, p.spec.containers[0].command.map(word, mountAt(p, word.replace("--data-dir=", ""))) .exists(m, m.sources.exists(source, (source + "/" + m.subPath + "/").startsWith("hostPath/var/lib/__dir__/"))))', en: 'etcd''s `--data-dir` is in the node''s directory `/var/lib/__dir__`', zh: 'etcd 的 `--data-dir` 位于节点的 `/var/lib/__dir__` 目录中'}
