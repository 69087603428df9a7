format: 1
id: delete-a-pod
minutes: 5
topic: workloads
difficulty: beginner
world: {name: three-nodes, seed: 1}
setup:
  run: [kubectl create deployment web --image=nginx]
  until: 'deploy["web"].status.readyReplicas == 1'
names:
  deleted: 'writes.filter(w, w.kind == "Pod")'
steps:
  - id: delete
    goals:
      - {id: deleted, history: {used: [kubectl delete]}}
  - id: report
    goals:
      - {id: named, cel: 'files["deleted.txt"].contains(deleted.name)'}
solutions:
  by-label:
    delete: ['kubectl delete pod -l app=web | tee output.txt']
    report: [cp output.txt deleted.txt]
rejects:
  empty:
    report: {run: [touch deleted.txt], fails: [named]}
