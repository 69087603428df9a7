format: 1
id: disk-follows-pod
minutes: 15
topic: storage
difficulty: intermediate
requires: [managed-cluster, statefulsets, drain-with-a-budget, affinity-and-taints]
teaches: [volume.attachment, volume.zone, node.out-of-service, volume.expansion]
curriculum: {CKA: [storage]}
bullets: [A1.2, A1.3]
world: {name: cloud, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [db.yaml]
  run:
    # The autoscaler must not remove a node while the learner reads.
    - 'nodepool autoscale --min 3 --max 6 --scale-down-unneeded-time 24h'
    - 'kubectl cordon worker-1 worker-3'
    - 'kubectl apply -f db.yaml'
    - 'kubectl rollout status statefulset db'
    - 'kubectl uncordon worker-1 worker-3'
  until: 'isReady(sts["db"]) && nodes.all(n, !n.spec.unschedulable)'
names:
  dead: 'nodes.filter(n, !isReady(n) && n.spec.taints.exists(t, t.key == "node.cloudprovider.kubernetes.io/shutdown"))'
steps:
  - id: find-the-disk
    subject: {show: cloud, of: sts/db, fields: [disks, claims], numbers: []}
    goals:
      - id: order-stored
        cel: &has-order >-
          isReady(po["db-0"]) && runningContainersOf(po["db-0"]).exists(c, c.node == po["db-0"].spec.nodeName
          && c.files["/data/appendonlydir/appendonly.aof.1.incr.aof"].contains("4711"))
      - id: name-the-zone
        answer: {type: text, cel: 'answer == no[po["db-0"].spec.nodeName].metadata.labels["topology.kubernetes.io/zone"]'}
    hints:
      - {id: node-affinity}
    wait: 10s
  - id: drain-the-node
    subject: {show: cloud, of: sts/db, fields: [disks], laterFields: [times], numbers: [pending, node-requested, attached]}
    predict:
      id: where-it-runs
      done: 'no["worker-2"].spec.unschedulable && !pods.exists(p, p.metadata.uid == start.po["db-0"].metadata.uid)'
      after: 70s
      options:
        other-zone: 'po["db-0"].spec.nodeName in ["worker-1", "worker-3"]'
        new-node: 'po["db-0"].spec.nodeName != "" && !(po["db-0"].spec.nodeName in ["worker-1", "worker-2", "worker-3"])'
        nowhere: 'po["db-0"].spec.nodeName == ""'
      answer: new-node
    goals:
      - {id: moved, cel: 'isReady(po["db-0"]) && po["db-0"].spec.nodeName != "worker-2"'}
      - {id: order-kept, needs: [moved], cel: *has-order}
    hints:
      - {id: drain-and-wait}
      - id: only-deleted
        when: '!no["worker-2"].spec.unschedulable && po["db-0"].spec.nodeName == "worker-2" && po["db-0"].metadata.uid != start.po["db-0"].metadata.uid'
    camera:
      - {cue: waiting, when: 'po["db-0"].spec.nodeName == ""', speed: 4}
    wait: 100s
  - id: lose-the-node
    subject: {show: cloud, of: sts/db, fields: [disks, times], numbers: []}
    diagnosis: on-request
    setup:
      run: ['kubectl uncordon worker-2']
    predict:
      id: after-seven-minutes
      done: &is-off '!machines[start.po["db-0"].spec.nodeName].isOn'
      after: 400s
      options:
        runs: 'isReady(po["db-0"])'
        waits: 'po["db-0"].metadata.uid != start.po["db-0"].metadata.uid && !isReady(po["db-0"])'
        stays: 'po["db-0"].metadata.uid == start.po["db-0"].metadata.uid && !isReady(po["db-0"])'
      answer: stays
    goals:
      - {id: stays-off, cel: *is-off, holdFor: 400s}
    hints:
      - {id: which-node}
    camera:
      - {cue: waiting, when: *is-off, speed: 30}
    wait: 410s
  - id: end-the-wait
    subject: {show: cloud, of: sts/db, fields: [disks], numbers: [tainted, scheduled, attached]}
    goals:
      - {id: checked, history: {used: [nodepool status]}}
      - {id: runs-again, cel: 'isReady(po["db-0"]) && po["db-0"].metadata.uid != start.po["db-0"].metadata.uid'}
      - {id: order-kept, needs: [runs-again], cel: *has-order}
    hints:
      - {id: taint-and-wait}
      - id: forced
        when: >-
          po["db-0"].metadata.uid != start.po["db-0"].metadata.uid && !isReady(po["db-0"]) && !machines[dead.metadata.name].isOn
          && !dead.spec.taints.exists(t, t.key == "node.kubernetes.io/out-of-service")
    camera:
      - {cue: waiting, when: 'dead.spec.taints.exists(t, t.key == "node.kubernetes.io/out-of-service")', speed: 3}
    quiz:
      id: why-check-first
      options: [writes, refused, erased]
      answer: writes
    wait: 70s
  - id: enlarge-the-disk
    subject: {show: cloud, of: sts/db, fields: [disks, claims], numbers: []}
    goals:
      - id: is-larger
        cel: 'pvc["data-db-0"].status.capacity.storage == "2Gi" && pvc["data-db-0"].metadata.uid == start.pvc["data-db-0"].metadata.uid'
    hints:
      - {id: edit-the-claim}
      - {id: edited-the-volume, when: 'pvc["data-db-0"].spec.resources.requests.storage == "1Gi" && pv[pvc["data-db-0"].spec.volumeName].spec.capacity.storage != "1Gi"'}
    camera:
      - {cue: waiting, when: 'pvc["data-db-0"].spec.resources.requests.storage != "1Gi"', speed: 8}
    wait: 120s
  - id: your-turn
    subject: {show: cloud, of: sts/carts, fields: [disks, claims], numbers: []}
    setup:
      files: [carts.yaml]
      run:
        - 'kubectl delete statefulset/db pvc/data-db-0 --ignore-not-found --wait=false'
        - 'kubectl cordon -l kubernetes.io/hostname!=worker-3; kubectl uncordon worker-3'
        - 'kubectl apply -f carts.yaml'
        - 'kubectl rollout status statefulset carts'
        - 'kubectl uncordon -l kubernetes.io/hostname!=worker-3'
        - 'kubectl exec carts-0 -- redis-cli set carts 815'
        - 'ssh worker-3 sudo systemctl stop kubelet'
      until: '!isReady(no["worker-3"]) && !isReady(po["carts-0"])'
    goals:
      - id: moved
        cel: >-
          isReady(po["carts-0"]) && po["carts-0"].spec.nodeName != "worker-3"
          && runningContainersOf(po["carts-0"]).exists(c, c.node != "worker-3" && c.files["/data/appendonlydir/appendonly.aof.1.incr.aof"].contains("815"))
      - id: is-larger
        cel: 'pvc["data-carts-0"].status.capacity.storage == "3Gi"'
      - id: safely
        never: &unsafe >-
          containers.exists(c, c.pod == "carts-0" && c.node == "worker-3") && machines["worker-3"].units["kubelet"] != "active"
          && (!pods.exists(p, p.metadata.name == "carts-0" && p.spec.nodeName == "worker-3")
          || !nodes.exists(n, n.metadata.name == "worker-3" && n.spec.taints.all(t, t.key != "node.kubernetes.io/out-of-service")))
    hints:
      - {id: is-it-off, for: [moved, safely]}
      - {id: then-the-claim, for: [is-larger]}
      - {id: still-running, when: *unsafe}
    camera:
      - {cue: waiting, when: 'po["carts-0"].metadata.uid != start.po["carts-0"].metadata.uid', speed: 4}
    wait: 240s
solutions:
  taint:
    find-the-disk: &store ['kubectl exec db-0 -- redis-cli set orders 4711', 'kubectl describe pv', {answer: name-the-zone, type: zone-b}]
    drain-the-node: ['kubectl drain worker-2 --ignore-daemonsets']
    lose-the-node: ['kubectl get pods -o wide', 'ssh worker-5 sudo poweroff']
    end-the-wait: ['nodepool status', 'kubectl taint node {dead} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute']
    enlarge-the-disk:
      - >-
        kubectl patch pvc data-db-0 -p '{"spec": {"resources": {"requests": {"storage": "2Gi"}}}}'
    your-turn:
      - 'ssh worker-3 sudo poweroff'
      - 'kubectl taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'
      - &enlarge-carts >-
        kubectl patch pvc data-carts-0 -p '{"spec": {"resources": {"requests": {"storage": "3Gi"}}}}'
  repair-and-drain:
    find-the-disk: *store
    drain-the-node: ['kubectl cordon worker-2', 'kubectl delete pod db-0']
    lose-the-node: [{do: power-off, machine: worker-5}]
    end-the-wait: ['nodepool status', 'kubectl taint node {dead} node.kubernetes.io/out-of-service:NoExecute']
    enlarge-the-disk: ['kubectl get pvc data-db-0 -o yaml | sed "/requests:/{n;s/1Gi/2048Mi/}" | kubectl replace -f -']
    your-turn:
      - *enlarge-carts
      - 'ssh worker-3 sudo systemctl start kubelet'
      - 'kubectl drain worker-3 --ignore-daemonsets'
rejects:
  only-deleted:
    drain-the-node: {run: ['kubectl delete pod db-0'], fails: [moved, order-kept], hint: only-deleted}
  forced:
    end-the-wait: {run: ['kubectl delete pod db-0 --force'], fails: [checked, runs-again, order-kept], hint: forced}
  edited-the-volume:
    enlarge-the-disk:
      run:
        - >-
          kubectl patch $(kubectl get pv -o name) -p '{"spec": {"capacity": {"storage": "1500Mi"}}}'
      fails: [is-larger]
      hint: edited-the-volume
  tainted-a-running-node:
    your-turn:
      run: ['kubectl taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', *enlarge-carts]
      fails: [safely]
      hint: still-running
waive:
  G14 enlarge-the-disk/kubectl patch: The learner uses kubectl edit, which needs the page's editor.
  G14 your-turn/kubectl patch: The learner uses kubectl edit, which needs the page's editor.
