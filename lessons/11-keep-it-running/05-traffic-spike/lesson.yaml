format: 1
id: traffic-spike
minutes: 15
topic: workloads
difficulty: intermediate
requires: [rollout-without-errors, autoscaling]
teaches: [capacity.load-test, autoscaler.delay, capacity.headroom]
curriculum: {CKAD: [application-observability-and-maintenance], CKA: [workloads-and-scheduling]}
bullets: [D4.4, A3.3]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [web.yaml]
  run:
    - 'kubectl create service nodeport web --tcp=80:8080 --node-port=30080'
    - 'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml'
  until: 'isReady(deploy["web"]) && isReady(allDeployments.byName("kube-system", "metrics-server"))'
steps:
  - id: measure-one-pod
    subject: {show: traffic, of: svc/web, fields: [cpu], laterFields: [load-test], numbers: []}
    goals:
      - {id: tested, history: {used: [hey]}}
      - id: capacity
        answer: {type: number, cel: 'answer >= 9 && answer < 11'}
    hints:
      - {id: read-the-summary}
    quiz:
      id: twice-the-clients
      options: [more-pages, longer-wait, nothing]
      answer: longer-wait
    wait: 5s
  - id: first-sale
    subject: {show: lanes, of: [svc/web, hpa/web], fields: [commands, ready, requests, outage]}
    setup:
      files: [hpa.yaml]
      run:
        - 'kubectl scale deployment web --replicas=1'
        # The load test must have left the metrics before the autoscaler reads them.
        - {wait: 35s}
        - 'kubectl apply -f hpa.yaml'
      visitors: {to: svc/web, rate: 2}
    faults:
      - &sale {when: &sale-is-open 'svc["web"].metadata.labels["sale"] == "open"', visitors: svc/web, rate: 20}
    predict:
      id: is-it-in-time
      done: *sale-is-open
      after: 20s
      options:
        in-time: 'visitors.failed == 0 && visitors.slowestMs < 1000'
        slow: 'visitors.failed == 0 && visitors.slowestMs >= 1000'
        errors: 'visitors.failed > 0'
      answer: errors
    goals:
      - id: caught-up
        cel: 'visitors.rate == 20 && visitors.secondsWithoutFailure >= 10 && deploy["web"].status.readyReplicas > 2'
        holdFor: 5s
    hints:
      - {id: watch-the-autoscaler}
    camera:
      - &rush {cue: rush, when: 'visitors.rate == 20', speed: 3}
    wait: 150s
  - id: scale-ahead
    subject: {show: traffic, of: [svc/web, hpa/web], fields: [rate, autoscaler], numbers: []}
    setup:
      run:
        - {visitors: svc/web, rate: 2}
        - 'kubectl label service web sale-'
        - 'kubectl delete hpa --all'
        - 'kubectl scale deployment web --replicas=1'
        - {wait: 35s}
        - 'kubectl apply -f hpa.yaml'
    open: hpa.yaml
    faults: [*sale]
    goals:
      - id: headroom
        cel: >-
          hpa["web"].spec.scaleTargetRef.name == "web" && envOf(deploy["web"]) == envOf(start.deploy["web"])
          && (!("cpu" in containerOf(deploy["web"]).resources.limits)
          || double(hpa["web"].spec.minReplicas) * quantity(containerOf(deploy["web"]).resources.limits["cpu"]).asApproximateFloat() >= 0.66)
      - &sale-is-served
        id: sale-is-served
        cel: 'visitors.rate == 20 && visitors.sinceRateChange.failed == 0'
        holdFor: 20s
    hints:
      - {id: do-the-sum}
      - &requests-failed {id: requests-failed, when: 'visitors.rate == 20 && visitors.sinceRateChange.failed > 0'}
      - id: scaled-by-hand
        when: 'typed.exists(t, t.contains(" scale ")) && hpa["web"].spec.minReplicas == 1'
    camera: [*rush]
    wait: 25s
  - id: your-turn
    subject: {show: traffic, of: [svc/checkout, hpa/checkout], fields: [rate, autoscaler, cpu], numbers: []}
    setup:
      apply: [checkout.yaml]
      run:
        - {visitors: svc/web, rate: 0}
        - 'kubectl create service nodeport checkout --tcp=80:8080 --node-port=30081'
        - 'kubectl delete hpa,deployment,service web --ignore-not-found'
        - 'kubectl rollout status deployment checkout'
        - {wait: 2s}
      visitors: {to: svc/checkout, rate: 1}
    open: checkout.yaml
    faults:
      - {when: 'svc["checkout"].metadata.labels["sale"] == "open"', visitors: svc/checkout, rate: 20}
    goals:
      - id: headroom
        cel: >-
          hpa["checkout"].spec.scaleTargetRef.name == "checkout" && envOf(deploy["checkout"]) == envOf(start.deploy["checkout"])
          && (!("cpu" in containerOf(deploy["checkout"]).resources.limits)
          || double(hpa["checkout"].spec.minReplicas) * quantity(containerOf(deploy["checkout"]).resources.limits["cpu"]).asApproximateFloat() >= 0.93)
      - id: all-running
        cel: 'deploy["checkout"].status.readyReplicas >= hpa["checkout"].spec.minReplicas'
      - *sale-is-served
    hints:
      - {id: measure-first, for: [headroom]}
      - {id: count-ready-pods}
      - *requests-failed
    camera: [*rush]
    wait: 25s
solutions:
  more-pods:
    measure-one-pod: ['hey -z 10s -c 4 http://worker-1:30080', {answer: capacity, type: 10}]
    first-sale: [&open-web 'kubectl label service web sale=open']
    scale-ahead:
      - {write: hpa.yaml, from: solutions/hpa.yaml}
      - 'kubectl apply -f hpa.yaml'
      - {wait: 35s}
      - *open-web
    your-turn:
      - {write: checkout.yaml, from: solutions/checkout.yaml}
      - 'kubectl apply -f checkout.yaml'
      - {wait: 50s}
      - &open-checkout 'kubectl label service checkout sale=open'
  larger-pods:
    measure-one-pod: ['hey -n 40 -c 2 http://worker-2:30080', {answer: capacity, type: '9.99'}]
    first-sale: [*open-web]
    scale-ahead:
      - 'kubectl set resources deployment web --requests=cpu=800m --limits=cpu=800m'
      - 'kubectl rollout status deployment web'
      - *open-web
    your-turn:
      - 'kubectl set resources deployment checkout --requests=cpu=1 --limits=cpu=1'
      - 'kubectl rollout status deployment checkout'
      - *open-checkout
rejects:
  scaled-by-hand:
    scale-ahead:
      run: ['kubectl scale deployment web --replicas=4']
      fails: [headroom, sale-is-served]
      hint: scaled-by-hand
  opened-too-early:
    scale-ahead:
      run: [{write: hpa.yaml, from: solutions/hpa.yaml}, 'kubectl apply -f hpa.yaml', *open-web]
      fails: [sale-is-served]
      hint: requests-failed
  pods-are-pending:
    your-turn:
      run:
        - "sed 's/minReplicas: 1/minReplicas: 5/' checkout.yaml | kubectl apply -f -"
        - {wait: 35s}
        - *open-checkout
      fails: [all-running, sale-is-served]
      hint: requests-failed
