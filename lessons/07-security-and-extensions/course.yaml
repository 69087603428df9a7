id: security-and-extensions
order: 7
title:
  en: Security and the Kubernetes API
  zh: 安全与 Kubernetes API
lessons:
  - certificates-and-users
  - rbac
  - dashboard
  - security-contexts
  - api-versions
  - crds-and-operators
demos:
  - rbac-demo
builtIn: true
