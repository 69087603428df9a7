format: 1
id: drain-with-a-budget
minutes: 15
topic: cluster
difficulty: intermediate
requires: [rollout-without-errors]
teaches: [drain.zero-downtime, pod-disruption-budget.limits]
curriculum: {CKA: [workloads-and-scheduling]}
bullets: [A3.4, A4.4]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [web.yaml]
  run:
    - 'kubectl cordon worker-1'
    - 'kubectl apply -f web.yaml'
    - 'kubectl expose deployment web --port=80 --target-port=8080'
    - 'kubectl rollout status deployment web'
    - {wait: 2s}
    - 'kubectl uncordon worker-1'
  until: 'isReady(deploy["web"], 2) && !no["worker-1"].spec.unschedulable'
  visitors: {to: svc/web, rate: 5}
steps:
  - id: plain-drain
    subject: {show: lanes, of: [deploy/web, svc/web], fields: [pods, node, requests, outage]}
    predict:
      id: what-a-drain-does
      done: 'pods.exists(p, has(p.metadata.deletionTimestamp))'
      after: 10s
      options:
        new-first: 'visitors.failed == 0 && size(start.pods.filter(p, p.metadata.name in po)) == 2'
        one-by-one: 'visitors.failed == 0 && size(start.pods.filter(p, p.metadata.name in po)) < 2'
        both: 'visitors.failed > 0'
      answer: both
    goals:
      - id: drained
        cel: &worker-2-drained 'no["worker-2"].spec.unschedulable && pods.filter(p, selects(deploy["web"].spec.selector, p)).all(p, p.spec.nodeName != "worker-2")'
      - id: served-again
        needs: [drained]
        cel: 'isReady(deploy["web"]) && visitors.secondsWithoutFailure >= 3'
    hints:
      - {id: watch-the-pods}
    wait: 30s
  - id: with-a-budget
    subject: {show: lanes, of: [deploy/web, svc/web, pdb], path: recent, fields: [pods, requests], before: plain-drain}
    setup:
      run:
        - 'kubectl uncordon worker-2'
        - 'kubectl cordon worker-1'
        - 'kubectl rollout restart deployment web'
        - 'kubectl rollout status deployment web --timeout=90s'
        - {wait: 5s}
        - 'kubectl uncordon worker-1'
    goals:
      - id: has-budget
        cel: 'selects(pdb["web"].spec.selector, deploy["web"].spec.template) && pdb["web"].status.desiredHealthy >= 1'
      - id: drained
        cel: *worker-2-drained
      - id: none-failed
        needs: [drained]
        cel: 'visitors.failed == 0 && visitors.served > 0 && isReady(deploy["web"])'
    hints:
      - {id: budget-first}
      - {id: requests-failed, when: 'visitors.failed > 0'}
      - id: too-strict
        when: 'poddisruptionbudgets.exists(b, b.status.expectedPods > 0 && b.status.desiredHealthy >= b.status.expectedPods)'
    quiz:
      id: keep-both
      options: [adds-a-pod, waits, evicts-later]
      answer: waits
    wait: 30s
  - id: delete-the-pods
    subject: {show: lanes, of: [deploy/web, svc/web, pdb], fields: [commands, pods, requests, outage]}
    setup: {run: ['kubectl uncordon worker-2']}
    predict:
      id: does-it-protect
      done: 'pods.exists(p, has(p.metadata.deletionTimestamp))'
      after: 8s
      options:
        neither: 'size(startPodsOf(deploy["web"]).filter(p, p.metadata.name in po)) >= 2'
        one: 'size(startPodsOf(deploy["web"]).filter(p, p.metadata.name in po)) == 1'
        both: 'size(startPodsOf(deploy["web"]).filter(p, p.metadata.name in po)) == 0'
      ordered: true
      answer: both
    goals:
      - id: tried
        cel: >-
          podsOf(deploy["web"]).all(p, !(p.metadata.name in start.po))
          && podsOf(deploy["web"]).exists(p, isReady(p)) && visitors.secondsWithoutFailure >= 3
    hints:
      - {id: by-label}
    wait: 30s
  - id: your-turn
    subject: {show: traffic, of: [svc/checkout, pdb, machine/worker-1, machine/worker-2], fields: [node], laterFields: [budget], numbers: []}
    setup:
      files: [checkout.yaml]
      run:
        - {visitors: svc/web, rate: 0}
        - 'kubectl uncordon worker-2'
        - 'kubectl cordon worker-1'
        - 'kubectl delete pdb --all'
        - 'kubectl apply -f checkout.yaml'
        - 'kubectl expose deployment checkout --port=80 --target-port=8080'
        - 'kubectl delete deployment,service web --ignore-not-found'
        - 'kubectl rollout status deployment checkout'
        - {wait: 2s}
        - 'kubectl uncordon worker-1'
      visitors: {to: svc/checkout, rate: 5}
    open: checkout.yaml
    goals:
      - id: budget-works
        cel: >-
          poddisruptionbudgets.filter(b, selects(b.spec.selector, deploy["checkout"].spec.template))
          .map(b, b.status.desiredHealthy >= 1 && b.status.desiredHealthy < deploy["checkout"].spec.replicas) == [true]
      - id: drained
        cel: >-
          no["worker-2"].spec.unschedulable && isReady(deploy["checkout"])
          && pods.filter(p, selects(deploy["checkout"].spec.selector, p)).all(p, p.spec.nodeName != "worker-2")
      - id: none-failed
        cel: 'visitors.failed == 0 && visitors.served > 0'
    hints:
      - {id: read-the-budget, for: [budget-works]}
      - {id: room-for-one, for: [budget-works]}
      - {id: requests-failed, when: 'visitors.failed > 0'}
      - id: drain-is-blocked
        when: >-
          no["worker-2"].spec.unschedulable
          && poddisruptionbudgets.exists(b, b.status.expectedPods > 0 && b.status.desiredHealthy >= b.status.expectedPods)
    wait: 30s
solutions:
  min-available:
    plain-drain: [&drain 'kubectl drain worker-2 --ignore-daemonsets']
    with-a-budget: ['kubectl create pdb web --selector=app=web --min-available=1', *drain]
    delete-the-pods: ['kubectl delete pods -l app=web']
    your-turn:
      - {write: checkout.yaml, from: solutions/checkout.yaml}
      - 'kubectl apply -f checkout.yaml'
      - *drain
  max-unavailable:
    plain-drain: [*drain]
    with-a-budget: ['kubectl create pdb web --selector=app=web --max-unavailable=1', *drain]
    delete-the-pods: ['kubectl delete pods --all']
    your-turn:
      - {write: checkout.yaml, from: solutions/checkout.yaml}
      - "sed -e s/minAvailable/maxUnavailable/ -e 's/replicas: 2/replicas: 3/' checkout.yaml | kubectl apply -f -"
      - 'kubectl rollout status deployment checkout'
      - *drain
rejects:
  budget-too-late:
    with-a-budget:
      run: [*drain, 'kubectl create pdb web --selector=app=web --min-available=1']
      fails: [none-failed]
      hint: requests-failed
  too-strict:
    with-a-budget:
      run: ['kubectl create pdb web --selector=app=web --min-available=2', &try-drain 'kubectl drain worker-2 --ignore-daemonsets --timeout=10s']
      fails: [drained, none-failed]
      hint: too-strict
  trusted-the-budget:
    your-turn:
      run: [*drain]
      fails: [budget-works, none-failed]
      hint: requests-failed
  only-the-selector:
    your-turn:
      run: ['sed s/check-out/checkout/ checkout.yaml | kubectl apply -f -', *try-drain]
      fails: [budget-works, drained]
      hint: drain-is-blocked
