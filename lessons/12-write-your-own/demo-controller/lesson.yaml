format: 1
id: controller-demo
kind: demo
minutes: 10
topic: cluster
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [controller.mjs, api.mjs, controller.yaml, site-crd.yaml, blog.yaml]
  run:
    - 'kubectl create configmap site-controller --from-file=controller.mjs --from-file=api.mjs'
    - 'kubectl apply -f site-crd.yaml'
    - 'kubectl wait crd/sites.example.com --for=condition=Established'
    - 'kubectl apply -f controller.yaml'
  until: '"site-controller" in deploy'
names:
  blog: 'custom["Site"]'
  resizes: 'writes.filter(w, w.user.endsWith(":site-controller") && "spec.replicas" in w.fields).size()'
steps:
  - id: create-a-site
    subject: {show: exchange, of: ['{blog}'], fields: [objects, etcd]}
    predict:
      id: what-happens
      done: &has-site 'size(custom["Site"]) == 1'
      after: 4s
      options:
        pods: 'size(pods) > 0'
        refused: 'size(custom["Site"]) == 0'
        stored: 'size(custom["Site"]) == 1 && size(pods) == 0'
      answer: stored
    goals:
      - {id: stored, cel: *has-site, holdFor: 4s}
    wait: 10s
  - id: start-the-controller
    subject: {of: ['{blog}', deploy/site-controller, deploy/blog], fields: [spec.size, spec.replicas, pods, actors], numbers: []}
    camera:
      - {cue: starting, when: 'deploy["site-controller"].spec.replicas == 1', speed: 1}
    goals:
      - {id: runs, cel: 'isReady(deploy["blog"], 2)', outline: deploy/blog}
    wait: 30s
  - id: change-the-site
    subject: &messages {show: exchange, of: ['{blog}', deploy/blog], fields: [objects, watch]}
    camera:
      - {cue: stored, when: 'blog.spec.size == 3', speed: 1}
    goals:
      - {id: three-run, cel: 'isReady(deploy["blog"], 3)'}
    wait: 15s
  - id: scale-by-hand
    subject: *messages
    predict:
      id: who-wins
      done: &scaled 'writes.exists(w, w.reason.startsWith("kubectl scale"))'
      after: 3s
      options:
        both-one: 'blog.spec.size == 1 && deploy["blog"].spec.replicas == 1'
        differ: 'blog.spec.size == 3 && deploy["blog"].spec.replicas == 1'
        both-three: 'blog.spec.size == 3 && deploy["blog"].spec.replicas == 3'
      answer: both-three
    camera:
      - {cue: accepted, when: *scaled, speed: 1}
    goals:
      - {id: scaled, cel: *scaled, holdFor: 3s}
    wait: 10s
  - id: stop-the-controller
    subject: {of: ['{blog}', deploy/site-controller, deploy/blog], fields: [spec.size, spec.replicas, pods], numbers: []}
    goals:
      - {id: differ, cel: 'blog.spec.size == 4 && isReady(deploy["blog"], 3) && deploy["site-controller"].spec.replicas == 0'}
    wait: 10s
  - id: catch-up
    subject: {show: exchange, of: ['{blog}', deploy/blog, deploy/site-controller], fields: [objects, watch, previous-step]}
    predict:
      id: how-many-changes
      done: 'isReady(deploy["site-controller"], 1)'
      after: 3s
      options:
        none: 'resizes == 0'
        once: 'resizes == 1'
        each: 'resizes > 1'
      ordered: true
      answer: once
    camera:
      - {cue: starting, when: 'deploy["site-controller"].spec.replicas == 1', speed: 1}
    goals:
      - {id: four-run, cel: 'isReady(deploy["blog"], 4)', holdFor: 3s}
    wait: 20s
  - id: delete-the-site
    subject: {show: exchange, of: ['{blog}', deploy/blog], fields: [objects, controllers]}
    goals:
      - {id: gone, cel: '!("blog" in deploy) && size(pods) == 1'}
    wait: 15s
solutions:
  shown:
    create-a-site: ['kubectl apply -f blog.yaml', {wait: 3s}, 'kubectl get sites,pods']
    start-the-controller: [&start 'kubectl scale deployment site-controller --replicas=1']
    change-the-site: ["kubectl patch site blog --type=merge -p 'spec: {size: 3}'"]
    scale-by-hand: ['kubectl scale deployment blog --replicas=1', {wait: 3s}, 'kubectl get deployment blog']
    stop-the-controller:
      - 'kubectl scale deployment site-controller --replicas=0'
      - {wait: 3s}
      - "for n in 5 1 4; do kubectl patch site blog --type=merge -p \"spec: {size: $n}\"; done"
    catch-up: [*start]
    delete-the-site: ['kubectl delete site blog']
