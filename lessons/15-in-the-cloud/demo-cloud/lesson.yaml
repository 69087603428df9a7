format: 1
id: cloud-demo
kind: demo
minutes: 10
topic: cluster
difficulty: beginner
world: {name: cloud, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [notes.yaml]
  until: 'size(nodes) == 3 && nodes.all(n, isReady(n))'
names:
  pool: 'custom["NodePool"]'
  home: 'pods.map(p, p.spec.nodeName)[0]'
steps:
  - id: a-disk
    subject: {show: cloud, of: deploy/notes, fields: [pool, disks], numbers: [scheduled, provisioned, attached]}
    goals:
      - {id: file-exists, cel: &has-file 'runningContainersOf(deploy["notes"]).exists(c, "/data/todo.txt" in c.files)'}
  - id: the-disk-moves
    subject: {show: cloud, of: deploy/notes, fields: [pool, disks], numbers: [evicted, node-requested, attached, started]}
    predict:
      id: where-it-runs
      done: 'nodes.exists(n, n.spec.unschedulable)'
      after: 75s
      options:
        other-zone: 'pods.exists(p, isReady(p) && p.spec.nodeName in start.no)'
        new-node: 'pods.exists(p, isReady(p) && !(p.spec.nodeName in start.no))'
        nowhere: '!pods.exists(p, isReady(p))'
      answer: new-node
    goals:
      - {id: runs-again, cel: 'isReady(deploy["notes"]) && pods.all(p, !(p.spec.nodeName in start.no))'}
    camera:
      - {cue: ordered, when: 'pool.status.desired > 3', speed: 4}
    wait: 2m
  - id: the-file-is-there
    subject: {show: files, files: ['deploy/notes:/data/todo.txt'], fields: [lines, mounts], numbers: []}
    goals:
      - {id: was-read, history: {used: [kubectl exec]}}
      - {id: file-survived, cel: *has-file}
  - id: a-node-leaves
    subject: {show: cloud, of: deploy/notes, fields: [pool, disks, verdicts, node-hours], numbers: []}
    goals:
      - {id: three-nodes, cel: 'size(nodes) == 3 && isReady(deploy["notes"])'}
    camera:
      - {cue: waiting, when: 'has(pool.spec.autoscaling.scaleDownUnneededTime)', speed: 10}
    wait: 3m
  - id: a-load-balancer
    subject: {show: cloud, path: provider, of: [deploy/notes, pvc/notes, svc/notes], fields: [pool, disks, load-balancer], numbers: []}
    goals:
      - {id: has-address, cel: 'size(svc["notes"].status.loadBalancer.ingress) > 0'}
    wait: 1m
  - id: what-still-costs
    subject: {show: cloud, path: provider, of: [deploy/notes, pvc/notes, svc/notes], fields: [pool, disks, load-balancer], numbers: []}
    predict:
      id: still-billed
      done: '!("notes" in deploy)'
      after: 10s
      options:
        neither: '!("notes" in svc) && size(persistentvolumes) == 0'
        disk: '!("notes" in svc) && size(persistentvolumes) > 0'
        both: '"notes" in svc && size(persistentvolumes) > 0'
      ordered: true
      answer: both
    goals:
      - {id: pod-is-gone, cel: '!("notes" in deploy) && size(pods) == 0'}
  - id: stop-paying
    subject: {show: cloud, path: provider, of: [pvc/notes, svc/notes], fields: [pool, disks, load-balancer], numbers: []}
    goals:
      - {id: nothing-left, cel: '!("notes" in svc) && size(persistentvolumes) == 0'}
    wait: 1m
solutions:
  shown:
    a-disk:
      - 'kubectl apply -f notes.yaml'
      - 'kubectl rollout status deployment notes'
      - "kubectl exec deploy/notes -- sh -c 'echo Buy milk > /data/todo.txt'"
    the-disk-moves: ['kubectl drain {home} --ignore-daemonsets --delete-emptydir-data']
    the-file-is-there: ['kubectl exec deploy/notes -- cat /data/todo.txt']
    a-node-leaves: ['nodepool autoscale --min 3 --max 6 --scale-down-unneeded-time 2m --scale-down-delay-after-add 2m']
    a-load-balancer: ['kubectl expose deployment notes --port=80 --type=LoadBalancer']
    what-still-costs: ['kubectl delete deployment notes']
    stop-paying: ['kubectl delete service/notes pvc/notes']
