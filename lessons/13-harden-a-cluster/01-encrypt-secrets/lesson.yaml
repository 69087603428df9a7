format: 1
id: encrypt-secrets
minutes: 15
topic: security
difficulty: advanced
requires: [rbac, etcd-backup]
teaches: [secret.encryption-at-rest, secret.key-rotation]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
chart: folded
setup:
  files:
    - read-etcd.sh
    - {path: /etc/kubernetes/enc/enc.yaml, from: enc.yaml, on: control-plane}
  run:
    - 'ssh control-plane chmod 600 /etc/kubernetes/enc/enc.yaml'
    - 'kubectl create secret generic db --from-literal=password=walnut-73'
    - 'kubectl create namespace billing; kubectl create secret generic bank -n billing --from-literal=token=maple-5190'
    - 'kubectl create deployment web --image=nginx:1.30; kubectl set env deployment web --from=secret/db'
    - 'kubectl expose deployment web --port=80'
  until: '"web" in svc && isReady(deploy["web"]) && size(pods) == 1'
  visitors: {to: svc/web, rate: 1}
names:
  host: 'machines["control-plane"]'
  api: 'machines["control-plane"].kubeApiserver'
  config: 'machines["control-plane"].files["/etc/kubernetes/enc/enc.yaml"]'
  manifest: 'fromYaml(machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"])'
steps:
  - id: read-etcd
    subject:
      of: [secret/db, secret/bank -n billing]
      path: etcd
      fields: []
      laterFields: [stored, encryption]
      numbers: []
    goals:
      - {id: password, answer: {type: text, cel: 'answer == fromBase64(secrets.byName("db").data["password"])'}}
    hints:
      - {id: near-the-end}
    wait: 5s
  - id: make-a-key
    subject:
      show: files
      files: ['control-plane:/etc/kubernetes/enc/enc.yaml#secretbox#key1#secret:#identity']
      fields: [lines, mode]
      numbers: []
    goals:
      # In base64, 32 bytes are 43 characters and one `=`.
      - id: has-key
        cel: 'fromYaml(config)[0].resources[0].providers.exists(p, p.exists(type, type != "identity" && p[type].keys[0].secret.matches("^[A-Za-z0-9+/]{43}=$")))'
    hints:
      - {id: paste-it}
      - {id: key-length, when: 'lines(config).exists(l, l.startsWith("secret:") && l != "secret: KEY" && !l.matches("[ \"''][A-Za-z0-9+/]{43}="))'}
    wait: 5s
  - id: turn-it-on
    subject:
      of: [secret/db, secret/bank -n billing]
      path: etcd
      fields: [providers]
      laterFields: [stored]
      numbers: []
    predict:
      id: old-secret
      done: 'api.secretKeys[0].prefix != ""'
      after: 2s
      options:
        encrypted: 'api.storedSecrets["default/db"] != ""'
        plain: 'api.storedSecrets["default/db"] == ""'
      answer: plain
    goals:
      - {id: encrypts, cel: 'api.isReady && api.secretKeys[0].prefix != ""'}
      - {id: serving, cel: 'visitors.recent.failed == 0'}
    hints:
      - {id: three-places}
      - {id: stays-down}
      - {id: no-mount, when: 'commandOf(manifest).exists(a, a.startsWith("--encryption-provider-config=") && mountAt(manifest, a.split("=")[1]).sources == [])'}
      - {id: backup-file, when: '"/etc/kubernetes/manifests/kube-apiserver.yaml.bak" in host.files'}
      - {id: identity-first, when: 'size(api.secretKeys) > 1 && api.secretKeys[0].prefix == ""'}
    wait: 30s
  - id: rewrite
    subject:
      of: [secret/db, secret/bank -n billing]
      path: etcd
      fields: [providers, stored, metadata.resourceVersion, actors]
      numbers: []
    goals:
      - {id: all-encrypted, cel: 'api.isReady && api.storedSecrets.all(s, api.storedSecrets[s] != "")'}
      - {id: same-data, cel: 'start.allSecrets.all(s, s.type == "bootstrap.kubernetes.io/token" || allSecrets.byName(s.metadata.namespace, s.metadata.name).data == s.data)'}
    hints:
      - {id: all-namespaces}
      - id: some-left
        when: 'typed.exists(t, t.contains("replace") && !t.contains("db")) && api.storedSecrets["default/db"] != "" && api.storedSecrets.exists(s, api.storedSecrets[s] == "")'
      - {id: no-identity, when: 'api.storedSecrets.exists(s, api.storedSecrets[s] == "") && api.secretKeys.all(k, k.prefix != "")'}
    quiz:
      id: who-can-read
      type: multi
      options: [new-backup, old-backup, root, api-user]
      answer: [old-backup, root, api-user]
    wait: 5s
  - id: your-turn
    subject:
      of: [secret/db, secret/bank -n billing]
      path: etcd
      fields: [providers, stored]
      numbers: []
    setup:
      run:
        - 'ssh control-plane cat /etc/kubernetes/enc/enc.yaml > leaked.yaml'
      until: 'api.isReady'
    goals:
      - id: new-key
        cel: >-
          api.isReady && api.secretKeys[0].prefix.endsWith(":key2:")
          && api.secretKeys[0].secret != start.machines["control-plane"].kubeApiserver.secretKeys[0].secret
          && api.storedSecrets.all(s, api.storedSecrets[s] == api.secretKeys[0].prefix)
      - id: old-key-gone
        cel: 'api.isReady && api.secretKeys.all(k, k.secret != start.machines["control-plane"].kubeApiserver.secretKeys[0].secret) && !api.hasUnloadedEdits'
      - {id: nothing-lost, cel: 'start.allSecrets.all(s, !(s.metadata.name in ["db", "bank"]) || allSecrets.byName(s.metadata.namespace, s.metadata.name).data == s.data)'}
      - {id: still-serving, cel: 'visitors.recent.failed == 0'}
    hints:
      - {id: both-keys}
      - {id: the-order}
      - {id: read-the-error}
      - {id: not-loaded, when: 'api.hasUnloadedEdits'}
      - {id: removed-early, when: 'api.storedSecrets.exists(s, api.storedSecrets[s].endsWith(":key1:") && api.secretKeys.all(k, k.prefix != api.storedSecrets[s]))'}
      - {id: second-key, when: '!api.secretKeys[0].prefix.endsWith(":key2:") && api.secretKeys.exists(k, k.prefix.endsWith(":key2:"))'}
      - id: overwritten
        when: 'api.secretKeys.exists(k, start.machines["control-plane"].kubeApiserver.secretKeys.exists(old, old.prefix == k.prefix && old.secret != k.secret))'
      - {id: new-key-length, when: '!api.isReady && !config.contains("- aes") && lines(config).exists(l, l.startsWith("secret:") && !l.matches("[ \"''][A-Za-z0-9+/]{43}="))'}
      - id: leaked-value
        when: >-
          api.isReady && !api.storedSecrets.exists(s, api.storedSecrets[s].endsWith(":key2:"))
          && fromYaml(config)[0].resources[0].providers.exists(p, p.exists(type, type != "identity"
          && p[type].keys.exists(k, k.name == "key2" && k.secret == start.machines["control-plane"].kubeApiserver.secretKeys[0].secret)))
      - id: leaked-value-used
        when: >-
          api.secretKeys.exists(k, k.prefix.endsWith(":key2:") && k.secret == start.machines["control-plane"].kubeApiserver.secretKeys[0].secret
          && api.storedSecrets.exists(s, api.storedSecrets[s] == k.prefix))
    wait: 60s
solutions:
  new-key-first:
    read-etcd:
      - 'sh read-etcd.sh default/db'
      - {answer: password, type: walnut-73}
    make-a-key:
      - 'ssh control-plane sed -i "s,KEY,$(head -c 32 /dev/urandom | base64)," /etc/kubernetes/enc/enc.yaml'
    turn-it-on:
      - >-
        ssh control-plane "sed -i
        -e '/- kube-apiserver$/a\    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml'
        -e '/volumeMounts:/a\    - {name: enc, mountPath: /etc/kubernetes/enc, readOnly: true}'
        -e '/volumes:/a\  - {name: enc, hostPath: {path: /etc/kubernetes/enc}}'
        /etc/kubernetes/manifests/kube-apiserver.yaml"
    rewrite:
      - 'kubectl get secrets -A -o json | kubectl replace -f -'
    your-turn:
      - >-
        ssh control-plane 'sed -i "/keys:/a\            - {name: key2, secret: $(head -c 32 /dev/urandom | base64)}" /etc/kubernetes/enc/enc.yaml;
        crictl stop $(crictl ps -q --name kube-apiserver)'
      - {wait: 20s}
      - 'kubectl get secrets -A -o json | kubectl replace -f -'
      - >-
        ssh control-plane 'sed -i "/name: key1/,+1d" /etc/kubernetes/enc/enc.yaml;
        crictl stop $(crictl ps -q --name kube-apiserver)'
  another-provider:
    read-etcd:
      - {answer: password, type: walnut-73}
    make-a-key:
      - 'ssh control-plane sed -i "s,KEY,$(openssl rand -base64 32)," /etc/kubernetes/enc/enc.yaml'
    turn-it-on:
      - >-
        ssh control-plane "sed -i
        -e '/- kube-apiserver$/a\    - --encryption-provider-config=/keys/enc.yaml'
        -e '/volumeMounts:/a\    - {name: keys, mountPath: /keys}'
        -e '/volumes:/a\  - {name: keys, hostPath: {path: /etc/kubernetes/enc}}'
        /etc/kubernetes/manifests/kube-apiserver.yaml"
    rewrite:
      - 'kubectl annotate secrets --all -A encrypted=yes'
    your-turn:
      - >-
        ssh control-plane 'cd /etc/kubernetes; mv manifests/kube-apiserver.yaml .; sleep 5;
        sed -i "/providers:/a\      - aesgcm: {keys: [{name: key2, secret: $(openssl rand -base64 32)}]}" enc/enc.yaml;
        mv kube-apiserver.yaml manifests; sleep 15; kubectl annotate secrets --all -A rotated=yes;
        sed -i "/secretbox/,/identity/d" enc/enc.yaml; crictl stop $(crictl ps -q --name kube-apiserver)'
rejects:
  short-key:
    make-a-key:
      run: ['ssh control-plane sed -i s,KEY,c2hvcnQ=, /etc/kubernetes/enc/enc.yaml']
      fails: [has-key]
      hint: key-length
  only-the-flag:
    turn-it-on:
      run:
        - >-
          ssh control-plane "sed -i '/- kube-apiserver$/a\    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml' /etc/kubernetes/manifests/kube-apiserver.yaml"
      fails: [encrypts]
      hint: no-mount
  backup-in-manifests:
    turn-it-on:
      run:
        - >-
          ssh control-plane "cd /etc/kubernetes; cp enc/enc.yaml pki;
          sed -i.bak '/- kube-apiserver$/a\    - --encryption-provider-config=/etc/kubernetes/pki/enc.yaml' manifests/kube-apiserver.yaml"
      fails: [encrypts]
      hint: backup-file
  identity-first:
    turn-it-on:
      run:
        - >-
          ssh control-plane "cd /etc/kubernetes; sed -e /identity/d -e '/providers:/a\      - identity: {}' enc/enc.yaml > pki/enc.yaml;
          sed -i '/- kube-apiserver$/a\    - --encryption-provider-config=/etc/kubernetes/pki/enc.yaml' manifests/kube-apiserver.yaml"
      fails: [encrypts]
      hint: identity-first
  one-namespace:
    rewrite:
      run: ['ssh control-plane "kubectl get secrets -o json | kubectl replace -f -"']
      fails: [all-encrypted]
      hint: some-left
  without-identity:
    rewrite:
      run:
        - 'kubectl delete secret bank -n billing'
        - ssh control-plane 'sed -i /identity/d /etc/kubernetes/enc/enc.yaml; crictl stop $(crictl ps -q --name kube-apiserver)'
        - {wait: 15s}
      fails: [all-encrypted, same-data]
      hint: no-identity
  replaced-the-key:
    your-turn:
      run:
        - >-
          ssh control-plane 'sed -i "s/key1/key2/; s,secret: .*,secret: $(openssl rand -base64 32)," /etc/kubernetes/enc/enc.yaml;
          sleep 5; crictl stop $(crictl ps -q --name kube-apiserver)'
      fails: [new-key]
      hint: removed-early
  renamed-the-key:
    your-turn:
      run: ['ssh control-plane sed -i s/key1/key2/ /etc/kubernetes/enc/enc.yaml']
      fails: [new-key, old-key-gone]
      hint: leaked-value
  copied-the-key:
    your-turn:
      run:
        - >-
          ssh control-plane 'cd /etc/kubernetes/enc; sed -i "/keys:/a\            - {name: key2, $(grep -o "secret: .*" enc.yaml)}" enc.yaml;
          crictl stop $(crictl ps -q --name kube-apiserver)'
        - {wait: 20s}
        - 'kubectl get secrets -A -o json | kubectl replace -f -'
      fails: [new-key, old-key-gone]
      hint: leaked-value-used
  same-name:
    your-turn:
      run:
        - >-
          ssh control-plane 'sed -i "s,secret: .*,secret: $(openssl rand -base64 32)," /etc/kubernetes/enc/enc.yaml;
          crictl stop $(crictl ps -q --name kube-apiserver)'
      fails: [new-key]
      hint: overwritten
  new-key-second:
    your-turn:
      run:
        - >-
          ssh control-plane 'sed -i "/secret: /a\            - {name: key2, secret: $(openssl rand -base64 32)}" /etc/kubernetes/enc/enc.yaml;
          crictl stop $(crictl ps -q --name kube-apiserver)'
      fails: [new-key, old-key-gone]
      hint: second-key
  deleted-and-short-key:
    your-turn:
      run:
        - 'kubectl delete secret bank -n billing'
        - >-
          ssh control-plane 'sed -i "s,secret: .*,secret: c2hvcnQ=," /etc/kubernetes/enc/enc.yaml;
          crictl stop $(crictl ps -q --name kube-apiserver)'
      fails: [new-key, old-key-gone, nothing-lost]
      hint: new-key-length
waive:
  G4 read-etcd/drop: The command only shows the answer.
