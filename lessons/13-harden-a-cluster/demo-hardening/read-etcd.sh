# Prints the end of the readable text that etcd has for the Secret db.
ssh control-plane "cd /etc/kubernetes/pki/etcd
  etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/default/db" | strings -n 8 | tail -n 2
