format: 1
id: own-webhook
minutes: 15
topic: security
difficulty: advanced
requires: [own-application, api-request]
teaches: [admission.webhook, admission.failure-policy]
curriculum: {CKAD: [application-environment-configuration-and-security]}
bullets: [D4.2]
world: {name: desktop, seed: 1, version: 1.37, random: by-purpose}
setup:
  files:
    - {path: policy/server.js, from: server.js}
    - {path: policy/check.js, from: check.js}
    - {path: policy/Dockerfile, from: policy.Dockerfile}
    - policy.yaml
    - webhook.yaml
  run:
    - 'kubectl create namespace policy'
    - 'kubectl create deployment shop --image=nginx:1.30'
    - 'kubectl create deployment blog --image=nginx:latest'
    - 'kubectl create deployment wiki --image=nginx:1.30 --image=redis'
  until: 'size(deployments) == 3 && deployments.all(d, isReady(d))'
names:
  server: 'allDeployments.filter(d, d.metadata.namespace == "policy" && d.metadata.name == "policy")'
  config: 'validatingwebhookconfigurations.filter(c, c.metadata.name == "policy")'
steps:
  - id: start-the-server
    subject: {of: [svc/policy -n policy, deploy/policy -n policy, secret/tls -n policy], fields: [image, pods, data]}
    open: policy/server.js
    goals:
      - {id: server-ready, cel: 'isReady(server)', outline: [svc/policy -n policy, deploy/policy -n policy, secret/tls -n policy]}
    hints:
      - {id: in-order}
    wait: 12s
  - id: register-it
    subject: {show: exchange, of: [deploy/blog, '{config}'], fields: [objects, admission, image, reason]}
    diagnosis: on-request
    open: webhook.yaml
    predict:
      id: what-happens
      done: 'config != null && deploy["blog"].metadata.generation > 1'
      after: 2s
      options:
        replaced: 'deploy["blog"].status.updatedReplicas > 0'
        old-stays: 'deploy["blog"].status.updatedReplicas == 0 && deploy["blog"].status.readyReplicas > 0'
        none-left: 'deploy["blog"].status.updatedReplicas == 0 && deploy["blog"].status.readyReplicas == 0'
      answer: old-stays
    goals:
      - id: blog-denied
        cel: 'replicasets.exists(r, r.metadata.labels["app"] == "blog" && r.status.conditions.exists(c, c.message.contains("denied the request")))'
        holdFor: 3s
    hints:
      - {id: register-first}
      - {id: wrong-bundle, when: 'config != null && !config.webhooks.exists(w, has(w.clientConfig.caBundle) && fromBase64(w.clientConfig.caBundle).trim() == files["tls.crt"].trim())'}
    wait: 8s
  - id: write-the-rule
    subject: {show: exchange, of: [replicasets -l app=shop, replicasets -l app=wiki], fields: [admission, image, reason, previous-step]}
    diagnosis: on-request
    open: policy/check.js
    goals:
      - id: both-denied
        cel: >-
          ["wiki", "blog"].all(app, replicasets.exists(r, r.metadata.labels["app"] == app && !(r.metadata.name in start.rs)
          && r.spec.replicas > 0 && r.status.conditions.exists(c, c.message.contains("denied the request"))))
      - id: shop-allowed
        cel: 'isReady(deploy["shop"]) && podsOf(deploy["shop"]).all(p, !(p.metadata.name in start.po))'
        holdFor: 2s
    hints:
      - {id: loop-and-test}
      - {id: release-commands}
      - id: crashes
        when: 'podsOf(server).exists(p, containerOf(p).image == containerOf(server).image && p.status.containerStatuses.exists(c, c.restartCount > 0 && !c.ready))'
      - id: old-code
        when: >-
          deploy["wiki"].metadata.generation > start.deploy["wiki"].metadata.generation && isReady(server)
          && runningContainersOf(server).exists(c, c.files["/app/check.js"] != files["policy/check.js"])
      - id: throws
        when: 'isReady(server) && replicasets.exists(r, r.spec.replicas > 0 && r.status.conditions.exists(c, c.message.contains("failed calling webhook")))'
      - id: denies-shop
        when: 'replicasets.exists(r, r.metadata.labels["app"] == "shop" && r.spec.replicas > 0 && r.status.conditions.exists(c, c.message.contains("denied the request")))'
    wait: 12s
  - id: stop-the-server
    subject: {show: exchange, of: [deploy/shop, '{server}'], fields: [objects, admission, reason]}
    diagnosis: on-request
    predict:
      id: without-an-answer
      done: 'server.spec.replicas == 0 && deploy["shop"].metadata.generation > start.deploy["shop"].metadata.generation'
      after: 4s
      options:
        runs: 'deploy["shop"].status.updatedReplicas > 0 && podsOf(deploy["shop"]).all(p, p.status.phase == "Running")'
        pending: 'deploy["shop"].status.updatedReplicas > 0 && podsOf(deploy["shop"]).exists(p, p.status.phase != "Running")'
        not-created: 'deploy["shop"].status.updatedReplicas == 0'
      answer: not-created
    goals:
      - id: tried
        cel: >-
          server.spec.replicas == 0
          && replicasets.exists(r, r.metadata.labels["app"] == "shop" && r.status.conditions.exists(c, c.message.contains("failed calling webhook")))
        holdFor: 4s
    hints:
      - {id: stop-first}
    wait: 8s
  - id: ignore-failures
    subject: {show: exchange, of: [replicasets -l app=blog, '{config}'], fields: [admission, image, reason, earlier]}
    diagnosis: on-request
    open: webhook.yaml
    goals:
      - {id: ignores, cel: 'config.webhooks[0].failurePolicy == "Ignore"'}
      - {id: rolled-out, cel: 'isReady(deploy["shop"]) && isReady(deploy["blog"])'}
    hints:
      - {id: where-it-goes}
    wait: 12s
  - id: your-turn
    subject: {show: exchange, of: ['{server}', '{config}'], fields: [objects], laterFields: [admission, earlier, reason]}
    setup:
      files: [{path: webhook.yaml, from: webhook-everywhere.yaml}]
      run:
        - 'kubectl -n policy scale deployment policy --replicas=0'
        - &bundle 'sed -i "s|CERTIFICATE|$(base64 -w0 tls.crt)|" webhook.yaml'
        - 'kubectl apply -f webhook.yaml; sleep 4'
        - 'kubectl -n policy scale deployment policy --replicas=1; kubectl rollout restart deployment shop'
      until: 'server.status.conditions.exists(c, c.type == "ReplicaFailure")'
    open: webhook.yaml
    goals:
      - {id: recovered, cel: 'isReady(server) && isReady(deploy["shop"])'}
      - id: can-restart
        trial: [&no-server 'kubectl -n policy scale deployment policy --replicas=0 && sleep 10', 'kubectl -n policy scale deployment policy --replicas=1']
        cel: 'isReady(server)'
      - id: still-enforced
        trial:
          - 'kubectl create namespace new-team'
          - 'for ns in default kube-public new-team; do kubectl -n $ns run unchecked --image=nginx:latest --labels=app=policy; done'
          - 'kubectl -n new-team create deployment policy --image=nginx:latest && sleep 3'
          - *no-server
          - 'kubectl -n default run unchecked --image=nginx:latest'
        cel: >-
          !allPods.exists(p, p.metadata.name == "unchecked" || p.metadata.namespace == "new-team")
          && config.webhooks.exists(w, size(w.objectSelector.matchExpressions) + size(w.objectSelector.matchLabels) == 0)
    hints:
      - {id: read-the-events, for: [recovered]}
      - {id: exempt-it}
      - {id: fails-open, when: 'config.webhooks[0].failurePolicy == "Ignore"'}
      - {id: exempt-by-label, when: 'config.webhooks.exists(w, size(w.objectSelector.matchExpressions) + size(w.objectSelector.matchLabels) > 0)'}
      - {id: opt-in, when: 'config.webhooks.all(w, size(w.namespaceSelector.matchLabels) > 0 || w.namespaceSelector.matchExpressions.exists(e, e.operator in ["In", "Exists"]))'}
      - {id: unregistered, when: 'config == null'}
    wait: 20s
solutions:
  in-the-files:
    start-the-server: &start
      - >-
        openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=policy -addext subjectAltName=DNS:policy.policy.svc
        && kubectl -n policy create secret tls tls --cert=tls.crt --key=tls.key
      - 'docker build -t policy:v1 policy && kubectl apply -f policy.yaml'
    register-it: &register
      - *bundle
      - &apply 'kubectl apply -f webhook.yaml'
      - {wait: 1s}
      - &test 'kubectl rollout restart deployment shop blog wiki'
    write-the-rule: &rule
      - &check {write: policy/check.js, from: solutions/check.js}
      - &release 'docker build -t policy:v2 policy && kubectl -n policy set image deployment/policy policy=policy:v2'
      - &rollout {wait: 8s}
      - *test
    stop-the-server: &stop
      - 'kubectl -n policy scale deployment policy --replicas=0 && sleep 5'
      - 'kubectl rollout restart deployment shop'
    ignore-failures:
      - "echo '    failurePolicy: Ignore' >> webhook.yaml"
      - *apply
      - *test
    your-turn:
      - "sed -i 's/kube-system/policy, kube-system/' webhook.yaml"
      - &recover 'kubectl apply -f webhook.yaml && kubectl -n policy rollout restart deployment policy && sleep 8 && kubectl rollout restart deployment shop'
  with-patches:
    start-the-server: *start
    register-it: *register
    write-the-rule: *rule
    stop-the-server: *stop
    ignore-failures:
      - >-
        kubectl patch validatingwebhookconfiguration policy -p '{"webhooks":[{"name":"tags.example.com","failurePolicy":"Ignore"}]}'
      - *test
    your-turn:
      - >-
        kubectl patch validatingwebhookconfiguration policy --type=json
        -p '[{"op":"add","path":"/webhooks/0/matchConditions","value":[{"name":"not-self","expression":"request.namespace != \"policy\""}]}]'
      - 'kubectl -n policy rollout restart deployment policy && sleep 8 && kubectl rollout restart deployment shop'
rejects:
  no-bundle:
    register-it: {run: ['sed /caBundle/d webhook.yaml | kubectl apply -f -', *test], fails: [blog-denied], hint: wrong-bundle}
  syntax-error:
    write-the-rule: {run: [*check, "sed -i '/^}/d' policy/check.js", *release], fails: [both-denied, shop-allowed], hint: crashes}
  same-tag:
    write-the-rule: {run: [*check, 'docker build -t policy:v1 policy', *test], fails: [both-denied], hint: old-code}
  misspelt-method:
    write-the-rule:
      run: [*check, 'sed -i s/includes/contains/ policy/check.js', *release, *rollout, *test]
      fails: [both-denied, shop-allowed]
      hint: throws
  reversed-condition:
    write-the-rule:
      run: [*check, "sed -i 's/!hasTag/hasTag/' policy/check.js", *release, *rollout, *test]
      fails: [shop-allowed]
      hint: denies-shop
  ignore-again:
    your-turn: {run: ["sed -i 's/: Fail/: Ignore/' webhook.yaml", *recover], fails: [still-enforced], hint: fails-open}
  exempt-by-label:
    your-turn:
      run: ["echo '    objectSelector: {matchExpressions: [{key: app, operator: NotIn, values: [policy]}]}' >> webhook.yaml", *recover]
      fails: [still-enforced]
      hint: exempt-by-label
  listed-namespaces:
    your-turn:
      run: ["sed -i 's/NotIn/In/; s/kube-system, kube-flannel/default, kube-public/' webhook.yaml", *recover]
      fails: [still-enforced]
      hint: opt-in
  only-for-a-moment:
    your-turn:
      run: ["sed -i 's/: Fail/: Ignore/' webhook.yaml", *recover, {wait: 8s}, "sed -i 's/: Ignore/: Fail/' webhook.yaml && kubectl apply -f webhook.yaml"]
      fails: [can-restart]
      hint: fails-open
  deleted:
    your-turn: {run: ['kubectl delete -f webhook.yaml'], fails: [still-enforced], hint: unregistered}
waive:
  G4 ignore-failures/drop-3: The ReplicaSets retry by themselves. The restart only shortens the wait.
