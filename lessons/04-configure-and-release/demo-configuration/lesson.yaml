format: 1
id: configuration-demo
kind: demo
minutes: 10
topic: configuration
difficulty: beginner
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [chart/Chart.yaml, chart/values.yaml, chart/templates/shop.yaml]
names:
  first: 'podsOf(deploy["shop"])'
  stuck: 'pods.exists(p, !isReady(p) && p.status.phase == "Running" && !has(p.metadata.deletionTimestamp))'
steps:
  - id: install
    subject: {of: ['secrets -l owner=helm', cm/shop, deploy/shop], fields: [.data, pods], numbers: []}
    camera:
      - {cue: creating, when: '"shop" in cm', speed: 1}
    goals:
      - {id: runs, cel: 'isReady(deploy["shop"], 2)', outline: [cm/shop, deploy/shop]}
    wait: 20s
  - id: change-a-setting
    subject:
      show: compare
      of: [cm/shop, deploy/shop]
      rows:
        - [data.NAME, {env: NAME}]
      numbers: []
    predict:
      id: what-pods-use
      done: &renamed 'cm["shop"].data["NAME"] == "Coffee"'
      after: 2m
      options:
        replaced: 'pods.exists(p, !(p.metadata.name in start.po))'
        updated: 'runningContainersOf(deploy["shop"]).exists(c, c.pod in start.po && c.env["NAME"] == "Coffee")'
        old: 'runningContainersOf(deploy["shop"]).all(c, c.pod in start.po && c.env["NAME"] == "Tea")'
      answer: old
    camera:
      - {cue: waiting, when: *renamed, speed: 30}
    goals:
      - {id: renamed, cel: *renamed, holdFor: 2m}
    wait: 130s
  - id: replace-one-pod
    subject: {show: config, of: cm/shop}
    camera:
      - {cue: starting, when: 'pods.exists(p, has(p.metadata.deletionTimestamp))', speed: 1}
    goals:
      - {id: replaced, cel: 'isReady(deploy["shop"], 2) && size(pods) == 2 && pods.exists(p, !(p.metadata.name in start.po))'}
    wait: 15s
  - id: wrong-port
    subject: {show: lanes, of: [deploy/shop, svc/shop], fields: [commands, pods, readiness, requests]}
    setup: {visitors: {to: svc/shop, rate: 2}}
    predict:
      id: what-kubernetes-does
      done: &has-new-pod 'pods.exists(p, !(p.metadata.name in start.po))'
      after: 30s
      options:
        rolls-back: 'size(pods) == 2'
        restarts: 'pods.exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0))'
        waits: 'stuck && pods.all(p, p.status.containerStatuses.all(c, c.restartCount == 0))'
      answer: waits
    camera:
      - {cue: probing, when: *has-new-pod, speed: 5}
    goals:
      - {id: stuck, cel: 'stuck', holdFor: 30s}
      - {id: none-failed, cel: 'visitors.failed == 0'}
    wait: 45s
  - id: undo
    subject: &release {of: ['secrets -l owner=helm', cm/shop, deploy/shop], fields: [revisions, .data, pods], numbers: []}
    predict:
      id: which-port
      done: 'size(podsOf(deploy["shop"])) == 2'
      options:
        old: 'cm["shop"].data["PORT"] == "8080"'
        wrong: 'cm["shop"].data["PORT"] == "8008"'
      answer: wrong
    goals:
      - {id: undone, cel: 'size(pods) == 2 && isReady(deploy["shop"], 2)'}
    wait: 15s
  - id: roll-back
    subject: *release
    goals:
      - {id: port-restored, cel: 'cm["shop"].data["PORT"] == "8080"'}
    wait: 5s
  - id: restart
    subject: {show: config, of: cm/shop}
    camera:
      - {cue: rolling, when: 'size(pods) > 2', speed: 1}
    goals:
      - {id: all-new, cel: 'isReady(deploy["shop"], 2) && size(pods) == 2 && runningContainersOf(deploy["shop"]).all(c, c.env["NAME"] == "Coffee")'}
    wait: 20s
solutions:
  shown:
    install: ['helm install shop ./chart']
    change-a-setting: ['helm upgrade shop ./chart --set title=Coffee']
    replace-one-pod: ['kubectl delete pod {first}']
    wrong-port: ['helm upgrade shop ./chart --reuse-values --set port=8008', 'kubectl rollout restart deployment shop']
    undo: ['kubectl rollout undo deployment shop']
    roll-back: ['helm rollback shop 2']
    restart: ['kubectl rollout restart deployment shop']
