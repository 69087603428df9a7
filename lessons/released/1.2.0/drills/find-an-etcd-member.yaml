# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'ha@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [control-plane-2, control-plane-3]
  file: [member, id]
wait: '15s'
editions:
  task/2:
  - {id: member, points: 1, run: "echo wanted ID: $(ssh control-plane-1 \"cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list\" | grep 'started, __node__' | cut -d, -f1)\necho ID: $(ssh control-plane-1 cat /opt/answers/__file__.txt | tr -d '\\r')\n", values: {ID: '$wanted'}, en: '`/opt/answers/__file__.txt` has only the ID of the member `__node__`', zh: '`/opt/answers/__file__.txt` 中只有成员 `__node__` 的 ID'}
