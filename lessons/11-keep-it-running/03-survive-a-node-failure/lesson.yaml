format: 1
id: survive-a-node-failure
minutes: 15
topic: scheduling
difficulty: intermediate
requires: [drain-with-a-budget, affinity-and-taints]
teaches: [node.failure-and-traffic, pod.topology-spread]
curriculum: {CKA: [workloads-and-scheduling]}
bullets: [A3.4, A3.5]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [web.yaml]
  run:
    - 'kubectl cordon worker-1'
    - 'kubectl apply -f web.yaml'
    - 'kubectl expose deployment web --port=80 --target-port=8080'
    - 'kubectl create pdb web --selector=app=web --max-unavailable=1'
    - 'kubectl rollout status deployment web'
    - {wait: 2s}
    - 'kubectl uncordon worker-1'
  until: 'isReady(deploy["web"], 4) && !no["worker-1"].spec.unschedulable'
  visitors: {to: svc/web, rate: 4}
steps:
  - id: all-on-one-node
    subject: {show: lanes, of: [deploy/web, svc/web], path: recent, fields: [commands, pods, node, endpoints, requests, node-grace]}
    diagnosis: on-request
    predict:
      id: after-a-minute
      done: &is-off '!machines["worker-2"].isOn'
      after: 60s
      options:
        none: 'visitors.recent.served == 0'
        some: 'visitors.recent.served > 0 && visitors.recent.failed > 0'
        all: 'visitors.recent.served > 0 && visitors.recent.failed == 0'
      ordered: true
      answer: none
    goals:
      - id: off-for-a-minute
        cel: &only-one-is-off '!machines["worker-2"].isOn && machines["worker-1"].isOn && machines["control-plane"].isOn'
        holdFor: 60s
    hints:
      - {id: let-it-run}
    camera:
      - &waiting {cue: waiting, when: *is-off, speed: 4}
    wait: 65s
  - id: spread-the-pods
    subject: {show: traffic, of: [svc/web, deploy/web, machine/worker-1, machine/worker-2], fields: [node, spread], numbers: []}
    setup:
      run: [{do: power-on, machine: worker-2}]
      until: 'nodes.all(n, isReady(n)) && no["worker-2"].spec.taints == [] && isReady(deploy["web"])'
    open: web.yaml
    goals:
      - id: has-rule
        cel: >-
          podSpecOf(deploy["web"]).topologySpreadConstraints.exists(c, c.topologyKey == "kubernetes.io/hostname" && selects(c.labelSelector, deploy["web"].spec.template))
          || (podSpecOf(deploy["web"]).affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution
          + podSpecOf(deploy["web"]).affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.map(t, t.podAffinityTerm))
          .exists(t, t.topologyKey == "kubernetes.io/hostname" && selects(t.labelSelector, deploy["web"].spec.template))
      - id: on-both-workers
        cel: >-
          isReady(deploy["web"]) && !pods.exists(p, selects(deploy["web"].spec.selector, p) && has(p.metadata.deletionTimestamp))
          && ["worker-1", "worker-2"].all(n, n in podsOf(deploy["web"]).map(p, p.spec.nodeName))
    hints:
      - {id: where-it-goes}
      - id: counts-the-control-plane
        when: >-
          podsOf(deploy["web"]).exists(p, p.spec.nodeName == "" && p.spec.topologySpreadConstraints.exists(c,
          !has(c.nodeTaintsPolicy) || c.nodeTaintsPolicy != "Honor"))
    wait: 30s
  - id: fail-again
    subject: {show: lanes, of: [deploy/web, svc/web], fields: [commands, pods, node, requests, node-grace]}
    diagnosis: on-request
    predict:
      id: first-half-minute
      done: *is-off
      after: 30s
      options:
        none: 'visitors.recent.failed == 0'
        half: 'visitors.recent.failed > 0 && visitors.recent.served > 0'
        all: 'visitors.recent.failed > 0 && visitors.recent.served == 0'
      ordered: true
      answer: half
    goals:
      - id: node-is-off
        cel: *only-one-is-off
      - id: recovered
        cel: '!isReady(no["worker-2"]) && visitors.secondsWithoutFailure >= 10'
    hints:
      - {id: same-failure}
    camera: [*waiting]
    quiz:
      id: what-else-helps
      options: [probe, toleration, retry]
      answer: retry
    wait: 75s
  - id: your-turn
    subject: {show: lanes, of: [deploy/checkout, deploy/stock, svc/checkout], fields: [commands, pods, node, requests], laterFields: [node-grace]}
    setup:
      files: [checkout.yaml, stock.yaml]
      run:
        - {visitors: svc/web, rate: 0}
        - {do: power-on, machine: worker-2}
        - 'kubectl delete deployment,service,pdb web --ignore-not-found'
        - 'kubectl uncordon worker-1 worker-2'
        - 'kubectl wait node/worker-2 --for=condition=Ready --timeout=2m'
        - {wait: 10s}
        - 'kubectl apply -f checkout.yaml -f stock.yaml'
        - 'kubectl expose deployment checkout --port=80 --target-port=8080'
        - 'kubectl expose deployment stock --port=80 --target-port=8080'
        - 'kubectl wait deployment --all --for=condition=Available --timeout=2m'
        - {wait: 2s}
      visitors: {to: svc/checkout, rate: 4}
    goals:
      - id: has-rules
        cel: >-
          envOf(deploy["checkout"]) == envOf(start.deploy["checkout"]) && [deploy["checkout"], deploy["stock"]].all(d,
          podSpecOf(d).topologySpreadConstraints.exists(c, c.topologyKey == "kubernetes.io/hostname" && selects(c.labelSelector, d.spec.template))
          || (podSpecOf(d).affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution
          + podSpecOf(d).affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.map(t, t.podAffinityTerm))
          .exists(t, t.topologyKey == "kubernetes.io/hostname" && selects(t.labelSelector, d.spec.template)))
      - id: prepared
        eventually: >-
          ["worker-1", "worker-2"].all(n, machines[n].isOn
          && [deploy["stock"], deploy["checkout"]].all(d, isReady(d) && n in podsOf(d).map(p, p.spec.nodeName)))
      - id: recovered
        needs: [prepared]
        cel: '!machines["worker-2"].isOn && !isReady(no["worker-2"]) && visitors.secondsWithoutFailure >= 10'
    hints:
      - {id: follow-the-request, for: [has-rules, prepared]}
      - {id: three-changes, for: [has-rules, prepared]}
      - id: tested-too-early
        when: '!machines["worker-2"].isOn && !podsOf(deploy["stock"]).exists(p, p.spec.nodeName == "worker-1")'
      - id: still-on-one-node
        when: 'deploy["stock"].spec.replicas > 1 && "kubernetes.io/hostname" in podSpecOf(deploy["stock"]).nodeSelector'
    camera: [*waiting]
    wait: 75s
solutions:
  spread-constraints:
    all-on-one-node: [&power-off {do: power-off, machine: worker-2}]
    spread-the-pods:
      - {write: web.yaml, from: solutions/web.yaml}
      - 'kubectl apply -f web.yaml'
    fail-again: [*power-off]
    your-turn:
      - {write: stock.yaml, from: solutions/stock.yaml}
      - 'kubectl apply -f stock.yaml'
      - 'kubectl rollout status deployment stock'
      - *power-off
  other-rules:
    all-on-one-node: ['ssh worker-2 sudo poweroff']
    spread-the-pods:
      - {write: web.yaml, from: solutions/web.yaml}
      - 'sed s/DoNotSchedule/ScheduleAnyway/ web.yaml | kubectl apply -f -'
    fail-again: ['ssh worker-2 sudo poweroff']
    your-turn:
      - {write: stock.yaml, from: solutions/stock-anti-affinity.yaml}
      - 'kubectl replace -f stock.yaml'
      - 'kubectl rollout status deployment stock'
      - *power-off
rejects:
  counts-the-control-plane:
    spread-the-pods:
      run:
        - {write: web.yaml, from: solutions/web.yaml}
        - 'sed /nodeTaintsPolicy/d web.yaml | kubectl apply -f -'
      fails: [on-both-workers]
      hint: counts-the-control-plane
  only-more-replicas:
    your-turn:
      run: ['kubectl scale deployment stock --replicas=2']
      fails: [has-rules, prepared, recovered]
      hint: still-on-one-node
  tested-too-early:
    your-turn:
      run: [*power-off]
      fails: [has-rules, prepared, recovered]
      hint: tested-too-early
waive:
  G20 tested-too-early: The solution switches the node off again before its Pods are ready. The message after the reject says to restart the step.
