format: 1
id: step-by-step-demo
kind: demo
minutes: 10
topic: cluster
difficulty: intermediate
world: {name: nodes-1, seed: 1, version: 1.37, random: by-purpose}
setup:
  run:
    - {do: hold, component: deployment-controller}
    - {do: hold, component: replicaset-controller}
    - {do: hold, component: kube-scheduler}
    - {do: hold, component: kubelet/worker-1}
steps:
  - id: create-a-deployment
    subject: {show: queues, of: deploy/web, path: fill, fields: [deployment-controller]}
    goals:
      - {id: is-stored, cel: '"web" in deploy && size(rs) == 0', holdFor: 1s}
    wait: 10s
  - id: deployment-controller
    subject: {show: queues, of: [rs], fields: [deployment-controller, replicaset-controller]}
    predict:
      id: what-is-created
      done: 'size(rs) > 0'
      after: 1s
      options:
        replicaset: 'size(pods) == 0'
        one-pod: 'size(pods) == 1'
        two-pods: 'size(pods) == 2'
      answer: replicaset
    goals:
      - {id: has-replicaset, cel: 'size(rs) == 1 && size(pods) == 0', holdFor: 1s}
    wait: 10s
  - id: replicaset-controller
    subject: {show: queues, of: [pods], fields: [replicaset-controller, kube-scheduler]}
    predict:
      id: how-many-pods
      done: 'size(pods) > 0'
      after: 1s
      options:
        one: 'size(pods) == 1'
        two: 'size(pods) == 2'
      answer: two
    goals:
      - {id: has-pods, cel: 'size(pods) == 2 && pods.all(p, p.spec.nodeName == "")', holdFor: 1s}
    wait: 10s
  - id: scheduler
    subject: {show: queues, of: [pods, node/worker-1], fields: [kube-scheduler, kubelet]}
    goals:
      - {id: one-is-bound, cel: 'size(pods.filter(p, p.spec.nodeName != "")) == 1', holdFor: 1s}
    wait: 10s
  - id: kubelet
    subject: {show: queues, of: [pods, node/worker-1], fields: [kubelet]}
    predict:
      id: what-kubectl-shows
      done: &runs 'size(runningContainersOf(deploy["web"])) == 1'
      after: 2s
      options:
        running: 'pods.exists(p, p.status.phase == "Running")'
        not-yet: 'pods.all(p, p.status.phase == "Pending")'
      answer: not-yet
    goals:
      - {id: container-runs, cel: *runs, holdFor: 3s}
    wait: 30s
  - id: report-the-status
    subject: {show: queues, of: [pods, node/worker-1], fields: [kubelet]}
    goals:
      - {id: one-runs, cel: 'pods.exists(p, p.status.phase == "Running")', holdFor: 1s}
    wait: 10s
  - id: release-all
    subject: {show: queues, of: [pods, node/worker-1], fields: [kube-scheduler, kubelet]}
    goals:
      - {id: two-run, cel: 'isReady(deploy["web"], 2)'}
    wait: 20s
solutions:
  shown:
    create-a-deployment: ['kubectl create deployment web --image=nginx --replicas=2']
    deployment-controller: [{do: step, component: deployment-controller}]
    replicaset-controller: [{do: step, component: replicaset-controller}]
    scheduler: [{do: step, component: kube-scheduler}]
    kubelet: [{do: step, component: kubelet/worker-1}]
    report-the-status: [{do: step, component: kubelet/worker-1}]
    release-all: [{do: release, component: all}]
