# Stored results are marked with these lists. Only tools/record-exams.ts may add to them.
- release: 0.1.0
  minutes: 120
  pass: 66
  tasks:
    expose-and-save-response: 6
    move-password-into-secret: 5
    weekday-cronjob-with-limits: 7
    return-to-working-revision: 6
    add-readiness-and-liveness: 5
    choose-role-for-application: 5
    build-and-save-image: 7
    connect-under-existing-policies: 7
    maintain-three-helm-releases: 7
    configmap-as-variable-and-file: 5
    collect-evidence-of-restarts: 5
    stream-log-file-with-sidecar: 6
    share-memory-among-replicas: 5
    route-two-paths-with-ingress: 7
    canary-with-traffic-share: 7
    update-old-manifest: 5
    limit-container-privileges: 5
- release: 1.1.0
  minutes: 120
  pass: 66
  tasks:
    expose-and-save-response: 6
    move-password-into-secret: 5
    weekday-cronjob-with-limits: 7
    return-to-working-revision: 6
    add-readiness-and-liveness: 5
    choose-role-for-application: 5
    build-and-save-image: 7
    connect-under-existing-policies: 7
    maintain-helm-releases: 7
    configmap-as-variable-and-file: 5
    collect-evidence-of-restarts: 5
    stream-log-file-with-sidecar: 6
    share-memory-among-replicas: 5
    route-two-paths-with-ingress: 7
    canary-with-traffic-share: 7
    update-old-manifest: 5
    limit-container-privileges: 5
