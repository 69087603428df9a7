format: 1
id: graded-web-service
kind: assignment
minutes: 20
topic: workloads
difficulty: beginner
requires: [nobody-lives-here, a-new-coat-of-paint]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  run:
    - 'kubectl create deployment blog --image=nginx:1.29 --replicas=2'
    - 'kubectl create deployment docs --image=nginx:1.30 --replicas=2'
    - 'kubectl create service clusterip docs --tcp=80:8080'
    - 'kubectl set selector service docs app=manual'
  until: 'isReady(deploy["blog"], 2) && isReady(deploy["docs"], 2) && svc["docs"].spec.selector.app == "manual"'
steps:
  - id: deploy
    subject: {show: service, of: [svc/shop, deploy/shop], fields: [ports, selector], numbers: []}
    goals:
      - id: shop-image
        points: 2
        cel: 'containerOf(deploy["shop"]).image.endsWith("nginx:1.30")'
      - id: shop-ready
        points: 2
        cel: 'isReady(deploy["shop"], 3)'
      - id: shop-selected
        points: 2
        cel: 'selects(svc["shop"].spec.selector, deploy["shop"].spec.template) && sorted(podsSelectedBy(svc["shop"]).map(p, p.metadata.name)) == sorted(podsOf(deploy["shop"]).map(p, p.metadata.name))'
      - id: shop-answers
        points: 1
        request: {to: svc/shop, port: 80}
  - id: update
    subject: {show: replicas, of: deploy/blog, fields: [revisions], numbers: []}
    goals:
      - id: blog-updated
        points: 2
        cel: 'isReady(deploy["blog"]) && containerOf(deploy["blog"]).image.endsWith("nginx:1.30")'
      - id: blog-scaled
        points: 1
        cel: 'isReady(deploy["blog"], 4)'
      - id: blog-history
        points: 1
        cel: 'containerOf(deploy["blog"]).image.endsWith("nginx:1.30") && replicasets.exists(r, r.metadata.ownerReferences.exists(o, o.uid == deploy["blog"].metadata.uid) && containerOf(r).image == "nginx:1.29")'
  - id: repair
    subject: {show: service, of: [svc/docs, deploy/docs], fields: [ports, selector], numbers: []}
    goals:
      - id: docs-selected
        points: 2
        cel: 'selects(svc["docs"].spec.selector, deploy["docs"].spec.template) && sorted(podsSelectedBy(svc["docs"]).map(p, p.metadata.name)) == sorted(podsOf(deploy["docs"]).map(p, p.metadata.name))'
      - id: docs-unchanged
        points: 1
        cel: 'changes(start.deploy["docs"]) == []'
      - id: docs-answers
        points: 2
        request: {to: svc/docs, port: 80}
  - id: explain
    questions:
      - {id: relabel, points: 2, options: [two, three, four], answer: four}
      - {id: address, points: 2, options: [pods, both, none], answer: pods}
solutions:
  by-command:
    deploy:
      - 'kubectl create deployment shop --image=nginx:1.30 --replicas=3'
      - 'kubectl expose deployment shop --port=80'
    update:
      - 'kubectl set image deployment/blog nginx=nginx:1.30'
      - 'kubectl scale deployment blog --replicas=4'
    repair:
      - 'kubectl delete service docs'
      - 'kubectl expose deployment docs --port=80'
rejects:
  no-service:
    deploy: {run: ['kubectl create deployment shop --image=nginx:1.30 --replicas=3'], fails: [shop-selected, shop-answers]}
  created-again:
    update:
      run: ['kubectl delete deployment blog', 'kubectl create deployment blog --image=nginx:1.30 --replicas=4']
      fails: [blog-history]
  selector-only:
    repair: {run: ['kubectl set selector service docs app=docs'], fails: [docs-answers]}
  pods-relabelled:
    repair:
      run: ['kubectl patch deployment docs -p ''{"spec":{"template":{"metadata":{"labels":{"tier":"manual"}}}}}''']
      fails: [docs-selected, docs-unchanged, docs-answers]
