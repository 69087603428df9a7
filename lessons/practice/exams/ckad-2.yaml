kind: exam
exam: CKAD
title: { en: CKAD mock exam 2, zh: CKAD 模拟考试 2 }
minutes: 120
pass: 66
conditions: true
version: 1.37
tasks:
  - secret-key-as-a-file
  - parallel-job-with-deadline
  - publish-a-silent-service
  - finish-an-abandoned-rollout
  - usage-report-for-a-team
  - api-access-for-one-app
  - page-written-at-start
  - overlay-for-an-environment
  - three-tier-policies
  - namespace-resource-defaults
  - restarts-and-never-serves
  - blue-green-switch
  - operator-managed-caches
  - two-hosts-one-ingress
  - bare-pod-to-deployment
  - evidence-from-a-running-pod
  - moved-deployment-has-no-pods
