# Stored results are marked with these lists. Only tools/record-exams.ts may add to them.
- release: 0.1.0
  minutes: 120
  pass: 66
  tasks:
    publish-on-a-node-port: 6
    collect-crash-evidence: 5
    narrow-a-service-account: 6
    mount-a-prepared-directory: 5
    bring-back-a-worker: 7
    return-to-a-known-release: 5
    install-a-pinned-chart: 5
    allow-one-client: 6
    find-the-heaviest-pods: 4
    upgrade-the-control-plane-node: 8
    scale-down-slowly: 5
    restore-a-service: 7
    change-the-default-storage: 5
    split-traffic-at-a-gateway: 8
    use-an-unfamiliar-api: 6
    dedicate-a-node: 5
    new-pods-do-not-start: 7
- release: 1.1.0
  minutes: 120
  pass: 66
  tasks:
    publish-on-a-node-port: 6
    collect-crash-evidence: 5
    narrow-a-service-account: 6
    mount-a-prepared-directory: 5
    bring-back-a-worker: 7
    return-to-a-known-release: 5
    install-a-chart-version: 5
    allow-one-client: 6
    find-the-heaviest-pods: 4
    upgrade-the-control-plane-node: 8
    scale-down-slowly: 5
    restore-a-service: 7
    change-the-default-storage: 5
    split-traffic-at-a-gateway: 8
    use-an-unfamiliar-api: 6
    dedicate-a-node: 5
    new-pods-do-not-start: 7
