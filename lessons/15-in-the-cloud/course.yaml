id: in-the-cloud
order: 15
title:
  en: In the cloud
  zh: 在云上
lessons:
  - managed-cluster
  - disk-follows-pod
  - more-pods-more-nodes
  - replace-all-nodes
demos:
  - cloud-demo
builtIn: true
