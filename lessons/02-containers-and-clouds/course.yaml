id: containers-and-clouds
order: 2
title:
  en: Containers and clouds
  zh: 容器与云
lessons:
  - containers-and-vms
  - images-and-dockerfile
  - cloud-service-models
  - docker-swarm-kubernetes
  - borg-and-kubernetes
  - borg-cell-restart
  - cloud-native
demos:
  - containers-demo
builtIn: true
