# Stored results are marked with these lists. Only tools/record-exams.ts may add to them.
- release: 0.1.0
  minutes: 120
  pass: 66
  tasks:
    secret-key-as-a-file: 5
    parallel-job-with-deadline: 6
    publish-a-silent-service: 6
    finish-an-abandoned-rollout: 7
    usage-report-for-a-team: 5
    api-access-for-one-app: 5
    page-written-at-start: 6
    overlay-for-an-environment: 7
    three-tier-policies: 8
    namespace-resource-defaults: 5
    restarts-and-never-serves: 5
    blue-green-switch: 6
    operator-managed-caches: 5
    two-hosts-one-ingress: 6
    bare-pod-to-deployment: 8
    evidence-from-a-running-pod: 5
    moved-deployment-has-no-pods: 5
