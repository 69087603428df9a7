format: 1
id: graded-storage
kind: assignment
minutes: 25
topic: storage
difficulty: intermediate
requires: [persistent-volumes, affinity-and-taints]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [volume.yaml, notes.yaml, search.yaml, training.yaml]
  until: 'isReady(deploy["notes"], 1) && isReady(deploy["training"], 2)'
steps:
  - id: volume
    subject: {show: volume, of: deploy/notes}
    goals:
      - id: claim-bound
        points: 3
        cel: 'pvc["notes-data"].status.phase == "Bound" && pvc["notes-data"].spec.volumeName == "disk-1"'
      - id: claim-mounted
        points: 2
        cel: 'mountAt(deploy["notes"], "/data").sources == ["PersistentVolumeClaim/notes-data"] && !mountAt(deploy["notes"], "/data").readOnly'
      - id: notes-ready
        points: 1
        cel: 'isReady(deploy["notes"], 1)'
  - id: resources
    subject: {show: placement, of: deploy/search, path: fit, fields: [requests, verdicts], numbers: []}
    goals:
      - id: requests
        points: 2
        assert: {kind: Deployment, metadata: {name: search}, spec: {template: {spec: {containers: [{resources: {requests: {cpu: 250m, memory: 128Mi}}}]}}}}
      - id: limit
        points: 2
        assert: {kind: Deployment, metadata: {name: search}, spec: {template: {spec: {containers: [{resources: {limits: {memory: 256Mi}}}]}}}}
      - id: search-ready
        points: 1
        cel: 'isReady(deploy["search"], 1)'
  - id: placement
    subject: {show: placement, of: deploy/training, path: fit, fields: [labels, taints, tolerations, verdicts], numbers: []}
    setup:
      run:
        - 'kubectl label node worker-2 gpu=true'
        - 'kubectl taint node worker-2 gpu=true:NoSchedule --overwrite'
      until: 'no["worker-2"].spec.taints.exists(t, t.key == "gpu")'
    goals:
      - id: tolerates
        points: 2
        cel: 'tolerates(deploy["training"], "gpu=true:NoSchedule")'
      - id: only-gpu
        points: 2
        cel: 'nodes.all(n, allowsNode(deploy["training"], n) == (n.metadata.name == "worker-2"))'
      - id: training-ready
        points: 1
        cel: 'isReady(deploy["training"], 2) && no["worker-2"].spec.taints.exists(t, t.key == "gpu")'
  - id: explain
    questions:
      - {id: empty-dir, points: 2, options: [container, pod, claim], answer: pod}
      - {id: idle-node, points: 2, options: [use, limits, requests], answer: requests}
solutions:
  by-manifest:
    volume:
      - {write: notes.yaml, from: solutions/notes.yaml}
      - 'kubectl apply -f notes.yaml'
    resources:
      - 'kubectl set resources deployment search --requests=cpu=0.25,memory=128Mi --limits=memory=256Mi'
    placement:
      - {write: training.yaml, from: solutions/training.yaml}
      - 'kubectl apply -f training.yaml'
rejects:
  no-limit:
    resources:
      run: ['kubectl set resources deployment search --requests=cpu=250m,memory=128Mi']
      fails: [limit]
  taint-removed:
    placement: {run: ['kubectl taint node worker-2 gpu-'], fails: [tolerates, only-gpu, training-ready]}
