format: 1
id: kubectl-demo
kind: demo
minutes: 10
topic: observability
difficulty: beginner
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [orders.yaml]
  run:
    - 'kubectl create namespace shop'
    - 'kubectl create deployment db -n shop --image=redis:7.4'
    - 'kubectl expose deployment db -n shop --port=6379'
  until: 'isReady(allDeployments.byName("shop", "db")) && allServices.exists(s, s.metadata.name == "db")'
names:
  orders: 'allDeployments.filter(d, d.metadata.name == "orders")'
  crashing: 'podsOf(orders).exists(p, p.status.containerStatuses.exists(c, !c.ready && c.restartCount > 0))'
steps:
  - id: find-it
    subject: {of: [ns/default, deploy/orders -n shop, deploy/db -n shop], fields: [namespace, pods], numbers: []}
    camera:
      - {cue: created, when: 'orders != null', speed: 1}
    goals:
      - {id: crashes, cel: 'crashing', outline: none}
    wait: 15s
  - id: switch-namespace
    subject: {show: files, of: [machine/laptop, ns/shop], files: ['.kube/config#namespace'], fields: [lines], laterFields: [files], numbers: []}
    predict:
      id: who-is-affected
      done: &switched 'files[".kube/config"].contains("namespace: shop")'
      options:
        laptop: 'size(writes) == 0'
        everyone: 'size(writes) > 0'
      answer: laptop
    goals:
      - {id: switched, cel: *switched}
    wait: 5s
  - id: delete-the-pod
    subject: {show: replicas, of: deploy/orders -n shop, fields: [image], numbers: []}
    predict:
      id: does-it-help
      done: &replaced 'podsOf(orders).exists(p, !start.allPods.exists(s, s.metadata.uid == p.metadata.uid))'
      after: 6s
      options:
        runs: '!crashing && size(podsOf(orders)) > 0'
        crashes: 'crashing'
      answer: crashes
    camera:
      - {cue: starting, when: *replaced, speed: 1}
    goals:
      - {id: replaced, cel: *replaced, holdFor: 6s}
    wait: 15s
  - id: read-the-log
    subject: {show: pod, of: deploy/orders -n shop, fields: [events, log], numbers: []}
    goals:
      - {id: read, history: {used: [kubectl describe, kubectl logs]}}
    wait: 5s
  - id: quick-fix
    subject: &manifest {of: deploy/orders -n shop, fields: [env, pods], path: apply, numbers: []}
    camera:
      - {cue: replacing, when: 'envOf(orders)["DB_HOST"] == "db"', speed: 1}
    goals:
      - {id: runs, cel: &works 'isReady(orders) && envOf(orders)["DB_HOST"] == "db"', holdFor: 2s}
    wait: 15s
  - id: apply-the-old-file
    subject: *manifest
    predict:
      id: what-wins
      done: &applied 'writes.exists(w, w.reason.startsWith("kubectl apply"))'
      after: 2s
      options:
        stays: 'envOf(orders)["DB_HOST"] == "db"'
        undone: 'envOf(orders)["DB_HOST"] == "old-db"'
        conflict: 'false'
      answer: undone
    camera:
      - {cue: configured, when: *applied, speed: 1}
    goals:
      - {id: applied, cel: 'crashing', holdFor: 2s}
    wait: 15s
  - id: fix-the-file
    subject: *manifest
    camera:
      - {cue: replacing, when: 'envOf(orders)["DB_HOST"] == "db"', speed: 1}
    goals:
      - {id: runs, cel: *works, holdFor: 2s}
      - {id: file-fixed, cel: '!files["orders.yaml"].contains("old-db")'}
    wait: 15s
solutions:
  shown:
    find-it: ['kubectl apply -f orders.yaml', {wait: 5s}, 'kubectl get pods', 'kubectl get pods -n shop']
    switch-namespace: ['kubectl config set-context --current --namespace=shop', 'kubectl get pods']
    delete-the-pod: ['kubectl delete pod -l app=orders', {wait: 6s}, 'kubectl get pods']
    read-the-log: ['kubectl describe pod -l app=orders', 'kubectl logs deploy/orders']
    quick-fix: ['kubectl set env deploy/orders DB_HOST=db']
    apply-the-old-file: ['kubectl apply -f orders.yaml']
    fix-the-file: ['sed -i s/old-db/db/ orders.yaml', 'kubectl diff -f orders.yaml | grep value:', 'kubectl apply -f orders.yaml']
