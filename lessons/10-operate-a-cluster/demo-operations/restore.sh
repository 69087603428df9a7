# Restores /backup/etcd.db into a new directory, and switches etcd to it while the API server is stopped.
ssh control-plane "etcdutl snapshot restore /backup/etcd.db --data-dir=/var/lib/etcd-restored --bump-revision=1000000000 --mark-compacted 2>&1 | grep -vw info
  cd /etc/kubernetes/manifests
  mv kube-apiserver.yaml /root; sleep 5
  sed -i 's,path: /var/lib/etcd$,path: /var/lib/etcd-restored,' etcd.yaml; sleep 5
  mv /root/kube-apiserver.yaml ."
