# Stored results are marked with these lists. Only tools/record-exams.ts may add to them.
- release: 0.1.0
  minutes: 120
  pass: 66
  tasks:
    notice-page-and-token: 5
    two-deployments-without-pods: 6
    https-for-two-services: 7
    restore-last-nights-state: 7
    data-of-a-deleted-claim: 5
    kubectl-is-refused: 6
    log-reader-on-every-node: 5
    metrics-server-overlay: 5
    limit-outgoing-traffic: 7
    worker-runs-no-new-pods: 6
    prepare-and-join-a-worker: 7
    priority-and-fitting-requests: 5
    names-do-not-resolve: 6
    a-volume-for-each-replica: 5
    retire-a-control-plane-node: 6
    stable-name-for-a-replica: 6
    after-the-hardening: 6
