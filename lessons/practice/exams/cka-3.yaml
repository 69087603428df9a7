kind: exam
exam: CKA
title: { en: CKA mock exam 3, zh: CKA 模拟考试 3 }
note:
  en: This exam shares 11 of its 17 tasks with the other CKA and CKAD mock exams. If you have taken those, your score here may be higher.
  zh: 本卷 17 道题中有 11 道也出现在其他 CKA 和 CKAD 模拟考试中。如果你做过那些考试，本卷的分数可能偏高。
minutes: 120
pass: 66
conditions: true
version: 1.37
tasks:
  - render-an-oci-chart
  - collect-evidence-of-restarts
  - configmap-as-variable-and-file
  - create-a-cluster
  - publish-with-a-load-balancer
  - change-the-default-storage
  - bring-back-a-worker
  - add-readiness-and-liveness
  - install-an-operator
  - usage-report-for-a-team
  - install-a-network-plugin
  - data-of-a-deleted-claim
  - publish-a-silent-service
  - add-a-control-plane-node
  - share-memory-among-replicas
  - connect-under-existing-policies
  - new-pods-do-not-start
