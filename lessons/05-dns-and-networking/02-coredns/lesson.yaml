format: 1
id: coredns
minutes: 15
topic: networking
difficulty: advanced
requires: [service-dns, configmaps]
teaches: [coredns.corefile, coredns.query-log, coredns.hosts, coredns.repair]
curriculum: {CKA: [services-and-networking, troubleshooting]}
bullets: [A5.6, A2.5]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [client.yaml, coredns.yaml]
  until: 'po["client"].status.phase == "Running"'
names:
  server: 'allDeployments.filter(d, d.metadata.name == "coredns")'
  settings: 'allConfigmaps.filter(c, c.metadata.name == "coredns")'
  corefile: 'settings.data["Corefile"]'
steps:
  - id: find-the-server
    subject: {show: dns, of: [pod/client, deploy/coredns -n kube-system], fields: [], laterFields: [server]}
    reveal: [coredns]
    goals:
      - id: service-name
        answer: {type: text, cel: 'allServices.exists(s, s.metadata.name == answer.trim() && s.spec.clusterIP == "10.96.0.10")'}
    hints:
      - {id: compare-the-addresses}
    wait: 1s
  - id: log-the-queries
    subject: {show: dns, of: [pod/client, cm/coredns -n kube-system], fields: [corefile], laterFields: [search], numbers: []}
    reveal: [coredns]
    open: coredns.yaml
    diagram: {show: config, of: '{settings}'}
    goals:
      - id: logging-is-on
        cel: 'containers.exists(c, c.name == "coredns") && containers.all(c, c.name != "coredns" || c.files["/etc/coredns/Corefile"].matches("\\n *log\\b"))'
      - id: names-asked
        needs: [logging-is-on]
        answer: {type: number, cel: 'answer == 4'}
    hints:
      - {id: read-the-log}
    wait: 10s
  - id: add-a-name
    subject: {show: dns, of: [pod/client, cm/coredns -n kube-system], fields: [corefile], numbers: []}
    setup:
      files: [test-wiki.yaml]
      run: ['kubectl apply -f test-wiki.yaml', 'rm test-wiki.yaml']
      until: 'po["dns-test"].status.containerStatuses.exists(c, c.ready)'
    open: coredns.yaml
    diagram: {show: request-path, of: pod/client}
    goals:
      - {id: wiki-resolves, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "wiki" && c.ready)', holdFor: 8s}
      - {id: others-resolve, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "others" && c.ready)'}
    hints:
      - {id: apply-and-restart}
      - {id: no-fallthrough, when: 'corefile.contains("hosts") && !corefile.matches("hosts[^}]*fallthrough")'}
    wait: 20s
  - id: make-a-typo
    subject: {show: dns, of: [pod/client, deploy/coredns -n kube-system, cm/coredns -n kube-system], fields: [corefile], numbers: []}
    reveal: [coredns]
    setup:
      files: [typo.yaml]
      run: ['kubectl delete pod dns-test']
    predict:
      id: what-happens
      done: 'corefile.contains("froward") && containers.exists(c, c.name == "coredns" && c.files["/etc/coredns/Corefile"].contains("froward"))'
      after: 35s
      options:
        refused: '!corefile.contains("froward")'
        dns-stops: 'server.status.readyReplicas == 0'
        dns-works: 'corefile.contains("froward") && server.status.readyReplicas > 0'
      answer: dns-works
    camera:
      - {cue: time-passes, when: 'corefile.contains("froward")', speed: 10}
    goals:
      - id: typo-has-arrived
        cel: 'containers.exists(c, c.name == "coredns" && c.files["/etc/coredns/Corefile"].contains("froward"))'
        holdFor: 35s
    hints:
      - {id: only-wait}
    wait: 130s
  - id: your-turn
    subject: {show: dns, of: [pod/client, deploy/coredns -n kube-system, cm/coredns -n kube-system], fields: [], laterFields: [corefile], numbers: []}
    reveal: [coredns]
    setup:
      files: [{path: coredns.yaml, from: broken.yaml}, test-all.yaml]
      run:
        - 'kubectl apply -f coredns.yaml'
        - 'kubectl delete pods -n kube-system -l k8s-app=kube-dns'
        - 'kubectl apply -f test-all.yaml'
        - 'rm test-all.yaml'
      until: 'server.status.readyReplicas == 0 && po["dns-test"].status.phase == "Running"'
    open: coredns.yaml
    diagram: {show: request-path, of: pod/client}
    goals:
      - {id: internet-names, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "internet" && c.ready)'}
      - id: service-names
        # An entry under `hosts` would repair only the name that is tested.
        cel: >-
          po["dns-test"].status.containerStatuses.exists(c, c.name == "services" && c.ready)
          && changes(start.po["dns-test"], ["metadata"]) == [] && !lines(corefile).exists(l, l.matches("^[0-9.]+ [^#]*kubernetes[.]default"))
      - {id: company-names, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "company" && c.ready)'}
    hints:
      - {id: start-with-the-log}
      - {id: test-each-kind}
      - {id: wrong-domain, when: 'server.status.readyReplicas > 0 && corefile.contains("cluster.locale")'}
      - {id: two-hosts-blocks, when: 'corefile.matches("(?s)\\n *hosts[ {].*\\n *hosts[ {]")'}
    wait: 15s
solutions:
  restart:
    find-the-server: &find ['kubectl get services -n kube-system', {answer: service-name, type: kube-dns}]
    log-the-queries:
      - "sed -i 's/^        errors/&\\n        log/' coredns.yaml; kubectl apply -f coredns.yaml; kubectl rollout restart -n kube-system deployment/coredns; sleep 8; kubectl exec client -- nslookup example.com"
      - {answer: names-asked, type: 4}
    add-a-name: &hosts
      - {write: coredns.yaml, from: solutions/hosts.yaml}
      - 'kubectl apply -f coredns.yaml; kubectl rollout restart -n kube-system deployment/coredns; sleep 8; kubectl exec client -- nslookup wiki.corp.example'
    make-a-typo: &typo ['kubectl apply -f typo.yaml; sleep 100; kubectl exec client -- nslookup example.com']
    your-turn:
      - 'kubectl logs -n kube-system -l k8s-app=kube-dns'
      - {write: coredns.yaml, from: solutions/repaired.yaml}
      - 'kubectl apply -f coredns.yaml; kubectl rollout restart -n kube-system deployment/coredns'
  delete-the-pods:
    find-the-server: *find
    log-the-queries:
      - "sed 's/^        ready/&\\n        log/' coredns.yaml | kubectl replace -f -; kubectl delete pods -n kube-system -l k8s-app=kube-dns"
      - {wait: 8s}
      - {answer: names-asked, type: 4}
    add-a-name: *hosts
    make-a-typo: *typo
    your-turn:
      - {write: coredns.yaml, from: solutions/repaired.yaml}
      - 'kubectl replace -f coredns.yaml; kubectl delete pods -n kube-system -l k8s-app=kube-dns'
rejects:
  no-fallthrough:
    add-a-name:
      run:
        - {write: coredns.yaml, from: solutions/hosts.yaml}
        - "sed '/fallthrough$/d' coredns.yaml | kubectl apply -f -; kubectl rollout restart -n kube-system deployment/coredns"
      fails: [others-resolve]
      hint: no-fallthrough
  only-the-crash:
    your-turn:
      run: ["sed 's/cach /cache /' coredns.yaml | kubectl apply -f -; kubectl rollout restart -n kube-system deployment/coredns"]
      fails: [service-names, company-names]
      hint: wrong-domain
  two-hosts-blocks:
    your-turn:
      run:
        - {write: coredns.yaml, from: solutions/hosts.yaml}
        - "sed 's/^        loop/        hosts {\\n           192.168.56.60 git.corp.example\\n        }\\n&/' coredns.yaml | kubectl apply -f -; kubectl rollout restart -n kube-system deployment/coredns"
      fails: [internet-names, service-names, company-names]
      hint: two-hosts-blocks
