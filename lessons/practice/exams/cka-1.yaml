kind: exam
exam: CKA
title: { en: CKA mock exam 1, zh: CKA 模拟考试 1 }
minutes: 120
pass: 66
conditions: true
version: 1.37
tasks:
  - publish-on-a-node-port
  - collect-crash-evidence
  - narrow-a-service-account
  - mount-a-prepared-directory
  - bring-back-a-worker
  - return-to-a-known-release
  - install-a-chart-version
  - allow-one-client
  - find-the-heaviest-pods
  - upgrade-the-control-plane-node
  - scale-down-slowly
  - restore-a-service
  - change-the-default-storage
  - split-traffic-at-a-gateway
  - use-an-unfamiliar-api
  - dedicate-a-node
  - new-pods-do-not-start
