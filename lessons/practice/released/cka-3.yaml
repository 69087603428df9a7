# Stored results are marked with these lists. Only tools/record-exams.ts may add to them.
- release: 0.2.0
  minutes: 120
  pass: 66
  tasks:
    render-a-chart: 5
    collect-evidence-of-restarts: 5
    configmap-as-variable-and-file: 5
    create-a-cluster: 7
    publish-with-a-load-balancer: 6
    change-the-default-storage: 5
    bring-back-a-worker: 7
    add-readiness-and-liveness: 5
    install-an-operator: 6
    usage-report-for-a-team: 5
    install-a-network-plugin: 7
    data-of-a-deleted-claim: 5
    publish-a-silent-service: 6
    add-a-control-plane-node: 7
    share-memory-among-replicas: 5
    connect-under-existing-policies: 7
    new-pods-do-not-start: 7
- release: 1.1.0
  minutes: 120
  pass: 66
  tasks:
    render-an-oci-chart: 5
    collect-evidence-of-restarts: 5
    configmap-as-variable-and-file: 5
    create-a-cluster: 7
    publish-with-a-load-balancer: 6
    change-the-default-storage: 5
    bring-back-a-worker: 7
    add-readiness-and-liveness: 5
    install-an-operator: 6
    usage-report-for-a-team: 5
    install-a-network-plugin: 7
    data-of-a-deleted-claim: 5
    publish-a-silent-service: 6
    add-a-control-plane-node: 7
    share-memory-among-replicas: 5
    connect-under-existing-policies: 7
    new-pods-do-not-start: 7
