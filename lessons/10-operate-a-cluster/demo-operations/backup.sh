# Saves a snapshot of etcd as /backup/etcd.db on the control plane node.
ssh control-plane "mkdir -p /backup; cd /etc/kubernetes/pki/etcd
  etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /backup/etcd.db" 2>&1 |
  grep -v '"level":"info"'
