format: 1
id: secrets
minutes: 15
topic: configuration
difficulty: beginner
bullets: [K2.2, D4.6, A3.2]
requires: [configmaps]
teaches: [secret, secret.base64, secret.encryption-at-rest]
curriculum: {KCNA: [container-orchestration], CKAD: [application-environment-configuration-and-security], CKA: [workloads-and-scheduling]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [db.yaml]
  run: ['kubectl create secret generic mail --from-literal=user=postmaster --from-literal=password=maple-river-7']
  until: 'pods.exists(p, p.status.containerStatuses.exists(c, c.state.waiting.reason == "CreateContainerConfigError"))'
steps:
  - id: create-a-secret
    subject: {of: [deploy/db, secret/db], fields: [env, .data, pods], numbers: []}
    diagram: {show: config, of: deploy/db}
    goals:
      - id: password-set
        outline: secret/db
        cel: 'fromBase64(secrets.filter(s, s.metadata.name == "db")[0].data["password"]) == "tulip-42" && containers.exists(c, c.name == "db" && c.env["POSTGRES_PASSWORD"] == "tulip-42")'
    hints:
      - {id: wrong-key, when: 'secrets.exists(s, s.metadata.name == "db" && !("password" in s.data))'}
    wait: 30s
  - id: decode-a-value
    subject: none
    goals:
      - {id: mail-password, answer: {type: text, cel: 'answer == "maple-river-7"'}}
    hints:
      - {id: two-keys}
    wait: 5s
  - id: look-into-etcd
    subject: {of: [secret/db, secret/mail], path: etcd, fields: [], laterFields: [stored, encryption]}
    setup: {files: [read-etcd.sh]}
    predict:
      id: stored-form
      done: 'files["stored.txt"].contains("/registry/secrets/default/db")'
      after: 1s
      options:
        encrypted: 'files["stored.txt"].contains("k8s:enc:")'
        encoded: 'files["stored.txt"].contains(toBase64("tulip-42"))'
        plain: 'files["stored.txt"].contains("tulip-42")'
      answer: plain
    goals:
      - {id: saved, cel: 'files["stored.txt"].contains("/registry/secrets/default/db")'}
    hints:
      - {id: asked-the-api, when: 'files["stored.txt"].contains("kind: Secret")'}
    quiz: {id: who-can-read, type: multi, options: [reader, pod-creator, thief], answer: [reader, pod-creator]}
    wait: 5s
  - id: repair-a-manifest
    subject:
      show: compare
      of: [machine/laptop, secret/api, pod/client]
      rows:
        - [{file: /home/learner/client.yaml, field: stringData.token}, data.token, {file: /etc/api/token}]
      fields: []
      laterFields: [signs]
      numbers: []
    diagnosis: on-request
    setup: {files: [client.yaml]}
    open: client.yaml
    goals:
      - id: token-mounted
        cel: 'containers.exists(c, c.pod == "client" && c.files["/etc/api/token"] == "open-sesame")'
    hints:
      - {id: one-word}
      - {id: extra-newline, when: 'secrets.exists(s, s.metadata.name == "api" && fromBase64(s.data["token"]) == "open-sesame\n")'}
    wait: 20s
  - id: your-turn
    subject:
      of: [secret/mail, deploy/news -n marketing, secrets -n marketing]
      fields: [namespace, env, mounts]
      numbers: []
    setup:
      files:
        - news.yaml
        - {path: signing.key, text: "practice-key-5f1c9a7e20b4\n"}
      run:
        - 'kubectl delete secret mail --ignore-not-found'
        - 'kubectl create secret generic mail --from-literal=user=postmaster --from-literal=password=maple-river-7'
        - 'kubectl create namespace marketing'
        - 'kubectl apply -f news.yaml'
      until: 'containers.exists(c, c.name == "news")'
    open: news.yaml
    goals:
      - id: password-from-secret
        cel: >-
          [allDeployments.byName("marketing", "news")].all(d, isReady(d) && runningContainersOf(d).exists(c, c.env["MAIL_PASSWORD"] == "maple-river-7"
          && envOf(d, c.name)["MAIL_PASSWORD"] == "maple-river-7" && envSourcesOf(d, c.name)["MAIL_PASSWORD"].startsWith("Secret/")))
          && changes(start.secrets.byName("mail"), ["metadata"]) == []
      - id: key-from-secret
        # An init container may copy the key into an emptyDir.
        cel: >-
          [allDeployments.byName("marketing", "news")].all(d, runningContainersOf(d).exists(c,
          c.files["/etc/keys/signing.key"].trim() == start.files["signing.key"].trim()
          && mountAt(d, "/etc/keys/signing.key", c.name).sources.exists(s, s.startsWith("Secret/")
          || s == "emptyDir" && podSpecOf(d).volumes.exists(v, has(v.secret)))))
      - id: no-plain-copy
        cel: >-
          !allConfigmaps.exists(m, m.data.exists(k, m.data[k].matches("maple-river-7|practice-key-5f1c")))
          && [podSpecOf(allDeployments.byName("marketing", "news"))].all(s, (s.containers + s.initContainers).all(c,
          !(c.command + c.args + c.env.map(e, e.value)).exists(w, w.matches("maple-river-7|practice-key-5f1c"))))
    hints:
      - {id: create-with-namespace, for: [password-from-secret, key-from-secret]}
      - {id: three-fields}
      - id: secret-not-found
        when: >-
          allDeployments.exists(d, d.metadata.namespace == "marketing"
          && (d.spec.template.spec.volumes.filter(v, has(v.secret)).map(v, v.secret.secretName)
          + d.spec.template.spec.containers[0].env.filter(e, has(e.valueFrom) && has(e.valueFrom.secretKeyRef)).map(e, e.valueFrom.secretKeyRef.name))
          .exists(n, !allSecrets.exists(s, s.metadata.namespace == "marketing" && s.metadata.name == n)))
      - {id: encoded-twice, when: 'containers.exists(c, c.name == "news" && c.env["MAIL_PASSWORD"] == toBase64("maple-river-7"))'}
      - id: in-a-configmap
        when: 'allConfigmaps.exists(m, m.data.exists(k, m.data[k].matches("maple-river-7|practice-key-5f1c")))'
    wait: 20s
solutions:
  as-taught:
    create-a-secret: ['kubectl create secret generic db --from-literal=password=tulip-42']
    decode-a-value:
      - "kubectl get secret mail -o jsonpath='{.data.password}' | base64 -d"
      - {answer: mail-password, type: maple-river-7}
    look-into-etcd: ['sh read-etcd.sh > stored.txt', 'cat stored.txt']
    repair-a-manifest:
      - {write: client.yaml, from: solutions/client.yaml}
      - 'kubectl apply -f client.yaml'
    your-turn:
      - 'kubectl create secret generic mail -n marketing --from-literal=password=maple-river-7'
      - 'kubectl create secret generic signing -n marketing --from-file=signing.key'
      - {write: news.yaml, from: solutions/news.yaml}
      - 'kubectl apply -f news.yaml'
  another-way:
    create-a-secret: ['kubectl create secret generic db --from-literal password=tulip-42']
    decode-a-value: [{answer: mail-password, type: maple-river-7}]
    look-into-etcd: ['bash read-etcd.sh | tee stored.txt']
    repair-a-manifest: ['sed "s/open-sesame/$(echo -n open-sesame | base64)/" client.yaml | kubectl apply -f -']
    your-turn:
      - 'kubectl create secret generic news -n marketing --from-literal=password=maple-river-7 --from-file=signing.key'
      - {write: news.yaml, from: solutions/news.yaml}
      - "sed 's/name: mail/name: news/; s/Name: signing/Name: news/' news.yaml | kubectl apply -f -"
rejects:
  wrong-key:
    create-a-secret: {run: ['kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=tulip-42'], fails: [password-set], hint: wrong-key}
  asked-the-api:
    look-into-etcd: {run: ['kubectl get secret db -o yaml > stored.txt'], fails: [saved], hint: asked-the-api}
  extra-newline:
    repair-a-manifest:
      run: ['sed "s/open-sesame/$(echo open-sesame | base64)/" client.yaml | kubectl apply -f -']
      fails: [token-mounted]
      hint: extra-newline
  secret-not-found:
    your-turn:
      run:
        - 'kubectl create secret generic signing --from-file=signing.key'
        - {write: news.yaml, from: solutions/news.yaml}
        - 'kubectl apply -f news.yaml'
      fails: [password-from-secret, key-from-secret]
      hint: secret-not-found
  encoded-twice:
    your-turn:
      run:
        - 'kubectl create secret generic mail -n marketing --from-literal=password=bWFwbGUtcml2ZXItNw=='
        - 'kubectl create secret generic signing -n marketing --from-file=signing.key'
        - {write: news.yaml, from: solutions/news.yaml}
        - 'kubectl apply -f news.yaml'
      fails: [password-from-secret]
      hint: encoded-twice
  in-a-configmap:
    your-turn:
      run:
        - 'kubectl create configmap signing -n marketing --from-file=signing.key'
      fails: [password-from-secret, key-from-secret, no-plain-copy]
      hint: in-a-configmap
