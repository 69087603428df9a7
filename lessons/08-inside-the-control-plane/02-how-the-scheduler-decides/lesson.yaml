format: 1
id: how-the-scheduler-decides
minutes: 15
topic: scheduling
difficulty: intermediate
requires: [api-request, affinity-and-taints]
teaches: [scheduling.queue, scheduling.filtering, scheduling.scoring, scheduling.binding, scheduling.preemption]
curriculum: {KCNA: [kubernetes-fundamentals], CKA: [workloads-and-scheduling]}
bullets: [K1.3, A3.5]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [busy.yaml]
  files: [web.yaml]
  until: 'size(pods) == 2 && pods.all(p, p.status.phase == "Running")'
steps:
  - id: filter-and-score
    subject: &scheduler {show: statechart, of: component/kube-scheduler, chart: scheduler-pod}
    predict:
      id: which-node
      done: 'po["web"].spec.nodeName != ""'
      options:
        fuller: 'po["web"].spec.nodeName == "worker-1"'
        emptier: 'po["web"].spec.nodeName == "worker-2"'
        control-plane: 'po["web"].spec.nodeName == "control-plane"'
      answer: emptier
    goals:
      - {id: web-has-a-node, cel: 'po["web"].spec.nodeName != ""'}
    hints:
      - {id: apply-web}
    wait: 5s
  - id: bind-by-hand
    subject: {show: exchange, of: pod/manual, fields: [objects, scheduler, kubelet, watch, reason]}
    setup: {apply: [manual.yaml], files: [binding.yaml]}
    open: binding.yaml
    diagram: *scheduler
    predict:
      id: despite-the-taint
      done: 'po["manual"].spec.nodeName != ""'
      after: 10s
      options:
        stays-pending: 'po["manual"].status.phase == "Pending"'
        fails: 'po["manual"].status.phase == "Failed"'
        runs: 'po["manual"].status.phase == "Running"'
      answer: runs
    goals:
      - {id: manual-is-bound, cel: 'po["manual"].spec.nodeName == "control-plane"', holdFor: 10s}
    hints:
      - {id: replace-the-name}
      - {id: another-node, when: 'po["manual"].spec.nodeName != "" && po["manual"].spec.nodeName != "control-plane"'}
      - {id: pod-is-gone, when: '!("manual" in po)'}
    wait: 15s
  - id: no-node-fits
    subject: *scheduler
    setup: {files: [cache.yaml]}
    predict:
      id: how-often
      done: '"cache" in po'
      after: 15s
      options:
        every-second: 'events.exists(e, e.involvedObject.name == "cache" && has(e.series))'
        once: 'po["cache"].status.phase == "Pending" && !events.exists(e, e.involvedObject.name == "cache" && has(e.series))'
        gives-up: 'po["cache"].status.phase == "Failed"'
      answer: once
    goals:
      - {id: cache-waits, eventually: 'po["cache"].spec.nodeName == ""', holdFor: 15s}
    hints:
      - {id: count-the-attempts}
    wait: 20s
  - id: change-the-cluster
    subject: {show: lanes, of: pod/cache, fields: [commands, retries, pods, back-off]}
    diagram: {show: statechart, of: pod/cache, chart: scheduler-pod}
    goals:
      - {id: cache-has-a-node, cel: 'po["cache"].spec.nodeName == "worker-2"'}
    hints:
      - {id: both-labels}
    quiz:
      id: no-scoring
      options: [one-node, second-attempt, has-a-selector]
      answer: one-node
    wait: 10s
  - id: make-room
    subject: {show: lanes, of: [deploy/batch, pod/checkout], fields: [commands, pods, pending, grace]}
    setup:
      files: [batch.yaml, checkout.yaml]
      run: ['kubectl delete pods --all --now', 'kubectl create priorityclass high --value=1000', 'kubectl apply -f batch.yaml']
      until: 'deploy["batch"].status.readyReplicas == 2'
    diagram: {show: statechart, of: pod/checkout, chart: scheduler-pod}
    predict:
      id: while-it-stops
      done: '"checkout" in po'
      after: 5s
      options:
        runs: 'po["checkout"].status.phase == "Running"'
        is-bound: 'po["checkout"].spec.nodeName != "" && po["checkout"].status.phase != "Running"'
        has-no-node: 'po["checkout"].spec.nodeName == ""'
      answer: has-no-node
    goals:
      - {id: checkout-has-a-node, cel: 'po["checkout"].spec.nodeName != ""'}
    hints:
      - {id: wait-for-the-victim}
    wait: 45s
  - id: your-turn
    subject: {show: placement, of: deploy/payments, path: fit, fields: [requests], laterFields: [priority], numbers: []}
    setup:
      files: [reports.yaml, payments.yaml]
      run:
        - 'kubectl delete deployment batch; kubectl delete pods --all --now'
        - 'kubectl apply -f reports.yaml; kubectl rollout status deployment reports --timeout=60s'
        - 'kubectl apply -f payments.yaml'
      until: 'deploy["payments"].status.replicas == 1'
    diagram: *scheduler
    goals:
      - id: payments-runs
        cel: >-
          isReady(deploy["payments"]) && podSpecOf(deploy["payments"]).nodeName == "" && podsOf(deploy["payments"]).all(p,
          p.spec.schedulerName == "default-scheduler" && quantity(containerOf(p).resources.requests["cpu"]).compareTo(quantity("800m")) == 0)
      - id: goes-first
        cel: >-
          isReady(deploy["payments"]) && podsOf(deploy["payments"]).all(p, p.spec.priority > 1000 && !p.spec.priorityClassName.startsWith("system-")
          && priorityclasses.byName(p.spec.priorityClassName).value > priorityclasses.byName("high").value && p.spec.preemptionPolicy != "Never")
      - id: reports-unchanged
        cel: 'changes(start.deploy["reports"]) == [] && deploy["reports"].status.readyReplicas >= 1'
    hints:
      - {id: is-it-in-the-queue}
      - {id: no-victims}
      - id: reports-changed
        when: 'changes(start.deploy["reports"]) != []'
      - {id: system-class, when: 'deploy["payments"].spec.template.spec.priorityClassName.startsWith("system-")'}
      - {id: only-the-priority, when: 'pods.exists(p, p.spec.priority > 1000) && deploy["payments"].spec.template.spec.schedulerName == "kube-scheduler"'}
    wait: 20s
solutions:
  edit-the-file:
    filter-and-score: &first ['kubectl apply -f web.yaml']
    bind-by-hand: &second ['sed -i s/NODE/control-plane/ binding.yaml; kubectl create -f binding.yaml']
    no-node-fits: &third ['kubectl apply -f cache.yaml']
    change-the-cluster: &fourth ['kubectl label node control-plane disk=ssd; kubectl label node worker-2 disk=ssd']
    make-room: &fifth ['kubectl apply -f checkout.yaml']
    your-turn:
      - 'kubectl create priorityclass critical --value=2000'
      - "sed -i 's/kube-scheduler/default-scheduler/; s/high/critical/' payments.yaml; kubectl apply -f payments.yaml"
  one-fault-at-a-time:
    filter-and-score: *first
    bind-by-hand: *second
    no-node-fits: *third
    change-the-cluster: *fourth
    make-room: *fifth
    your-turn:
      - 'sed -i /schedulerName/d payments.yaml; kubectl apply -f payments.yaml'
      - {wait: 3s}
      - 'kubectl create priorityclass payments --value=5000'
      - 'sed -i s/high/payments/ payments.yaml; kubectl apply -f payments.yaml'
rejects:
  another-node:
    bind-by-hand: {run: ['sed -i s/NODE/worker-1/ binding.yaml; kubectl create -f binding.yaml'], fails: [manual-is-bound], hint: another-node}
  no-such-node:
    bind-by-hand: {run: ['kubectl create -f binding.yaml', {wait: 80s}], fails: [manual-is-bound], hint: pod-is-gone}
  reports-scaled:
    your-turn: {run: ['kubectl scale deployment reports --replicas=1'], fails: [payments-runs, goes-first, reports-unchanged], hint: reports-changed}
  system-class:
    your-turn:
      run: ["sed -i '/schedulerName/d; s/high/system-cluster-critical/' payments.yaml; kubectl apply -f payments.yaml"]
      fails: [goes-first]
      hint: system-class
  only-the-priority:
    your-turn:
      run: ['kubectl create priorityclass critical --value=2000', 'sed -i s/high/critical/ payments.yaml; kubectl apply -f payments.yaml']
      fails: [payments-runs, goes-first]
      hint: only-the-priority
