format: 1
id: statefulsets
minutes: 15
topic: workloads
difficulty: intermediate
requires: [storage-classes, service-dns]
teaches: [stateful-set.identity, stateful-set.claim-template, stateful-set.order]
curriculum: {KCNA: [kubernetes-fundamentals], CKAD: [application-design-and-build], CKA: [workloads-and-scheduling]}
bullets: [D1.2, D1.4, A3.4]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [cassandra.yaml]
  run:
    - 'kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.31/deploy/local-path-storage.yaml'
    - 'kubectl run client --image=nicolaka/netshoot -- sleep infinity'
  until: 'po["client"].status.phase == "Running" && allDeployments.all(d, d.status.readyReplicas > 0)'
names:
  address: 'po["cassandra-1"].status.podIP'
steps:
  - id: start-the-members
    subject: {show: lanes, of: sts/cassandra, fields: [pods, order]}
    open: cassandra.yaml
    goals:
      - {id: two-members, outline: sts/cassandra, cel: 'sts["cassandra"].status.readyReplicas == 2'}
    hints:
      - {id: slow-start}
    camera:
      - {cue: first-member, when: '"cassandra-0" in po', speed: 5}
    wait: 100s
  - id: find-a-member
    subject:
      show: compare
      of: pod/cassandra-0
      fields: []
      rows:
        - [{of: svc/ring, field: spec.clusterIP}]
        - - {cel: 'po["cassandra-0"].spec.hostname + "." + po["cassandra-0"].spec.subdomain', label: DNS, as: name}
          - {field: status.podIP, as: address}
        - - {of: pod/cassandra-1, cel: 'po["cassandra-1"].spec.hostname + "." + po["cassandra-1"].spec.subdomain', label: DNS, as: name, later: true}
          - {of: pod/cassandra-1, field: status.podIP, as: address, later: true}
    goals:
      - id: second-address
        answer: {type: text, cel: 'answer == po["cassandra-1"].status.podIP'}
    hints:
      - {id: change-the-number}
    quiz:
      id: why-a-name
      options: [faster, address-changes, unreachable]
      answer: address-changes
    wait: 5s
  - id: delete-a-member
    subject:
      show: compare
      of: pod/cassandra-1
      fields: [signs]
      rows:
        - - {in: before, cel: 'start.po["cassandra-1"].metadata.name', as: name}
          - {in: now, field: metadata.name, as: name}
        - - {in: before, cel: 'start.po["cassandra-1"].spec.volumes.byName("data").persistentVolumeClaim.claimName', label: PersistentVolumeClaim}
          - {in: now, field: spec.volumes.persistentVolumeClaim.claimName, label: PersistentVolumeClaim}
        - - {in: before, cel: 'start.po["cassandra-1"].status.podIP', as: address}
          - {in: now, field: status.podIP, as: address}
        - - {in: before, cel: 'start.po["cassandra-1"].metadata.uid', match: '^.{8}', label: uid}
          - {in: now, field: metadata.uid, match: '^.{8}', label: uid}
    diagram: {show: volume, of: pvc/data-cassandra-1}
    predict:
      id: what-comes-back
      done: 'pods.exists(p, p.metadata.labels["app"] == "cassandra" && p.status.podIP != "" && start.pods.all(s, s.metadata.uid != p.metadata.uid))'
      options:
        nothing: 'pods.exists(p, !(p.metadata.name in start.po))'
        name: 'pods.all(p, p.metadata.name in start.po) && pvc["data-cassandra-1"].metadata.uid != start.pvc["data-cassandra-1"].metadata.uid'
        name-and-data: 'pvc["data-cassandra-1"].metadata.uid == start.pvc["data-cassandra-1"].metadata.uid && pods.exists(p, start.po[p.metadata.name].status.podIP != p.status.podIP)'
        everything: 'pods.all(p, start.po[p.metadata.name].status.podIP == p.status.podIP)'
      ordered: true
      answer: name-and-data
    goals:
      - id: member-replaced
        cel: 'po["cassandra-1"].metadata.uid != start.po["cassandra-1"].metadata.uid && po["cassandra-1"].status.containerStatuses.exists(c, c.ready)'
    hints:
      - {id: delete-the-pod}
    camera:
      - {cue: restarting, when: 'po["cassandra-1"].metadata.uid != start.po["cassandra-1"].metadata.uid', speed: 3}
    wait: 40s
  - id: scale-down
    subject: {of: [sts/cassandra, pvc], fields: [spec.replicas, pods, status.phase], numbers: []}
    predict:
      id: claims-left
      done: 'sts["cassandra"].status.replicas < 2'
      after: 3s
      options:
        deleted: 'size(persistentvolumeclaims) < 2'
        kept: 'size(persistentvolumeclaims) >= 2'
      answer: kept
    goals:
      - id: one-member
        cel: 'sts["cassandra"].spec.replicas == 1 && sts["cassandra"].status.replicas == 1'
        holdFor: 3s
    hints:
      - {id: like-a-deployment}
    wait: 15s
  - id: your-turn
    subject: {of: [sts/redis, pvc], fields: [pods], numbers: []}
    setup:
      files: [redis.yaml]
      run: ['kubectl delete statefulsets,deployments,pvc --all']
    open: redis.yaml
    goals:
      - id: stateful-set-runs
        outline: sts/redis
        cel: >-
          isReady(sts["redis"], 2) && !("redis" in deploy) && podSpecOf(sts["redis"]).containers.exists(c, c.image.matches("(^|/)redis(:|$)")
          && (c.command + c.args == [] || (c.command + c.args).exists(a, a.matches("redis-server|^--|[.]conf$"))))
      - id: own-storage
        cel: >-
          ["redis-0", "redis-1"].all(n, pvc["data-" + n].status.phase == "Bound" && pvc["data-" + n].spec.storageClassName == "local-path"
          && quantity(pvc["data-" + n].spec.resources.requests["storage"]).compareTo(quantity("1Gi")) == 0
          && po[n].spec.containers.exists(c, c.image.matches("(^|/)redis(:|$)")
          && mountAt(po[n], "/data", c.name).sources == ["PersistentVolumeClaim/data-" + n] && !mountAt(po[n], "/data", c.name).readOnly))
      - id: own-names
        outline: svc/store
        cel: >-
          svc["store"].spec.clusterIP == "None" && endpointslices.exists(s, s.metadata.labels["kubernetes.io/service-name"] == "store"
          && ["redis-0", "redis-1"].all(n, s.endpoints.exists(e, e.hostname == n))
          && (size(svc["store"].spec.ports) == 0 || s.ports.exists(p, p.port == 6379 && p.protocol == "TCP")))
    hints:
      - {id: four-changes}
      - {id: fields-are-fixed}
      - {id: other-service-name, when: 'sts["redis"].spec.serviceName != "store"'}
      - {id: not-headless, when: 'svc["store"].spec.clusterIP != "None"'}
      - {id: still-a-deployment, when: '"redis" in deploy'}
      - id: no-class
        when: 'persistentvolumeclaims.exists(c, c.metadata.name == "data-redis-0" && (!has(c.spec.storageClassName) || c.spec.storageClassName != "local-path"))'
    wait: 25s
solutions:
  as-written:
    start-the-members: ['kubectl apply -f cassandra.yaml']
    find-a-member:
      - {answer: second-address, type: '{address}'}
    delete-a-member: ['kubectl delete pod cassandra-1']
    scale-down: ['kubectl scale statefulset cassandra --replicas=1']
    your-turn:
      - {write: redis.yaml, from: solutions/redis.yaml}
      - 'kubectl apply -f redis.yaml'
  another-way:
    start-the-members: ['kubectl create -f cassandra.yaml']
    find-a-member:
      - {answer: second-address, type: '{address}'}
    delete-a-member: ['kubectl delete pod -l apps.kubernetes.io/pod-index=1']
    scale-down: ["sed 's/replicas: 2/replicas: 1/' cassandra.yaml | kubectl apply -f -"]
    your-turn:
      - {write: redis.yaml, from: solutions/redis.yaml}
      - "sed '/^---/,$d' redis.yaml | kubectl create -f -"
      - "kubectl create service clusterip store --clusterip=None --tcp=6379 && kubectl set selector service store app=redis"
rejects:
  other-service-name:
    your-turn:
      run:
        - {write: redis.yaml, from: solutions/redis.yaml}
        - "sed 's/serviceName: store/serviceName: redis/' redis.yaml | kubectl apply -f -"
      fails: [own-names]
      hint: other-service-name
  not-headless:
    your-turn:
      run:
        - {write: redis.yaml, from: solutions/redis.yaml}
        - 'sed /clusterIP/d redis.yaml | kubectl apply -f -'
      fails: [own-names]
      hint: not-headless
  still-a-deployment:
    your-turn:
      run: ['kubectl apply -f redis.yaml']
      fails: [stateful-set-runs, own-storage, own-names]
      hint: still-a-deployment
  no-class:
    your-turn:
      run:
        - {write: redis.yaml, from: solutions/redis.yaml}
        - 'sed /storageClassName/d redis.yaml | kubectl apply -f -'
      fails: [stateful-set-runs, own-storage, own-names]
      hint: no-class
