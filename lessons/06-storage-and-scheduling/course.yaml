id: storage-and-scheduling
order: 6
title:
  en: Storage, resources and scheduling
  zh: 存储、资源与调度
lessons:
  - persistent-volumes
  - storage-classes
  - statefulsets
  - requests-and-limits
  - affinity-and-taints
  - autoscaling
demos:
  - storage-demo
  - scheduling-demo
  - zone-failure-demo
builtIn: true
