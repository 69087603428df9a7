format: 1
id: one-goes-one-comes
kind: demo
minutes: 10
topic: workloads
difficulty: beginner
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup: {}
names:
  web: 'pods.filter(p, !has(p.metadata.deletionTimestamp))'
  replacement: 'pods.filter(p, pods.filter(q, q.metadata.creationTimestamp < p.metadata.creationTimestamp).size() >= 2)'
  counter: 'replicasets'
steps:
  - id: three-please
    subject: {show: replicas, of: deploy/web, fields: [node], numbers: [applied, created, scheduled, started]}
    camera:
      - {cue: nobody-said-where, when: 'size(pods) == 3'}
    goals:
      - {id: three-run, assert: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}}
  - id: one-has-to-go
    subject: {show: replicas, of: deploy/web, fields: [], numbers: [deleted, gap, created]}
    setup:
      run: ['kubectl expose deployment web --port=80', {wait: 2s}]
      visitors: svc/web
    predict:
      id: how-many-later
      done: 'pods.exists(p, !(p.metadata.name in start.po))'
      after: 10s
      options:
        two: 'size(pods) == 2'
        it-comes-back: 'size(pods) == 3 && pods.all(p, p.metadata.name in start.po)'
        a-successor: 'size(pods) == 3 && pods.exists(p, !(p.metadata.name in start.po))'
      answer: a-successor
    camera:
      - {cue: somebody-noticed, when: 'pods.exists(p, !(p.metadata.name in start.po))', highlight: ['{replacement}']}
    goals:
      - id: three-again
        cel: 'size(pods) == 3 && pods.exists(p, !(p.metadata.name in start.po)) && pods.all(p, p.status.containerStatuses.exists(c, c.ready))'
  - id: only-the-program
    subject: {show: pod, of: '{web}', fields: [restarts], laterFields: [kubelet], numbers: [exited, restarted]}
    predict:
      id: who-helps
      done: 'pods.exists(p, p.status.containerStatuses.exists(c, has(c.state.terminated) || c.restartCount > 0))'
      after: 3s
      options:
        a-new-pod: 'pods.exists(p, !(p.metadata.name in start.po))'
        same-pod: 'pods.all(p, p.metadata.name in start.po && p.status.containerStatuses.exists(c, c.ready))'
        nobody: 'pods.exists(p, !p.status.containerStatuses.exists(c, c.ready))'
      answer: same-pod
    goals:
      - id: started-again
        cel: 'size(pods) == 3 && pods.exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0 && c.ready))'
  - id: who-counts
    subject: {show: replicas, of: deploy/web, fields: [deployment, replicaset], numbers: [replicaset-deleted, collected, replicaset-created, created]}
    predict:
      id: what-becomes-of-three
      done: '!start.replicasets.exists(r, replicasets.exists(n, n.metadata.uid == r.metadata.uid))'
      after: 10s
      options:
        they-live-on: 'pods.all(p, p.metadata.name in start.po)'
        three-new-ones: 'size(pods) == 3 && pods.all(p, !(p.metadata.name in start.po))'
        all-gone: 'size(pods) == 0'
      answer: three-new-ones
    goals:
      - id: counted-again
        cel: 'size(pods) == 3 && pods.all(p, !(p.metadata.name in start.po) && p.status.containerStatuses.exists(c, c.ready))'
  - id: delete-the-deployment
    edition: 2
    setup: {}
    subject: {show: replicas, of: deploy/web, fields: [deployment, replicaset], numbers: [deployment-deleted, collected]}
    predict:
      id: what-returns
      done: '!("web" in deploy)'
      after: 10s
      options:
        everything: '"web" in deploy'
        only-pods: '!("web" in deploy) && size(pods) > 0'
        nothing: '!("web" in deploy) && size(pods) == 0'
      answer: nothing
    goals:
      - {id: all-gone, cel: '!("web" in deploy) && size(pods) == 0'}
solutions:
  shown:
    three-please: ['kubectl create deployment web --image=nginx --replicas=3']
    one-has-to-go: ['kubectl delete pod {web}']
    only-the-program: [{do: kill-container, pod: '{web}', container: nginx}, {wait: 3s}, 'kubectl get pods']
    who-counts: ['kubectl delete replicaset {counter}']
    delete-the-deployment: ['kubectl delete deployment web']
