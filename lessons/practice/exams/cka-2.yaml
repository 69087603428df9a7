kind: exam
exam: CKA
title: { en: CKA mock exam 2, zh: CKA 模拟考试 2 }
minutes: 120
pass: 66
conditions: true
version: 1.37
tasks:
  - notice-page-and-token
  - two-deployments-without-pods
  - https-for-two-services
  - restore-last-nights-state
  - data-of-a-deleted-claim
  - kubectl-is-refused
  - log-reader-on-every-node
  - metrics-server-overlay
  - limit-outgoing-traffic
  - worker-runs-no-new-pods
  - prepare-and-join-a-worker
  - priority-and-fitting-requests
  - names-do-not-resolve
  - a-volume-for-each-replica
  - retire-a-control-plane-node
  - stable-name-for-a-replica
  - after-the-hardening
