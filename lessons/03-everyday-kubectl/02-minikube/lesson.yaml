format: 1
id: minikube
minutes: 14
topic: cluster
difficulty: beginner
requires: [one-node-cluster]
teaches: [minikube.start, minikube.service, minikube.tunnel, service.load-balancer]
curriculum: {KCNA: [kubernetes-fundamentals]}
bullets: [K1.2]
world:
  name: minikube
  seed: 1
  version: 1.37
  random: by-purpose
setup: {}
steps:
  - id: start-the-cluster
    subject: nodes
    goals:
      - id: cluster-runs
        cel: 'files[".kube/config"].contains("current-context: minikube") && allPods.exists(p, p.metadata.name == "storage-provisioner")'
      - id: server-address
        needs: [cluster-runs]
        answer: {type: text, cel: 'answer.matches("^(server: *)?(https://)?192[.]168[.]49[.]2(:8443/?)?$")'}
    hints:
      - {id: find-the-server}
    wait: 10s
  - id: ask-for-a-load-balancer
    subject: {of: [svc/web, deploy/web], fields: [spec.type, pods], laterFields: [external-ip], numbers: []}
    predict:
      id: which-address
      done: '"web" in svc'
      after: 10s
      options:
        node: 'svc["web"].status.loadBalancer.ingress.exists(i, i.ip == "192.168.49.2")'
        other: 'svc["web"].status.loadBalancer.ingress.exists(i, i.ip != "192.168.49.2")'
        none: 'size(svc["web"].status.loadBalancer.ingress) == 0'
      answer: none
    goals:
      - {id: web-exposed, cel: 'svc["web"].spec.type == "LoadBalancer" && deploy["web"].status.readyReplicas > 0', holdFor: 10s, outline: [svc/web, deploy/web]}
    hints:
      - {id: run-both}
    wait: 30s
  - id: open-the-service
    subject: {show: service, of: [svc/web, deploy/web], path: browser, fields: [ports], numbers: [sent, forwarded, answered]}
    goals:
      - {id: page-loaded, traffic: {to: svc/web, success: '>0'}}
    hints:
      - {id: name-the-service}
      - {id: not-on-the-laptop, when: 'typed.exists(t, t.contains("localhost")) && !typed.exists(t, t.contains("port-forward"))'}
    wait: 5s
  - id: run-the-tunnel
    subject: {of: [svc/web, deploy/web], fields: [spec.type, spec.clusterIP, external-ip, pods, actors], numbers: []}
    goals:
      - {id: has-address, eventually: 'size(svc["web"].status.loadBalancer.ingress) > 0'}
      - id: reached-by-address
        eventually: 'requests.exists(r, r.status == 200 && r.from == "laptop" && r.host.startsWith(svc["web"].spec.clusterIP))'
    hints:
      - {id: copy-the-address}
    wait: 10s
  - id: stop-and-start
    subject: {show: placement, of: [deploy/web, machine/minikube], fields: [restarts, containers, owners], numbers: []}
    predict:
      id: what-is-left
      done: '!machines["minikube"].isOn'
      after: 30s
      options:
        nothing: '!("web" in deploy)'
        objects: '"web" in deploy && "web" in svc'
        deployment: '"web" in deploy && !("web" in svc)'
      answer: objects
    goals:
      - {id: was-stopped, eventually: '!machines["minikube"].isOn'}
      - id: web-is-back
        needs: [was-stopped]
        cel: 'files[".kube/config"].contains("current-context: minikube") && "kube-apiserver" in machines["minikube"].daemons && containers.exists(c, c.labels["app"] == "web")'
    hints:
      - {id: start-again}
      - {id: deleted-instead, when: '!("web" in deploy)'}
    wait: 30s
  - id: a-clean-cluster
    subject: {of: [node/minikube, svc/demo, deploy/demo], fields: [image, pods], laterFields: [spec.type], numbers: []}
    goals:
      - {id: new-cluster, cel: 'no["minikube"].metadata.uid != start.no["minikube"].metadata.uid'}
      - id: demo-runs
        outline: deploy/demo
        cel: 'isReady(deploy["demo"], 1) && containerOf(deploy["demo"]).image == "httpd:2.4"'
      # For a ClusterIP Service, `minikube service` forwards a local port, so the request names no Service.
      - id: demo-answers
        outline: svc/demo
        cel: >-
          selects(svc["demo"].spec.selector, deploy["demo"].spec.template) && svc["demo"].spec.ports.exists(p, portOf(deploy["demo"], p.targetPort) == 80)
          && requests.exists(r, r.from == "laptop" && r.status == 200
          && (r.service == "demo" && podsOf(deploy["demo"]).exists(p, p.metadata.name == r.pod) || r.service != "demo" && r.body.contains("It works")))
    hints:
      - {id: which-command, for: [new-cluster]}
      - {id: which-type, for: [demo-answers]}
      - {id: still-the-old-cluster, when: '"demo" in deploy && no["minikube"].metadata.uid == start.no["minikube"].metadata.uid'}
      - id: no-node-port
        when: >-
          svc["demo"].spec.type == "ClusterIP" && typed.exists(t, t.matches("^(curl|wget) .*(minikube ip|192.168.49.2)"))
          && !typed.exists(t, t.matches("minikube +(service|tunnel)|port-forward"))
    wait: 10s
solutions:
  as-written:
    start-the-cluster: ['minikube start', {answer: server-address, type: 'https://192.168.49.2:8443'}]
    ask-for-a-load-balancer:
      - 'kubectl create deployment web --image=nginx:1.30'
      - 'kubectl expose deployment web --port=80 --type=LoadBalancer'
    open-the-service: ['minikube service web']
    run-the-tunnel:
      - 'minikube tunnel  # terminal 2'
      - {wait: 2s}
      - "curl $(kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}')"
    stop-and-start: ['minikube stop && minikube start']
    a-clean-cluster:
      - 'minikube delete && minikube start'
      - 'kubectl create deployment demo --image=httpd:2.4'
      - 'kubectl expose deployment demo --port=80 --type=NodePort'
      - {wait: 10s}
      - 'minikube service demo'
  another-way:
    start-the-cluster: ['minikube start', {answer: server-address, type: '192.168.49.2'}]
    ask-for-a-load-balancer:
      - 'kubectl create deployment web --image=nginx:1.30'
      - 'kubectl expose deployment web --port=80 --type=LoadBalancer'
    open-the-service: ['curl $(minikube service web --url)']
    run-the-tunnel:
      - 'minikube tunnel  # terminal 2'
      - {wait: 2s}
      - "curl $(kubectl get service web -o jsonpath='{.spec.clusterIP}')"
    stop-and-start: ['minikube stop && minikube start']
    a-clean-cluster:
      - 'minikube delete && minikube start'
      - 'kubectl create deployment demo --image=httpd:2.4'
      - 'kubectl expose deployment demo --port=80'
      - {wait: 10s}
      - 'minikube service demo  # terminal 3'
rejects:
  not-on-the-laptop:
    open-the-service: {run: ['curl localhost'], fails: [page-loaded], hint: not-on-the-laptop}
  deleted-instead:
    stop-and-start: {run: ['minikube delete'], fails: [web-is-back], hint: deleted-instead}
  still-the-old-cluster:
    a-clean-cluster:
      run: ['kubectl create deployment demo --image=httpd:2.4']
      fails: [new-cluster, demo-answers]
      hint: still-the-old-cluster
  no-node-port:
    a-clean-cluster:
      run: ['kubectl create service clusterip demo --tcp=80', 'curl -m 2 $(minikube ip)']
      fails: [new-cluster, demo-runs, demo-answers]
      hint: no-node-port
