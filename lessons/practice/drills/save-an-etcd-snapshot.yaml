minutes: 2
lesson: etcd-backup
bullets: [A4.4]
version: 1.37
random: by-purpose
vary:
  name: [nightly, weekly, manual]
  n: {from: 1, to: 9}
host: control-plane
title:
  en: Save a snapshot of etcd
  zh: 保存 etcd 快照
text:
  en: Save a snapshot of etcd as `/opt/answers/__name__-__n__.db`. The certificates are in `/etc/kubernetes/pki/etcd`.
  zh: 把 etcd 的快照保存为 `/opt/answers/__name__-__n__.db`。证书位于 `/etc/kubernetes/pki/etcd`。
wait: 15s
goals:
  - id: snapshot
    points: 1
    run: ssh control-plane etcdutl snapshot status /opt/answers/__name__-__n__.db
    en: '`/opt/answers/__name__-__n__.db` is a valid snapshot'
    zh: '`/opt/answers/__name__-__n__.db` 是有效的快照'
explanation:
  en: '`etcdctl snapshot save FILE` connects to etcd, so it needs `--cacert`, `--cert` and `--key`. `etcdutl snapshot status FILE` checks the result.'
  zh: '`etcdctl snapshot save FILE` 要连接 etcd，所以需要 `--cacert`、`--cert` 和 `--key`。`etcdutl snapshot status FILE` 可以检查结果。'
solutions:
  server:
    - cd /etc/kubernetes/pki/etcd
    - etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /opt/answers/__name__-__n__.db
  client:
    - cd /etc/kubernetes/pki
    - etcdctl --cacert=etcd/ca.crt --cert=apiserver-etcd-client.crt --key=apiserver-etcd-client.key snapshot save /opt/answers/__name__-__n__.db
wrong:
  manifests:
    points: 0
    run:
      - kubectl get all -o yaml > /opt/answers/__name__-__n__.db
undo:
  - rm /opt/answers/__name__-__n__.db
