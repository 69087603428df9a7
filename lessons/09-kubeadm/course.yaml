id: build-one-yourself
order: 9
title:
  en: Build a cluster with kubeadm
  zh: 用 kubeadm 搭建集群
lessons:
  - only-a-computer
  - eleven-steps
  - not-ready
  - the-second-machine
  - it-will-not-start
  - it-will-not-join
  - kubeadm-configuration
  - kubernetes-on-rocky-linux
  - two-out-of-three
demos:
  - kubeadm-demo
# Its lessons must also pass gates G13 and G14.
builtIn: true
