id: harden-a-cluster
order: 13
title:
  en: Harden a cluster
  zh: 加固集群
lessons:
  - encrypt-secrets
  - audit-log
  - trusted-registries
  - least-privilege-token
  - confine-a-container
demos:
  - hardening-demo
builtIn: true
