kind: exam
exam: CKAD
title: { en: CKAD mock exam 1, zh: CKAD 模拟考试 1 }
minutes: 120
pass: 66
conditions: true
version: 1.37
tasks:
  - expose-and-save-response
  - move-password-into-secret
  - weekday-cronjob-with-limits
  - return-to-working-revision
  - add-readiness-and-liveness
  - choose-role-for-application
  - build-and-save-image
  - connect-under-existing-policies
  - maintain-helm-releases
  - configmap-as-variable-and-file
  - collect-evidence-of-restarts
  - stream-log-file-with-sidecar
  - share-memory-among-replicas
  - route-two-paths-with-ingress
  - canary-with-traffic-share
  - update-old-manifest
  - limit-container-privileges
