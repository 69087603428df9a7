id: a-cluster-that-heals-itself
order: 1
title:
  en: Kubernetes basics
  zh: Kubernetes 基础
lessons:
  - what-is-kubernetes
  - your-first-manifest
  - your-first-service
  - your-first-pod
  - a-pod-drifts-away
  - one-too-many
  - nobody-lives-here
  - cut-off
  - a-new-coat-of-paint
  - pull-the-plug
# For a class: a teacher presents these, with notes.
demos:
  - one-goes-one-comes
  - open-all-night
sandboxes:
  - a-small-shop
# Its lessons must also pass gates G13 and G14.
builtIn: true
