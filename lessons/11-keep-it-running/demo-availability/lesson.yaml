format: 1
id: availability-demo
kind: demo
minutes: 10
topic: workloads
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [spread.yaml]
  apply: [shop.yaml]
  run: ['kubectl expose deployment shop --port=80 --target-port=8080', {wait: 15s}, {visitors: svc/shop, rate: 2}]
  until: 'visitors.served > 0'
names:
  settled: 'isReady(deploy["shop"]) && size(pods) == deploy["shop"].spec.replicas'
  busy: 'podsOf(deploy["shop"]).map(p, p.spec.nodeName)[0]'
steps:
  - id: release
    subject: {show: lanes, of: [deploy/shop, svc/shop], fields: [commands, pods, requests, start-up, pre-stop]}
    camera:
      - {cue: rolling, when: 'size(pods) > 2', speed: 2}
    goals:
      - {id: released, cel: 'settled && containerOf(deploy["shop"]).image == "kubarium/shop:1.1"'}
      - &none-failed {id: none-failed, cel: 'visitors.failed == 0'}
    wait: 30s
  - id: drain
    subject: {show: lanes, of: [deploy/shop, svc/shop], fields: [pods, node, requests]}
    camera:
      - {cue: evicting, when: 'no["worker-1"].spec.unschedulable', speed: 1}
    goals:
      - {id: drained, cel: 'settled && pods.all(p, p.spec.nodeName != "worker-1")'}
      - *none-failed
    wait: 20s
  - id: node-returns
    subject: {show: traffic, of: [svc/shop, machine/worker-1, machine/worker-2], fields: [node], numbers: []}
    predict:
      id: where-pods-run
      done: &all-open 'nodes.all(n, !n.spec.unschedulable)'
      after: 30s
      options:
        balanced: 'pods.exists(p, p.spec.nodeName != busy)'
        together: 'pods.all(p, p.spec.nodeName == busy)'
      answer: together
    camera:
      - {cue: waiting, when: *all-open, speed: 6}
    goals:
      - {id: back, cel: *all-open, holdFor: 30s}
    wait: 35s
  - id: spread
    subject: {show: traffic, of: [svc/shop, deploy/shop, machine/worker-1, machine/worker-2], fields: [node, spread], numbers: []}
    camera:
      - {cue: rolling, when: 'size(pods) > 2', speed: 2}
    goals:
      - {id: spread, cel: 'settled && pods.exists(p, p.spec.nodeName != busy)'}
    wait: 30s
  - id: sale
    subject: {show: traffic, of: svc/shop, fields: [rate, cpu], numbers: []}
    predict:
      id: what-happens
      done: &sale 'visitors.rate == 8'
      after: 20s
      options:
        more-pods: 'size(pods) > 2'
        more-cpu: 'size(pods) == 2 && visitors.failed == 0'
        errors: 'size(pods) == 2 && visitors.failed > 0'
      answer: errors
    camera:
      - {cue: rush, when: *sale, speed: 3}
    goals:
      - {id: sale-is-on, cel: *sale, holdFor: 20s}
    wait: 25s
  - id: autoscale
    subject: {show: lanes, of: [deploy/shop, svc/shop, hpa/shop], fields: [commands, ready, requests]}
    setup:
      run:
        - >-
          curl -sL https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
          | sed 's/--kubelet-use-node-status-port/--kubelet-insecure-tls/' | kubectl apply -f -
      until: 'isReady(allDeployments.byName("kube-system", "metrics-server"))'
    camera:
      - {cue: measuring, when: '"shop" in hpa', speed: 6}
    goals:
      - {id: caught-up, cel: 'isReady(deploy["shop"], 6) && visitors.secondsWithoutFailure >= 5'}
    wait: 2m
  - id: power-failure
    subject: {show: lanes, of: [deploy/shop, svc/shop], fields: [commands, endpoints, requests, node-grace]}
    setup: {visitors: {to: svc/shop, rate: 2}}
    predict:
      id: how-long
      done: &is-off '!machines["worker-2"].isOn'
      after: 80s
      options:
        none: 'visitors.failed == 0'
        a-minute: 'visitors.failed > 0 && visitors.recent.failed == 0'
        minutes: 'visitors.recent.failed > 0'
      ordered: true
      answer: a-minute
    camera:
      - {cue: waiting, when: *is-off, speed: 7}
    goals:
      - {id: is-off, cel: *is-off, holdFor: 80s}
      - {id: recovered, cel: 'visitors.secondsWithoutFailure >= 10'}
    wait: 90s
solutions:
  shown:
    release: ['kubectl set image deployment/shop shop=kubarium/shop:1.1']
    drain: ['kubectl drain worker-1 --ignore-daemonsets']
    node-returns: ['kubectl uncordon worker-1']
    spread: ['kubectl patch deployment shop --patch-file spread.yaml']
    sale: [{visitors: svc/shop, rate: 8}]
    autoscale: ['kubectl autoscale deployment shop --min=2 --max=6 --cpu=50%']
    power-failure: [{do: power-off, machine: worker-2}]
