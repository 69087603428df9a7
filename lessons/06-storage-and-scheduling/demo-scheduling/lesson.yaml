format: 1
id: scheduling-demo
kind: demo
minutes: 12
topic: scheduling
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup: {files: [reports.yaml, shop.yaml, search.yaml, cache.yaml, batch.yaml]}
names:
  first: 'po["reports"].spec.nodeName'
steps:
  - id: filter
    subject: {show: placement, of: [pod/reports, node/control-plane], path: fit, fields: [taints, requests, verdicts], numbers: []}
    diagram: {show: scheduling, of: pod/reports}
    goals:
      - {id: reports-runs, outline: pod/reports, cel: 'po["reports"].status.phase == "Running"'}
  - id: score
    subject: {show: placement, of: pod/shop, path: fit, fields: [requests, scores], numbers: []}
    diagram: {show: scheduling, of: pod/shop}
    goals:
      - {id: shop-runs, outline: pod/shop, cel: 'po["shop"].status.phase == "Running" && po["shop"].spec.nodeName != first'}
  - id: requests-and-use
    subject: {show: placement, of: pod/search, path: fit, fields: [requests, usage, verdicts], numbers: []}
    diagram: {show: scheduling, of: pod/search}
    predict:
      id: does-it-fit
      done: '"search" in po'
      after: 5s
      options:
        runs: 'po["search"].spec.nodeName != "" && size(pods) == 3'
        replaces: 'size(pods) < 3'
        waits: 'po["search"].spec.nodeName == "" && size(pods) == 3'
      answer: waits
    goals:
      - {id: scheduler-decided, outline: pod/search, cel: 'po["search"].status.conditions.exists(c, c.type == "PodScheduled")', holdFor: 5s}
  - id: make-room
    subject: {show: placement, of: pod/search, path: fit, fields: [requests, verdicts], numbers: []}
    diagram: {show: scheduling, of: pod/search}
    goals:
      - {id: search-runs, cel: 'po["search"].status.phase == "Running"'}
  - id: taint
    subject: {show: placement, of: pod/cache, path: fit, fields: [taints, requests, verdicts], numbers: []}
    diagram: {show: scheduling, of: pod/cache}
    predict:
      id: running-pod
      done: 'nodes.exists(n, n.spec.taints.exists(t, t.key == "team"))'
      after: 5s
      options:
        stays: '"reports" in po && !po["reports"].status.conditions.exists(c, c.type == "DisruptionTarget")'
        evicted: '!("reports" in po) || po["reports"].status.conditions.exists(c, c.type == "DisruptionTarget")'
      answer: stays
    goals:
      - {id: node-tainted, cel: 'no[first].spec.taints.exists(t, t.key == "team" && t.effect == "NoSchedule")', holdFor: 5s}
      - {id: cache-runs, outline: pod/cache, cel: 'po["cache"].status.phase == "Running" && po["cache"].spec.nodeName != first'}
  - id: toleration
    subject: {show: placement, of: [pod/batch, node/control-plane], path: fit, fields: [taints, tolerations, requests, verdicts], numbers: []}
    diagram: {show: scheduling, of: pod/batch}
    goals:
      - {id: batch-runs, outline: pod/batch, cel: 'po["batch"].status.phase == "Running" && po["batch"].spec.nodeName == first'}
solutions:
  shown:
    filter: ['kubectl apply -f reports.yaml']
    score: ['kubectl apply -f shop.yaml']
    requests-and-use: ['kubectl apply -f search.yaml', {wait: 2s}, 'kubectl events --for pod/search']
    make-room: ['kubectl delete pod shop']
    taint: ['kubectl taint node {first} team=finance:NoSchedule', 'kubectl apply -f cache.yaml']
    toleration: ['kubectl apply -f batch.yaml', {wait: 3s}]
