id: operate-a-cluster
order: 10
title:
  en: Operate a cluster
  zh: 集群运维
lessons:
  - cri-cni-csi
  - repair-the-control-plane
  - upgrade-a-cluster
  - etcd-backup
  - ha-control-plane
  - multi-cluster
demos:
  - operations-demo
builtIn: true
