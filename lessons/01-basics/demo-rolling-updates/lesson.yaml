format: 1
id: open-all-night
kind: demo
minutes: 10
topic: workloads
difficulty: beginner
world:
  name: three-nodes
  seed: 1
  version: 1.37
  random: by-purpose
setup:
  apply: [web.yaml]
  run: ['kubectl expose deployment web --port=80']
  until: 'deploy["web"].status.readyReplicas == 3 && "web" in svc'
  visitors: svc/web
names:
  wanted: 'deploy["web"].spec.template.spec.containers[0].image'
  serving: 'pods.filter(p, !has(p.metadata.deletionTimestamp) && p.status.containerStatuses.exists(c, c.ready)).size()'
steps:
  - id: new-version
    subject: {show: replicas, of: deploy/web, fields: [rollout], numbers: [template, replicaset-created, rolled]}
    predict:
      id: who-goes-first
      done: 'wanted == "nginx:1.31"'
      after: 1s
      options:
        all-at-once: 'pods.all(p, has(p.metadata.deletionTimestamp))'
        old-one-first: 'serving < 3'
        new-one-first: 'serving == 3 && pods.exists(p, !(p.metadata.name in start.po))'
      answer: new-one-first
    camera:
      - {cue: one-too-many, when: 'size(pods) > 3'}
    goals:
      - id: all-are-new
        cel: 'size(pods) == 3 && serving == 3 && pods.all(p, p.spec.containers[0].image == "nginx:1.31")'
      - {id: never-closed, always: 'serving >= 3'}
  - id: two-digits-swapped
    subject: {show: replicas, of: deploy/web, fields: [rollout], numbers: [template, stuck]}
    predict:
      id: what-visitors-see
      done: 'wanted == "nginx:1.81"'
      after: 30s
      options:
        nothing: 'serving == 0'
        less: 'serving > 0 && serving < 3'
        the-page: 'serving == 3'
      answer: the-page
    camera:
      - {cue: no-such-thing, when: 'pods.exists(p, p.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason == "ImagePullBackOff"))'}
    goals:
      - id: it-waits
        cel: 'serving == 3 && pods.exists(p, p.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason == "ImagePullBackOff"))'
        holdFor: 5s
      - {id: never-closed, always: 'serving >= 3'}
  - id: never-mind
    subject: {show: replicas, of: deploy/web, fields: [revisions], numbers: [template, removed]}
    goals:
      - id: as-before
        cel: 'wanted == "nginx:1.31" && size(pods) == 3 && serving == 3'
      - {id: never-closed, always: 'serving >= 3'}
  - id: recreate
    edition: 2
    setup:
      # Deletes the ReplicaSets without Pods, which would crowd the picture.
      run:
        - "kubectl patch deployment web -p 'spec: {revisionHistoryLimit: 0}'"
        - {wait: 2s}
        - "kubectl patch deployment web -p 'spec: {revisionHistoryLimit: 10}'"
    subject: {show: replicas, of: deploy/web, fields: [rollout], laterFields: [strategy], numbers: [template, stuck]}
    predict:
      id: with-recreate
      done: 'wanted == "nginx:1.91"'
      after: 20s
      options:
        nothing: 'serving == 0'
        less: 'serving > 0 && serving < 3'
        the-page: 'serving == 3'
      answer: nothing
    goals:
      - id: site-is-down
        cel: 'serving == 0 && pods.exists(p, p.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason == "ImagePullBackOff"))'
solutions:
  shown:
    new-version: ['kubectl set image deployment/web nginx=nginx:1.31']
    two-digits-swapped: ['kubectl set image deployment/web nginx=nginx:1.81', {wait: 20s}, 'kubectl get pods']
    never-mind: ['kubectl rollout undo deployment/web', 'kubectl rollout history deployment/web']
    recreate:
      - "kubectl patch deployment web -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'"
      - 'kubectl set image deployment/web nginx=nginx:1.91'
