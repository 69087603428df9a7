format: 1
id: storage-demo
kind: demo
minutes: 10
topic: storage
difficulty: beginner
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [with-claim.yaml]
  apply: [notes.yaml]
  run:
    - 'kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.31/deploy/local-path-storage.yaml'
  until: 'size(allDeployments) == 3 && allDeployments.all(d, d.status.readyReplicas > 0)'
names:
  home: 'persistentvolumes[0].spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values[0]'
steps:
  - id: write-a-file
    subject: {show: files, files: ['deploy/notes:/data/todo.txt'], fields: [lines, mounts, image], numbers: []}
    goals:
      - {id: file-exists, cel: 'containers.exists(c, c.namespace == "default" && "/data/todo.txt" in c.files)'}
    wait: 5s
  - id: replace-the-pod
    subject:
      show: compare
      of: deploy/notes
      fields: [signs]
      rows:
        - - {in: before, cel: 'start.pods[0]', label: Pod}
          - {in: now, cel: 'podsOf(deploy["notes"])[0]', label: Pod}
        - - {in: before, cel: 'start.containers.filter(c, c.namespace == "default")[0].files["/data/todo.txt"]', label: /data/todo.txt}
          - {in: now, cel: 'runningContainersOf(deploy["notes"])[0].files["/data/todo.txt"]', label: /data/todo.txt}
    predict:
      id: is-it-there
      done: 'containers.exists(c, c.namespace == "default" && !(c.pod in start.po))'
      options:
        kept: 'containers.exists(c, c.namespace == "default" && !(c.pod in start.po) && "/data/todo.txt" in c.files)'
        lost: 'containers.all(c, c.namespace != "default" || c.pod in start.po || !("/data/todo.txt" in c.files))'
      answer: lost
    goals:
      - {id: new-pod, cel: 'size(pods) == 1 && pods.all(p, !(p.metadata.name in start.po) && p.status.phase == "Running")'}
    wait: 15s
  - id: add-a-claim
    subject: {of: [deploy/notes, pvc/notes, pv], fields: [pods, node, mounts, status.phase], numbers: []}
    diagram: {show: volume, of: pvc/notes}
    goals:
      - id: claim-is-mounted
        outline: pvc/notes
        cel: 'pvc["notes"].status.phase == "Bound" && size(pods) == 1 && pods.all(p, p.status.phase == "Running" && p.spec.volumes.exists(v, has(v.persistentVolumeClaim)))'
    wait: 20s
  - id: replace-it-again
    subject: {of: [deploy/notes, pvc/notes, pv], fields: [pods, node, mounts, status.phase], numbers: []}
    diagram: {show: volume, of: pvc/notes}
    goals:
      - id: file-survives
        cel: 'containers.exists(c, c.namespace == "default" && !(c.pod in start.po) && "/data/todo.txt" in c.files)'
    wait: 15s
  - id: drain-the-node
    subject: {show: placement, of: deploy/notes, path: fit, fields: [verdicts], numbers: [], diagram: {show: volume, of: pvc/notes}}
    predict:
      id: where-it-runs
      done: 'pods.exists(p, !(p.metadata.name in start.po))'
      after: 5s
      options:
        with-file: 'containers.exists(c, c.namespace == "default" && c.node != home && "/data/todo.txt" in c.files)'
        without-file: 'containers.exists(c, c.namespace == "default" && c.node != home && !("/data/todo.txt" in c.files))'
        nowhere: 'pods.all(p, p.spec.nodeName == "")'
      answer: nowhere
    goals:
      - id: node-is-empty
        cel: 'no[home].spec.unschedulable && size(pods) == 1 && pods.all(p, p.spec.nodeName != home)'
        holdFor: 5s
    wait: 15s
  - id: node-returns
    subject: {show: placement, of: deploy/notes, path: fit, fields: [verdicts], numbers: []}
    diagram: {show: volume, of: pvc/notes}
    goals:
      - {id: file-is-back, cel: 'containers.exists(c, c.namespace == "default" && "/data/todo.txt" in c.files)'}
    wait: 20s
  - id: delete-the-claim
    subject: {of: [pvc/notes, pv], fields: [spec.persistentVolumeReclaimPolicy, actors], numbers: []}
    diagram: {show: volume, of: pvc/notes}
    goals:
      - {id: volume-is-gone, cel: 'size(persistentvolumes) == 0'}
    wait: 30s
solutions:
  shown:
    write-a-file:
      - "kubectl exec deploy/notes -- sh -c 'mkdir /data; echo Buy milk > /data/todo.txt; cat /data/todo.txt'"
    replace-the-pod: ['kubectl delete pod -l app=notes', {wait: 3s}, 'kubectl exec deploy/notes -- cat /data/todo.txt']
    add-a-claim: ['kubectl apply -f with-claim.yaml', {wait: 8s}]
    replace-it-again:
      - "kubectl exec deploy/notes -- sh -c 'echo Buy milk > /data/todo.txt'"
      - 'kubectl delete pod -l app=notes'
      - {wait: 3s}
      - 'kubectl exec deploy/notes -- cat /data/todo.txt'
    drain-the-node: ['kubectl drain {home} --ignore-daemonsets', 'kubectl get pods']
    node-returns: ['kubectl uncordon {home}', {wait: 5s}, 'kubectl exec deploy/notes -- cat /data/todo.txt']
    delete-the-claim: ['kubectl delete -f with-claim.yaml', {wait: 8s}, 'kubectl get pv']
