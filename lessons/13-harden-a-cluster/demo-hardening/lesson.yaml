format: 1
id: hardening-demo
kind: demo
minutes: 10
topic: security
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files:
    - read-etcd.sh
    - read-secret.sh
    - enable-audit.sh
    - encrypt.sh
    - spy.yaml
    - policy.yaml
    - {path: /etc/kubernetes/security/enc.yaml, from: enc.yaml, on: control-plane}
    - {path: /etc/kubernetes/security/audit.yaml, from: audit.yaml, on: control-plane}
  apply: [shop.yaml]
  run:
    - 'kubectl create role run-pods --verb=create,get --resource=pods,pods/log; kubectl create rolebinding ci --role=run-pods --user=ci'
    - 'ssh control-plane chmod 600 /etc/kubernetes/security/enc.yaml; sh enable-audit.sh'
    - {wait: 30s}
    - 'kubectl create secret generic db --from-literal=password=walnut-73'
  until: 'secrets.byName("db") != null && isReady(po["web"])'
names:
  api: 'machines["control-plane"].kubeApiserver'
steps:
  - id: read-etcd
    subject: {of: secret/db, path: etcd, fields: [], laterFields: [stored, encryption], numbers: []}
    predict:
      id: how-it-is-stored
      done: '"etcd.txt" in files && files["etcd.txt"] != ""'
      after: 1s
      options:
        plain: 'files["etcd.txt"].contains("walnut-73")'
        base64: 'files["etcd.txt"].contains(toBase64("walnut-73"))'
        encrypted: 'files["etcd.txt"].contains("k8s:enc:")'
      answer: plain
    goals:
      - {id: was-read, cel: 'files["etcd.txt"].contains("walnut-73")'}
    wait: 10s
  - id: encrypt
    subject: {of: secret/db, path: etcd, fields: [providers, stored], numbers: []}
    goals:
      - {id: encrypted, cel: 'api.storedSecrets["default/db"] != ""'}
    camera:
      - {cue: restarts, when: '!api.isReady', speed: 3}
  - id: use-the-token
    subject: {show: permissions, of: [pod/web, secret/db], fields: [], laterFields: [rules, requests], numbers: []}
    predict:
      id: what-it-gets
      done: 'files["answer.txt"] != ""'
      after: 1s
      options:
        password: 'files["answer.txt"].contains(toBase64("walnut-73"))'
        encrypted: 'files["answer.txt"].contains("k8s:enc:")'
      answer: password
    goals:
      - {id: was-read, cel: 'files["answer.txt"].contains(toBase64("walnut-73"))'}
    wait: 10s
  - id: read-the-audit-log
    subject:
      show: files
      files: ['control-plane:/var/log/kubernetes/audit.log#verb=get#objectRef.resource=secrets#objectRef.name=db#user.username#responseStatus.code']
      fields: [size]
      laterFields: [lines]
      numbers: []
    goals:
      - {id: was-read, history: {used: [jq]}}
    wait: 10s
  - id: remove-the-binding
    subject: {show: permissions, of: [pod/web, secret/db], fields: [rules, requests], numbers: []}
    goals:
      - {id: is-forbidden, cel: 'files["answer.txt"].contains("forbidden")'}
    wait: 10s
  - id: mount-the-secret
    subject: {of: [rolebinding/ci, role/run-pods, pod/spy, secret/db], fields: [.subjects, .rules, mounts], numbers: []}
    predict:
      id: can-ci-read-it
      done: '"spy" in po'
      after: 5s
      options:
        reads: 'containers.exists(c, c.pod == "spy" && c.files["/secret/password"] == "walnut-73")'
        refused: '!("spy" in po)'
        empty: 'containers.exists(c, c.pod == "spy" && !("/secret/password" in c.files))'
      answer: reads
    goals:
      - {id: was-read, history: {used: [kubectl logs]}}
    wait: 15s
  - id: admission-policy
    subject: {show: exchange, of: secret/db, fields: [admission, reason]}
    setup:
      run: ['kubectl apply -f policy.yaml', 'kubectl delete pod spy', {wait: 2s}]
    goals:
      - {id: is-refused, cel: 'files["answer.txt"].contains("denied request")'}
    wait: 15s
solutions:
  shown:
    read-etcd: ['sh read-etcd.sh | tee etcd.txt']
    encrypt: ['sh encrypt.sh']
    use-the-token: [&token 'kubectl exec -i web -- sh < read-secret.sh | tee answer.txt']
    read-the-audit-log: ['ssh control-plane cat /var/log/kubernetes/audit.log | jq -c "[.user.username, .verb, .requestURI]"']
    remove-the-binding: ['kubectl delete rolebinding web', *token]
    mount-the-secret: ['kubectl create -f spy.yaml --as=ci', {wait: 5s}, 'kubectl logs spy --as=ci']
    admission-policy: ['kubectl create -f spy.yaml --as=ci 2>&1 | tee answer.txt']
