# Metrics, and harmless objects and changes that keep a cause from standing out. See FORMAT.md.
vary:
  app: [mailer, reports, search, reviews]
  pod: [demo, trial, smoke-test, prototype]
  ingressPolicy: [internal, private, callers]
  egressPolicy: [outbound, restricted, hardening]
  restricted: [catalog, cart, payments]
  quota:
    - {name: team, hard: pods=40}
    - {name: objects, hard: 'services=20,secrets=20'}
    - {name: capacity, hard: 'pods=50,services=20'}
  taint: [hardware=old, lifecycle=spot, billing=hourly]
  released: [web, catalog, cart, payments]
  earlier:
    - {variable: TZ=UTC, note: log in UTC}
    - {variable: MAX_QUEUE=25, note: allow a longer queue}
    - {variable: REGION=eu-west, note: set the region}
  next:
    - {annotation: example.com/team, value: platform, note: name the team}
    - {annotation: example.com/logs, value: collect, note: collect the logs}
    - {annotation: example.com/cost-center, value: online, note: add the cost center}
  later:
    - {tag: '1.2', note: release 1.2}
    - {tag: '2.0', note: release 2.0}
  setting:
    - {key: banner, value: Free delivery}
    - {key: currency, value: EUR}
    - {key: page-size, value: '24'}
objects:
  - kind: Deployment
    metadata: {name: __app__}
    spec:
      template:
        spec:
          containers:
            - {name: __app__, image: 'kubarium/shop:1.1', env: [{name: NAME, value: __app__}]}
  - kind: Pod
    metadata: {name: __pod__, labels: {app: __pod__, track: test}}
    spec:
      containers: [{name: __pod__, image: 'kubarium/shop:1.2'}]
      # Without this, the Pod would be lost while a learner looks for a stopped kubelet.
      tolerations: [{operator: Exists, effect: NoExecute}]
  # Policies add up. One for the ingress of a backend, or for the egress of web, would undo a cause.
  - kind: NetworkPolicy
    metadata: {name: __ingressPolicy__}
    spec:
      podSelector: {matchLabels: {app: __app__}}
      ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]
  - kind: NetworkPolicy
    metadata: {name: __egressPolicy__}
    spec:
      podSelector: {matchLabels: {app: __restricted__}}
      policyTypes: [Egress]
      egress:
        - to: [{podSelector: {}}]
        - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
before:
  - kubectl set env deployment/__released__ __earlier.variable__
  - kubectl annotate deployment __released__ kubernetes.io/change-cause='__earlier.note__'
  - kubectl create -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  # On the control plane, it keeps working when a worker fails.
  - kubectl patch deployment metrics-server -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"node-role.kubernetes.io/control-plane":""},"tolerations":[{"key":"node-role.kubernetes.io/control-plane","effect":"NoSchedule"}]}}}}'
  # Both workers get the taint, so that it moves no Pod.
  - kubectl taint nodes worker-1 worker-2 __taint__:PreferNoSchedule
  - {wait: 10s}
  - kubectl create quota __quota.name__ --hard=__quota.hard__
healthy: 60s
nextRelease:
  - kubectl annotate $workload --overwrite kubernetes.io/change-cause="$note"
  - {wait: 2s}
  - kubectl patch $workload -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"__next.note__"}},"spec":{"template":{"metadata":{"annotations":{"__next.annotation__":"__next.value__"}}}}}'
  # The cause may keep this rollout from ending.
  - kubectl rollout status $workload --timeout=6s || true
after:
  - {wait: 2s}
  - kubectl patch configmap settings -p '{"data":{"__setting.key__":"__setting.value__"}}'
  - kubectl set image deployment/__app__ __app__=kubarium/shop:__later.tag__
  - kubectl annotate deployment __app__ kubernetes.io/change-cause='__later.note__'
