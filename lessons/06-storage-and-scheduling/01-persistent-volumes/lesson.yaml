format: 1
id: persistent-volumes
minutes: 15
topic: storage
difficulty: intermediate
requires: [init-containers-and-sidecars]
teaches: [volume.host-path, volume.persistent-volume, volume.claim, volume.access-modes]
curriculum: {KCNA: [container-orchestration], CKAD: [application-design-and-build], CKA: [storage]}
bullets: [K2.4, D1.4, A1.2, A1.3]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files:
    - notes.yaml
    - {path: /srv/notes/todo.txt, text: "Buy more disks\n", on: worker-1}
  run:
    - 'kubectl cordon worker-2'
    - 'kubectl apply -f notes.yaml'
    - 'kubectl rollout status deployment notes'
    - 'kubectl uncordon worker-2'
  until: 'deploy["notes"].status.readyReplicas == 1 && !no["worker-2"].spec.unschedulable'
steps:
  - id: change-nodes
    subject: {show: volume, of: deploy/notes}
    predict:
      id: what-the-new-pod-finds
      done: 'containers.exists(c, c.labels["app"] == "notes" && c.node == "worker-2")'
      options:
        the-file: 'containers.exists(c, c.node == "worker-2" && "/data/todo.txt" in c.files)'
        nothing: '!containers.exists(c, c.node == "worker-2" && "/data/todo.txt" in c.files)'
      answer: nothing
    goals:
      - id: on-the-other-node
        cel: 'pods.exists(p, p.metadata.labels["app"] == "notes" && p.spec.nodeName == "worker-2" && p.status.phase == "Running")'
    hints:
      - {id: drain-the-node}
    wait: 20s
  - id: create-a-volume
    subject: {show: volume, of: pvc/notes}
    setup:
      files: [volume.yaml, claim.yaml]
      run: ['kubectl uncordon worker-1 worker-2']
    open: volume.yaml
    goals:
      - id: claim-is-bound
        cel: 'pvc["notes"].status.phase == "Bound" && pvc["notes"].spec.volumeName == "notes-disk"'
    hints:
      - {id: apply-both}
    wait: 20s
  - id: second-claim
    subject: {of: [pvc, pv/notes-disk], fields: [status.phase, spec.resources.requests.storage, spec.capacity.storage], numbers: []}
    open: claim.yaml
    predict:
      id: is-there-room
      done: '"photos" in pvc'
      after: 3s
      options:
        shares: 'pvc["photos"].status.phase == "Bound" && pvc["photos"].spec.volumeName == "notes-disk"'
        new-volume: 'size(persistentvolumes) > 1'
        waits: 'pvc["photos"].status.phase == "Pending"'
      answer: waits
    goals:
      - id: two-claims
        outline: pvc/photos
        cel: '"photos" in pvc && "notes" in pvc'
        holdFor: 4s
    hints:
      - {id: change-the-name}
    wait: 10s
  - id: mount-the-claim
    subject: {show: volume, of: pvc/notes}
    open: notes.yaml
    goals:
      - id: uses-the-claim
        cel: 'deploy["notes"].spec.template.spec.volumes.exists(v, has(v.persistentVolumeClaim) && v.persistentVolumeClaim.claimName == "notes")'
      - id: file-is-back
        needs: [uses-the-claim]
        cel: 'containers.exists(c, c.labels["app"] == "notes" && "/data/todo.txt" in c.files)'
    hints:
      - {id: replace-three-lines}
      - id: other-claim
        when: 'deploy["notes"].spec.template.spec.volumes.exists(v, has(v.persistentVolumeClaim) && v.persistentVolumeClaim.claimName != "notes")'
    quiz:
      id: node-fails
      options: [moves-with-data, moves-without-data, stays-pending]
      answer: stays-pending
    wait: 20s
  - id: your-turn
    subject: {show: volume, of: pvc/shop}
    setup:
      files:
        - shop.yaml
        - volume.yaml
        - claim.yaml
        - {path: /srv/shop/index.html, text: "Welcome to the shop\n", on: worker-2}
      run:
        - 'kubectl uncordon worker-1 worker-2'
        - 'kubectl delete deployments,pods,pvc,pv --all'
      until: 'size(pods) == 0 && size(persistentvolumes) == 0'
    open: shop.yaml
    goals:
      - id: volume-exists
        cel: >-
          quantity(pv["shop-disk"].spec.capacity["storage"]).compareTo(quantity("2Gi")) == 0
          && pv["shop-disk"].spec.storageClassName == "manual" && pv["shop-disk"].spec.accessModes == ["ReadWriteOnce"]
          && (cleanPath(pv["shop-disk"].spec.local.path) == "/srv/shop" || cleanPath(pv["shop-disk"].spec.hostPath.path) == "/srv/shop")
          && nodes.filter(n, pv["shop-disk"].spec.nodeAffinity.required.nodeSelectorTerms.exists(t, selects(t, n)
          && t.matchFields.all(f, (n.metadata.name in f.values) == (f.operator == "In")))).map(n, n.metadata.name) == ["worker-2"]
      - id: shop-is-bound
        cel: 'pvc["shop"].status.phase == "Bound" && pvc["shop"].spec.volumeName == "shop-disk"'
      - id: page-is-mounted
        cel: >-
          isReady(deploy["shop"]) && runningContainersOf(deploy["shop"]).exists(c, "/usr/share/nginx/html/index.html" in c.files
          && mountAt(deploy["shop"], "/usr/share/nginx/html", c.name).sources == ["PersistentVolumeClaim/shop"])
      - id: page-is-served
        request: {to: deploy/shop, port: 80, body: Welcome to the shop}
    hints:
      - {id: three-objects, for: [volume-exists, shop-is-bound]}
      - {id: mount-in-two-places, for: [page-is-mounted]}
      - {id: start-again}
      - id: claim-does-not-match
        when: 'pvc["shop"].status.phase == "Pending" && "shop-disk" in pv && (persistentvolumeclaims.exists(c, c.metadata.name == "shop" && !has(c.spec.storageClassName)) || pvc["shop"].spec.storageClassName != pv["shop-disk"].spec.storageClassName || pvc["shop"].spec.accessModes.exists(m, !(m in pv["shop-disk"].spec.accessModes)))'
      - id: wrong-node
        when: 'pv["shop-disk"].spec.nodeAffinity.required.nodeSelectorTerms.exists(t, t.matchExpressions.exists(e, e.operator == "In" && "worker-1" in e.values))'
      - {id: volume-released, when: 'pv["shop-disk"].status.phase == "Released"'}
    wait: 30s
solutions:
  as-written:
    change-nodes: ['kubectl drain worker-1 --ignore-daemonsets']
    create-a-volume: ['kubectl apply -f volume.yaml -f claim.yaml']
    second-claim:
      - {write: claim.yaml, from: solutions/photos.yaml}
      - 'kubectl apply -f claim.yaml'
    mount-the-claim:
      - {write: notes.yaml, from: solutions/notes.yaml}
      - 'kubectl apply -f notes.yaml'
    your-turn:
      - {write: shop.yaml, from: solutions/shop.yaml}
      - 'kubectl apply -f shop.yaml'
  another-way:
    change-nodes: ['kubectl cordon worker-1 && kubectl rollout restart deployment notes']
    create-a-volume: ['kubectl create -f claim.yaml -f volume.yaml']
    second-claim: ['sed s/notes/photos/ claim.yaml | kubectl create -f -']
    mount-the-claim:
      - {write: notes.yaml, from: solutions/notes.yaml}
      - 'kubectl replace -f notes.yaml'
    your-turn:
      - {write: site.yaml, from: solutions/shop-host-path.yaml}
      - 'kubectl create -f site.yaml'
rejects:
  other-claim:
    mount-the-claim:
      run:
        - {write: notes.yaml, from: solutions/notes.yaml}
        - "sed 's/claimName: notes/claimName: photos/' notes.yaml | kubectl apply -f -"
      fails: [uses-the-claim, file-is-back]
      hint: other-claim
  no-class:
    your-turn:
      run:
        - {write: shop.yaml, from: solutions/shop.yaml}
        - "sed '/kind: PersistentVolumeClaim/,$s/storageClassName: manual//' shop.yaml | kubectl apply -f -"
      fails: [shop-is-bound, page-is-mounted]
      hint: claim-does-not-match
  wrong-node:
    your-turn:
      run:
        - {write: shop.yaml, from: solutions/shop.yaml}
        - 'sed s/worker-2/worker-1/ shop.yaml | kubectl apply -f -'
      fails: [volume-exists, page-is-mounted]
      hint: wrong-node
  deleted-the-claim:
    your-turn:
      run:
        - 'sed "s/notes/shop/;s/10Gi/2Gi/;s/worker-1/worker-2/" volume.yaml | kubectl apply -f -'
        - 'sed s/notes/shop/ claim.yaml | kubectl apply -f -'
        - {wait: 2s}
        - 'kubectl delete pvc shop'
      fails: [shop-is-bound, page-is-mounted]
      hint: volume-released
