id: configure-and-release
order: 4
title:
  en: Configure and release applications
  zh: 配置与发布应用
lessons:
  - configmaps
  - secrets
  - probes
  - init-containers-and-sidecars
  - jobs-and-daemonsets
  - canary-and-blue-green
  - kustomize
  - helm
  - deploy-your-own-application
  - gitops
demos:
  - configuration-demo
builtIn: true
