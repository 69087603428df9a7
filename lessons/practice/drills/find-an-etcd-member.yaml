minutes: 2
lesson: ha-control-plane
bullets: [A4.5]
world: ha
host: control-plane-1
version: 1.37
random: by-purpose
vary:
  node: [control-plane-2, control-plane-3]
  file: [member, id]
title:
  en: Find the ID of an etcd member
  zh: 查找 etcd 成员的 ID
text:
  en: The node `__node__` will be replaced. Write only the hexadecimal ID of its etcd member to `/opt/answers/__file__.txt`, and do not remove the member yet. The certificates are in `/etc/kubernetes/pki/etcd`.
  zh: 节点 `__node__` 即将更换。只把它的 etcd 成员的十六进制 ID 写入 `/opt/answers/__file__.txt`，暂时不要移除该成员。证书位于 `/etc/kubernetes/pki/etcd`。
wait: 15s
goals:
  - id: member
    points: 1
    run: |
      echo wanted ID: $(ssh control-plane-1 "cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list" | grep 'started, __node__' | cut -d, -f1)
      echo ID: $(ssh control-plane-1 cat /opt/answers/__file__.txt | tr -d '\r')
    values:
      ID: '$wanted'
    en: '`/opt/answers/__file__.txt` has only the ID of the member `__node__`'
    zh: '`/opt/answers/__file__.txt` 中只有成员 `__node__` 的 ID'
explanation:
  en: '`etcdctl member list`, with `--cacert`, `--cert` and `--key`, shows the ID in its first column. `etcdctl member remove` needs that ID, not the name.'
  zh: '带上 `--cacert`、`--cert` 和 `--key` 运行 `etcdctl member list`，第一列就是 ID。`etcdctl member remove` 需要的是这个 ID，而不是名称。'
solutions:
  server-certificate:
    - cd /etc/kubernetes/pki/etcd
    - etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list | grep __node__ | cut -d, -f1 | tee /opt/answers/__file__.txt
  client-certificate:
    - cd /etc/kubernetes/pki
    - etcdctl --cacert=etcd/ca.crt --cert=apiserver-etcd-client.crt --key=apiserver-etcd-client.key member list | awk -F, '/__node__/ {print $1}' > /opt/answers/__file__.txt
wrong:
  own-member:
    points: 0
    run:
      - cd /etc/kubernetes/pki/etcd
      - etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list | grep control-plane-1 | cut -d, -f1 > /opt/answers/__file__.txt
undo:
  - rm /opt/answers/__file__.txt
