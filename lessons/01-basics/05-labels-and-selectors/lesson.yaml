format: 1
id: a-pod-drifts-away
minutes: 12
requires: [your-first-pod]
topic: workloads
difficulty: beginner
bullets: [K1.1, A3.4]
teaches: [label, selector, owner-reference]
curriculum: {KCNA: [kubernetes-fundamentals], CKA: [workloads-and-scheduling]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup: {apply: [web.yaml], until: 'deploy["web"].status.readyReplicas == 3'}
names:
  one: 'pods'
  # A Pod that a ReplicaSet created and no longer owns. Pods created by hand do not count.
  stray: 'pods.filter(p, size(p.metadata.ownerReferences) == 0 && p.metadata.generateName != "")'
  # The Pod that the last task asks to isolate.
  faulty: 'pods.filter(p, p.metadata.generateName.startsWith("shop-"))'
steps:
  - id: set-one-adrift
    subject: {show: replicas, of: [deploy/web, pods], fields: [replicaset, selector], numbers: [relabelled, gap, created]}
    predict:
      id: how-many-run
      done: 'stray != null'
      after: 1s
      options:
        two: 'size(pods) == 2'
        three: 'size(pods) == 3'
        four: 'size(pods) == 4'
      answer: four
    goals:
      - id: one-is-adrift
        cel: 'pods.filter(p, size(p.metadata.ownerReferences) == 0 && p.metadata.generateName != "").size() == 1'
      - id: replicaset-is-content
        cel: 'pods.filter(p, size(p.metadata.ownerReferences) > 0 && p.status.containerStatuses.exists(c, c.ready)).size() == 3'
    hints:
      - {id: whose-tag, for: [one-is-adrift]}
      - {id: read-the-tags}
      - id: not-without-overwrite
        when: >-
          typed.exists(t, t.matches(" label +(pods?|po)[ /].* app=") && !t.contains("--overwrite"))
          && pods.all(p, size(p.metadata.ownerReferences) > 0)
      - id: tag-on-the-boss
        when: '"web" in deploy && deploy["web"].metadata.labels != start.deploy["web"].metadata.labels && stray == null'
      - id: all-of-them
        when: 'pods.filter(p, size(p.metadata.ownerReferences) == 0 && p.metadata.generateName != "").size() > 1'
      - {id: deleted-one, when: 'start.pods.exists(s, !(s.metadata.name in po))'}
    wait: 30s
  - id: lose-the-family
    subject: {show: replicas, of: [deploy/web, pods], fields: [deployment, replicaset], laterFields: [owner], numbers: [deployment-deleted, replicaset-deleted, collected]}
    predict:
      id: who-stays
      done: '!("web" in deploy)'
      after: 1s
      options:
        nobody: 'size(pods) == 0'
        the-stray: 'size(pods) == 1'
        all-four: 'size(pods) == 4'
      ordered: true
      answer: the-stray
      pick: {the-stray: '{stray}', all-four: pods -l app=web}
    goals:
      - id: deployment-is-gone
        cel: 'size(deployments) == 0'
      - id: who-had-to-go-is-gone
        cel: 'pods.all(p, size(p.metadata.ownerReferences) == 0) && size(replicasets) == 0'
      - id: hands-off-the-stray
        cel: 'start.stray.metadata.name in po'
    hints:
      - {id: only-the-deployment}
      - id: they-come-back
        when: 'size(deployments) > 0 && start.pods.exists(s, s.metadata.name != start.stray.metadata.name && !(s.metadata.name in po))'
      - {id: it-was-you, when: '!(start.stray.metadata.name in po)'}
    wait: 30s
  - id: find-a-home
    subject: {show: replicas, of: [deploy/web, pods], fields: [deployment, replicaset, selector, owner], numbers: [relabelled, adopted, created]}
    predict:
      id: how-many-new
      done: 'size(replicasets) > 0'
      after: 1s
      options:
        two: 'pods.filter(p, !(p.metadata.name in start.po)).size() == 2'
        three: 'pods.filter(p, !(p.metadata.name in start.po)).size() == 3'
        none: 'pods.all(p, p.metadata.name in start.po)'
      answer: two
    goals:
      - id: it-has-an-owner
        outline: deploy/web
        cel: 'start.pods.exists(s, s.metadata.name in po && size(po[s.metadata.name].metadata.ownerReferences) > 0)'
      - id: three-serve
        cel: 'size(pods) == 3 && pods.all(p, p.status.containerStatuses.exists(c, c.ready))'
    hints:
      - {id: what-it-looks-for, for: [it-has-an-owner]}
      - {id: in-this-order}
      - id: still-adrift
        when: '"web" in deploy && size(pods) == 4 && start.pods.all(s, s.metadata.name in po && size(po[s.metadata.name].metadata.ownerReferences) == 0)'
      - id: another-family
        when: >-
          replicasets.exists(r, r.spec.selector.matchLabels["app"] != "web")
          && !replicasets.exists(r, selects({"app": "web"}, r.spec.template))
      - id: sent-away
        when: 'size(pods) > 0 && start.pods.all(s, !(s.metadata.name in po))'
    wait: 30s
  - id: one-is-enough
    subject: {show: replicas, of: [deploy/web, pods], fields: [replicaset, times], numbers: [scaled, removed, gone]}
    predict:
      id: how-many-listed
      done: 'deploy["web"].spec.replicas == 1'
      options:
        one: 'size(pods) == 1'
        three: 'size(pods) == 3'
      answer: three
    goals:
      - id: one-is-left
        cel: 'deploy["web"].spec.replicas == 1 && size(pods) == 1'
    hints:
      - {id: say-the-number}
      - id: back-to-three
        when: 'deploy["web"].spec.replicas == 3 && start.pods.exists(s, !(s.metadata.name in po))'
    wait: 60s
  - id: select-by-label
    edition: 2
    subject: {show: labels, of: pods, selector: env=test, numbers: [selector, matched, deleted]}
    setup:
      files: [pods.yaml]
      run: ['kubectl delete deployments,replicasets,pods --all', 'kubectl apply -f pods.yaml']
      until: 'size(pods) == 4 && pods.all(p, p.status.phase == "Running")'
    goals:
      - {id: test-blogs-are-gone, cel: '!("blog-2" in po) && !("blog-3" in po)'}
      - {id: others-stay, cel: 'pods.filter(p, p.metadata.name in ["blog-1", "wiki-1"] && !has(p.metadata.deletionTimestamp)).size() == 2'}
    hints:
      - {id: list-first}
      - {id: no-space, when: 'size(typed) > 0 && typed[size(typed) - 1].matches("=[a-z]+(,? +|[，、；] *)(app|env)=")'}
      - {id: deleted-too-many, when: '!("blog-1" in po) || !("wiki-1" in po)'}
    wait: 20s
  - id: your-turn
    edition: 2
    subject: {show: labels, of: [svc/shop, pods], numbers: [selector, relabelled, matched]}
    setup:
      files: [deployments.yaml, shop-service.yaml]
      run: ['kubectl delete deployments,replicasets,pods --all', 'kubectl apply -f deployments.yaml -f shop-service.yaml']
      until: 'size(pods) == 4 && size(deployments) == 3 && deployments.all(d, d.status.readyReplicas == d.spec.replicas)'
    open: shop-service.yaml
    goals:
      - id: selects-the-shop
        cel: >-
          selects(svc["shop"].spec.selector, deploy["shop"].spec.template)
          && ["preview", "blog"].all(n, isReady(deploy[n]) && !selects(svc["shop"].spec.selector, deploy[n].spec.template))
          && changes(start.svc["shop"], ["metadata", "spec.selector", "spec.ports[*].name"]) == []
          && fromYaml(files["shop-service.yaml"]).exists(d, d.metadata.name == "shop" && d.spec.selector == svc["shop"].spec.selector)
      - id: faulty-is-isolated
        cel: >-
          pods.exists(p, p.metadata.uid == start.faulty.metadata.uid && size(p.metadata.ownerReferences) == 0 && isReady(p)
          && !selects(svc["shop"].spec.selector, p)) && isReady(deploy["shop"], 2)
    hints:
      - {id: compare-the-labels, for: [selects-the-shop]}
      - {id: two-lines, for: [selects-the-shop]}
      - {id: like-the-first-step, for: [faulty-is-isolated]}
      - id: selects-the-blog
        when: 'svc["shop"].spec.selector == {"env": "prod"}'
      - id: needs-overwrite
        when: 'typed.exists(t, t.matches(" label +(pods?|po)[ /].* (app|env)=") && !t.contains("--overwrite")) && size(faulty.metadata.ownerReferences) > 0 && faulty.metadata.uid == start.faulty.metadata.uid'
      - id: added-a-label
        when: 'size(faulty.metadata.labels) > size(start.faulty.metadata.labels) && size(faulty.metadata.ownerReferences) > 0'
      - {id: deleted-the-faulty, when: '!(start.faulty.metadata.name in po)'}
      - id: still-selected
        when: 'size(faulty.metadata.ownerReferences) == 0 && selects(deploy["shop"].spec.selector, faulty) && selects(svc["shop"].spec.selector, faulty)'
    wait: 20s
solutions:
  as-written:
    set-one-adrift: ['kubectl label pod {one} app=adrift --overwrite']
    lose-the-family: ['kubectl delete deployment web']
    find-a-home: ['kubectl label pod {stray} app=web --overwrite', 'kubectl apply -f web.yaml']
    one-is-enough: ['kubectl scale deployment web --replicas=1; kubectl get pods']
    select-by-label: ['kubectl get pods -l env=test --show-labels', 'kubectl delete pods -l app=blog,env=test']
    your-turn:
      - 'kubectl get pods --show-labels'
      - {write: shop-service.yaml, from: solutions/shop-service.yaml}
      - 'kubectl apply -f shop-service.yaml'
      - 'kubectl label pod {faulty} env=debug --overwrite'
  another-way:
    set-one-adrift: ['kubectl label pod {one} app-']
    lose-the-family: ['kubectl delete -f web.yaml']
    find-a-home:
      - >-
        kubectl patch pod {stray} -p '{"metadata":{"labels":{"app":"web"}}}'
      - 'kubectl create deployment web --image=nginx:1.30 --replicas=3'
    one-is-enough:
      - >-
        kubectl patch deployment web -p '{"spec":{"replicas":1}}'
    select-by-label: ["kubectl delete pods --selector 'app=blog,env!=prod'"]
    your-turn:
      - 'kubectl label pod {faulty} app-'
      - {write: shop-service.yaml, from: solutions/shop-service.yaml}
      - 'kubectl apply -f shop-service.yaml'
rejects:
  tag-on-the-boss:
    set-one-adrift:
      run: ['kubectl label deployment web app=adrift --overwrite']
      fails: [one-is-adrift]
      hint: tag-on-the-boss
  not-without-overwrite:
    set-one-adrift:
      run: ['kubectl label pod {one} app=adrift']
      fails: [one-is-adrift]
      hint: not-without-overwrite
  all-of-them:
    set-one-adrift:
      run: ['kubectl label pods -l app=web app=adrift --overwrite']
      fails: [one-is-adrift]
      hint: all-of-them
  deleted-one:
    set-one-adrift:
      run: ['kubectl delete pod {one}']
      fails: [one-is-adrift]
      hint: deleted-one
  deleted-the-pods:
    lose-the-family:
      run: ['kubectl delete pods -l app=web']
      fails: [deployment-is-gone, who-had-to-go-is-gone]
      hint: they-come-back
  deleted-them-all:
    lose-the-family:
      run: ['kubectl delete pods --all', 'kubectl delete deployment web']
      fails: [hands-off-the-stray]
      hint: it-was-you
  forgot-the-label:
    find-a-home:
      run: ['kubectl apply -f web.yaml']
      fails: [it-has-an-owner, three-serve]
      hint: still-adrift
  another-family:
    find-a-home:
      run: ['kubectl label pod {stray} app=web --overwrite', 'kubectl create deployment shop --image=nginx:1.30 --replicas=3']
      fails: [it-has-an-owner, three-serve]
      hint: another-family
  sent-two-away:
    one-is-enough:
      run: ['kubectl delete pod {one}']
      fails: [one-is-left]
      hint: back-to-three
  space-after-the-comma:
    select-by-label:
      run: ['kubectl delete pods -l app=blog, env=test']
      fails: [test-blogs-are-gone]
      hint: no-space
  one-condition:
    select-by-label:
      run: ['kubectl delete pods -l env=test']
      fails: [others-stay]
      hint: deleted-too-many
  replaced-the-condition:
    your-turn:
      run: ["sed -i 's/app: shop/env: prod/' shop-service.yaml; kubectl apply -f shop-service.yaml"]
      fails: [selects-the-shop, faulty-is-isolated]
      hint: selects-the-blog
  needs-overwrite:
    your-turn:
      run: ['kubectl label pod {faulty} env=debug']
      fails: [selects-the-shop, faulty-is-isolated]
      hint: needs-overwrite
  added-a-label:
    your-turn:
      run: ['kubectl label pod {faulty} status=faulty']
      fails: [selects-the-shop, faulty-is-isolated]
      hint: added-a-label
  deleted-the-faulty:
    your-turn:
      run: ['kubectl delete pod {faulty}']
      fails: [selects-the-shop, faulty-is-isolated]
      hint: deleted-the-faulty
  still-selected:
    your-turn:
      run:
        - {write: shop-service.yaml, from: solutions/shop-service.yaml}
        - 'kubectl apply -f shop-service.yaml'
        - 'kubectl label pod {faulty} pod-template-hash-'
      fails: [faulty-is-isolated]
      hint: still-selected
waive:
  G9 hint sent-away: Which of the four Pods is deleted depends on timing, and it is usually a new one.
