id: kubectl-every-day
order: 3
title:
  en: Everyday kubectl
  zh: kubectl 日常使用
lessons:
  - one-node-cluster
  - minikube
  - namespaces
  - logs-and-events
  - exec-and-debug
  - edit-yaml-with-vim
demos:
  - kubectl-demo
builtIn: true
