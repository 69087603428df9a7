format: 1
id: your-first-manifest
minutes: 15
requires: [what-is-kubernetes]
topic: basics
difficulty: beginner
bullets: [K1.1, D1.2]
teaches: [manifest, manifest.apply, deployment, service.node-port]
curriculum: {KCNA: [kubernetes-fundamentals], CKAD: [application-design-and-build]}
controls: [editor, application, browser, layout]
world:
  name: three-nodes
  seed: 1
  version: 1.37
  random: by-purpose
setup:
  files: [web.yaml]
pane: application
steps:
  - id: apply-a-manifest
    open: web.yaml
    goals:
      - {id: web-runs, cel: 'deploy["web"].status.readyReplicas >= 2'}
    hints:
      - {id: by-command}
    wait: 30s
  - id: read-the-yaml
    open: web.yaml
    questions:
      - {id: whose-image, options: [deployment, container, metadata], answer: container}
      - {id: what-must-match, options: [name, match-labels, nothing], answer: match-labels}
  - id: change-the-manifest
    open: web.yaml
    goals:
      - {id: file-says-three, cel: 'fromYaml(files["web.yaml"]).exists(d, d.spec.replicas == 3)'}
      - {id: three-run, cel: 'deploy["web"].spec.replicas == 3 && deploy["web"].status.readyReplicas == 3'}
    hints:
      - {id: which-line}
      - id: not-applied
        when: 'fromYaml(files["web.yaml"]).exists(d, d.spec.replicas == 3) && deploy["web"].spec.replicas != 3'
      - {id: invalid-yaml, when: 'size(fromYaml(files["web.yaml"])) == 0'}
    wait: 20s
  - id: change-it-by-hand
    predict:
      id: who-wins
      done: 'deploy["web"].metadata.generation >= start.deploy["web"].metadata.generation + 2 && deploy["web"].spec.replicas != 5'
      options:
        three: 'deploy["web"].spec.replicas == 3'
        five: 'deploy["web"].spec.replicas == 5'
        eight: 'deploy["web"].spec.replicas == 8'
      answer: three
    goals:
      - {id: scaled, eventually: 'deploy["web"].spec.replicas == 5'}
      - {id: applied, history: {used: [kubectl apply]}}
      - {id: settled, cel: 'deploy["web"].spec.replicas == 3 && size(pods) == 3', needs: [scaled]}
    hints:
      - {id: the-command}
      - {id: file-changed, when: '!fromYaml(files["web.yaml"]).exists(d, d.spec.replicas == 3)'}
    wait: 20s
  - id: fix-the-errors
    setup: {files: [shop.yaml]}
    open: shop.yaml
    goals:
      - {id: explained, history: {used: [kubectl explain]}}
      - id: shop-runs
        cel: 'deploy["shop"].spec.replicas == 2 && deploy["shop"].status.readyReplicas == 2 && fromYaml(files["shop.yaml"]).exists(d, d.spec.replicas == 2)'
    hints:
      - {id: line-up}
      - {id: compare-the-key}
      - id: still-invalid
        when: 'size(fromYaml(files["shop.yaml"])) == 0 && size(typed.filter(t, t.contains("apply"))) > 1'
      - id: second-error
        when: 'fromYaml(files["shop.yaml"]).exists(d, has(d.spec.replica))'
      - id: too-far-left
        when: 'fromYaml(files["shop.yaml"]).exists(d, has(d.spec.template.spec.image))'
      - {id: deleted-the-line, when: 'deploy["shop"].spec.replicas == 1'}
    wait: 20s
  - id: open-the-page
    setup:
      files: [service.yaml]
      run: ['kubectl delete deployment shop --ignore-not-found']
    open: service.yaml
    goals:
      - {id: service-exists, cel: 'svc["web"].spec.type == "NodePort"'}
      - {id: page-opened, cel: 'requests.exists(r, r.isBrowser && r.service == "web" && r.status == 200)'}
    hints:
      - {id: apply-then-open}
      - {id: too-early, when: '!("web" in svc) && requests.exists(r, r.from == "laptop" && r.status == 0)'}
    wait: 20s
  - id: your-turn
    open: blog.yaml
    goals:
      - id: written
        cel: >-
          fromYaml(files["blog.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "blog" && d.spec.replicas == 2
          && d.spec.template.metadata.labels["app"] == "blog" && podSpecOf(d).containers.exists(c, c.image.matches("(^|/)httpd:2[.]4$"))
          && fromYaml(files["blog.yaml"]).exists(s, s.kind == "Service" && s.metadata.name == "blog" && s.spec.type == "NodePort"
          && s.spec.ports.exists(p, p.nodePort == 30081) && selects(s.spec.selector, d.spec.template)))
      - id: blog-runs
        cel: >-
          isReady(deploy["blog"], 2)
          && deploy["blog"].spec.template.metadata.labels["app"] == "blog"
          && deploy["blog"].spec.template.spec.containers.exists(c, c.image.matches("(^|/)httpd:2[.]4$"))
      - id: blog-exposed
        cel: 'svc["blog"].spec.type == "NodePort" && svc["blog"].spec.ports.exists(p, p.nodePort == 30081)'
      - id: blog-opened
        cel: 'requests.exists(r, r.isBrowser && r.service == "blog" && r.status == 200 && r.body.contains("It works"))'
    hints:
      - {id: start-from-examples}
      - {id: what-to-change}
      - {id: the-address}
      - id: invalid-yaml
        when: 'files["blog.yaml"].contains(":") && size(fromYaml(files["blog.yaml"])) == 0 && (files["blog.yaml"].contains("---") || size(files["blog.yaml"].split("kind:")) < 3)'
      - id: no-separator
        when: 'size(files["blog.yaml"].split("kind:")) > 2 && !files["blog.yaml"].contains("---")'
      - id: not-applied
        when: 'size(fromYaml(files["blog.yaml"])) > 0 && !("blog" in deploy) && !("blog" in svc) && !typed.exists(t, t.matches("(apply|create) .*blog"))'
      - id: by-commands
        when: '"blog" in deploy && (!("blog.yaml" in files) || files["blog.yaml"] == "")'
      - id: kept-the-name
        when: 'fromYaml(files["blog.yaml"]).exists(d, d.metadata.name == "web") || svc["web"].spec.ports.exists(p, p.nodePort == 30081)'
      - id: labels-differ
        when: 'fromYaml(files["blog.yaml"]).exists(d, d.kind == "Deployment" && d.spec.selector.matchLabels.exists(k, !(k in d.spec.template.metadata.labels) || d.spec.template.metadata.labels[k] != d.spec.selector.matchLabels[k]))'
      - id: kept-the-label
        when: '"blog" in deploy && !selects({"app": "blog"}, deploy["blog"].spec.template)'
      - id: wrong-image
        when: '!deploy["blog"].spec.template.spec.containers.exists(c, c.image.matches("(^|/)httpd:2[.]4$"))'
      - id: selects-others
        when: >-
          selects({"app": "blog"}, deploy["blog"].spec.template) && !svc["blog"].spec.selector.exists(k, k == "app" && svc["blog"].spec.selector[k] == "blog")
          && !selects(svc["blog"].spec.selector, deploy["blog"].spec.template)
      - id: wrong-target-port
        when: 'svc["blog"].spec.ports.all(p, portOf(deploy["blog"], p.targetPort) != 80)'
      - id: no-node-port
        when: 'fromYaml(files["blog.yaml"]).exists(d, d.kind == "Service" && (!has(d.spec.type) || !(d.spec.type in ["NodePort", "LoadBalancer"])))'
      - id: node-port-taken
        when: 'fromYaml(files["blog.yaml"]).exists(d, d.kind == "Service" && d.spec.ports.exists(p, p.nodePort == 30080))'
    wait: 30s
solutions:
  in-the-editor:
    apply-a-manifest: ['kubectl apply -f web.yaml']
    change-the-manifest: [{write: web.yaml, from: solutions/web.yaml}, 'kubectl apply -f web.yaml']
    change-it-by-hand: ['kubectl scale deployment web --replicas=5', {wait: 5s}, 'kubectl apply -f web.yaml']
    fix-the-errors:
      - 'kubectl apply -f shop.yaml'
      - 'kubectl explain deployment.spec'
      - {write: shop.yaml, from: solutions/shop.yaml}
      - 'kubectl apply -f shop.yaml'
    open-the-page: ['kubectl apply -f service.yaml', {wait: 3s}, {visit: 'http://worker-1:30080'}]
    your-turn:
      - {write: blog.yaml, from: solutions/blog.yaml}
      - 'kubectl apply -f blog.yaml'
      - {wait: 15s}
      - {visit: 'http://worker-1:30081'}
  in-the-console:
    apply-a-manifest: ['kubectl create --save-config -f web.yaml']
    change-the-manifest: ["sed -i 's/replicas: 2/replicas: 3/' web.yaml; kubectl apply -f web.yaml"]
    change-it-by-hand: ['kubectl scale deploy/web --replicas 5', 'kubectl apply --filename web.yaml']
    fix-the-errors:
      - 'kubectl explain deploy.spec.replicas'
      - "sed -i 's/replica:/replicas:/; s/ image:/  image:/' shop.yaml; kubectl apply -f shop.yaml"
    open-the-page: ['kubectl create -f service.yaml', {wait: 3s}, {visit: 'http://worker-2:30080'}]
    your-turn:
      - "(cat service.yaml; echo ---; cat web.yaml) | sed 's/web/blog/; s/30080/30081/; s/nginx:1.30/httpd:2.4/; s/replicas: 3/replicas: 2/' > blog.yaml; kubectl create -f blog.yaml"
      - {wait: 15s}
      - {visit: 'http://worker-2:30081'}
rejects:
  only-saved:
    change-the-manifest:
      run: [{write: web.yaml, from: solutions/web.yaml}]
      fails: [three-run]
      hint: not-applied
  no-space:
    change-the-manifest:
      run: ["sed -i 's/replicas: 2/replicas:3/' web.yaml; kubectl apply -f web.yaml"]
      fails: [file-says-three, three-run]
      hint: invalid-yaml
  changed-the-file:
    change-it-by-hand:
      run: ["sed -i 's/replicas: 3/replicas: 4/' web.yaml"]
      fails: [scaled, applied, settled]
      hint: file-changed
  still-invalid:
    fix-the-errors:
      run: ['kubectl apply -f shop.yaml', "sed -i 's/ image:/   image:/' shop.yaml; kubectl apply -f shop.yaml"]
      fails: [explained, shop-runs]
      hint: still-invalid
  fixed-only-one:
    fix-the-errors:
      run: ["sed -i 's/ image:/  image:/' shop.yaml; kubectl apply -f shop.yaml"]
      fails: [explained, shop-runs]
      hint: second-error
  too-far-left:
    fix-the-errors:
      run: ["sed -i 's/replica:/replicas:/; s/   image:/image:/' shop.yaml; kubectl apply -f shop.yaml"]
      fails: [explained, shop-runs]
      hint: too-far-left
  deleted-the-line:
    fix-the-errors:
      run: ["sed -i '/replica:/d; s/ image:/  image:/' shop.yaml; kubectl apply -f shop.yaml"]
      fails: [explained, shop-runs]
      hint: deleted-the-line
  opened-too-early:
    open-the-page:
      run: [{visit: 'http://worker-1:30080'}]
      fails: [service-exists, page-opened]
      hint: too-early
  not-applied:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}]
      fails: [blog-runs, blog-exposed, blog-opened]
      hint: not-applied
  invalid-yaml:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}, "sed -i 's/ image:/image:/' blog.yaml; kubectl apply -f blog.yaml"]
      fails: [written, blog-runs, blog-exposed, blog-opened]
      hint: invalid-yaml
  no-separator:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}, "sed -i '/^---/d' blog.yaml; kubectl apply -f blog.yaml"]
      fails: [written, blog-runs, blog-opened]
      hint: no-separator
  kept-the-name:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}, "sed -i 's/name: blog/name: web/' blog.yaml; kubectl apply -f blog.yaml"]
      fails: [written, blog-runs, blog-exposed, blog-opened]
      hint: kept-the-name
  labels-differ:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}, "sed -i 's/^        app: blog/        app: web/' blog.yaml; kubectl apply -f blog.yaml"]
      fails: [written, blog-runs, blog-opened]
      hint: labels-differ
  kept-the-label:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}, "sed -i 's/app: blog/app: web/' blog.yaml; kubectl apply -f blog.yaml"]
      fails: [written, blog-runs, blog-opened]
      hint: kept-the-label
  kept-the-image:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}, "sed -i 's/httpd:2.4/nginx:1.30/' blog.yaml; kubectl apply -f blog.yaml"]
      fails: [written, blog-runs, blog-opened]
      hint: wrong-image
  selects-others:
    your-turn:
      run:
        - {write: blog.yaml, from: solutions/blog.yaml}
        - "sed -i 's/^    app: blog/    app: web/' blog.yaml; kubectl apply -f blog.yaml"
        - {wait: 3s}
        - {visit: 'http://worker-1:30081'}
      fails: [written, blog-opened]
      hint: selects-others
  wrong-target-port:
    your-turn:
      run:
        - {write: blog.yaml, from: solutions/blog.yaml}
        - "sed -i 's/targetPort: 80/targetPort: 30081/' blog.yaml; kubectl apply -f blog.yaml"
        - {wait: 15s}
        - {visit: 'http://worker-1:30081'}
      fails: [blog-opened]
      hint: wrong-target-port
  no-node-port:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}, "sed -i '/type:/d' blog.yaml; kubectl apply -f blog.yaml"]
      fails: [written, blog-exposed, blog-opened]
      hint: no-node-port
  node-port-taken:
    your-turn:
      run: [{write: blog.yaml, from: solutions/blog.yaml}, "sed -i 's/30081/30080/' blog.yaml; kubectl apply -f blog.yaml"]
      fails: [written, blog-exposed, blog-opened]
      hint: node-port-taken
  without-a-manifest:
    your-turn:
      run:
        - 'kubectl create deployment blog --image=httpd:2.4 --replicas=2'
        - 'kubectl create service nodeport blog --tcp=80:80 --node-port=30081'
        - {wait: 15s}
        - {visit: 'http://worker-1:30081'}
      fails: [written]
      hint: by-commands
waive:
  G4 fix-the-errors/drop: The first apply only shows the error. A learner who sees the mistakes in the editor may skip it.
