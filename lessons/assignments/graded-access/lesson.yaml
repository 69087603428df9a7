format: 1
id: graded-access
kind: assignment
minutes: 20
topic: security
difficulty: intermediate
requires: [rbac, security-contexts]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [worker.yaml]
  run:
    - 'kubectl create namespace shop'
    - 'kubectl create deployment reporter --image=nginx:1.30'
    - 'kubectl create serviceaccount backup'
    - 'kubectl create clusterrolebinding temporary-fix --clusterrole=cluster-admin --serviceaccount=default:backup'
  until: 'isReady(deploy["reporter"], 1) && isReady(deploy["worker"], 1) && can("system:serviceaccount:default:backup", "delete", "nodes", "")'
steps:
  - id: grant
    subject: {show: permissions, of: [deploy/reporter, sa/reporter], numbers: []}
    goals:
      - id: runs-as
        points: 2
        cel: 'podSpecOf(deploy["reporter"]).serviceAccountName == "reporter" && isReady(deploy["reporter"])'
      - id: may-read
        points: 2
        cel: 'missingPermissions("system:serviceaccount:default:reporter", ["get,list pods in shop"]) == []'
      - id: nothing-else
        points: 2
        cel: 'can("system:serviceaccount:default:reporter", "list", "pods", "shop") && extraPermissions("system:serviceaccount:default:reporter", ["get,list pods in shop"]) == []'
  - id: reduce
    subject: {show: permissions, of: sa/backup, numbers: []}
    goals:
      - id: backup-limited
        points: 2
        cel: 'extraPermissions("system:serviceaccount:default:backup", ["get,list configmaps"]) == []'
      - id: backup-works
        points: 2
        cel: 'missingPermissions("system:serviceaccount:default:backup", ["get,list configmaps"]) == []'
      - id: others-unchanged
        points: 1
        cel: 'gainedPermissionsExcept(["system:serviceaccount:default:backup"]) == []'
  - id: restrict
    subject: {show: pod, of: deploy/worker, fields: [security], numbers: []}
    goals:
      - id: user
        points: 2
        cel: 'securityContextOf(deploy["worker"]).runAsUser == 1000'
      - id: no-escalation
        points: 1
        cel: '!securityContextOf(deploy["worker"]).allowPrivilegeEscalation'
      - id: no-capabilities
        points: 1
        cel: '"ALL" in securityContextOf(deploy["worker"]).capabilities.drop && size(securityContextOf(deploy["worker"]).capabilities.add) == 0'
      - id: worker-ready
        points: 1
        cel: 'isReady(deploy["worker"], 1)'
  - id: explain
    questions:
      - {id: two-roles, points: 2, options: [sum, strict, newer], answer: sum}
      - {id: forbidden, points: 2, options: [authentication, authorization, admission], answer: authorization}
solutions:
  by-command:
    grant:
      - 'kubectl create serviceaccount reporter'
      - 'kubectl create role pod-reader -n shop --verb=get,list --resource=pods'
      - 'kubectl create rolebinding reporter -n shop --role=pod-reader --serviceaccount=default:reporter'
      - 'kubectl set serviceaccount deployment reporter reporter'
    reduce:
      - 'kubectl create clusterrole configmap-reader --verb=get,list --resource=configmaps'
      - 'kubectl create clusterrolebinding backup --clusterrole=configmap-reader --serviceaccount=default:backup'
      - 'kubectl delete clusterrolebinding temporary-fix'
    restrict:
      - {write: worker.yaml, from: solutions/worker.yaml}
      - 'kubectl apply -f worker.yaml'
rejects:
  view-role:
    grant:
      run:
        - 'kubectl create serviceaccount reporter'
        - 'kubectl create rolebinding reporter -n shop --clusterrole=view --serviceaccount=default:reporter'
        - 'kubectl set serviceaccount deployment reporter reporter'
      fails: [nothing-else]
  only-removed:
    reduce: {run: ['kubectl delete clusterrolebinding temporary-fix'], fails: [backup-works]}
  whole-group:
    reduce:
      run:
        - 'kubectl create clusterrole configmap-reader --verb=get,list --resource=configmaps'
        - 'kubectl create clusterrolebinding all --clusterrole=configmap-reader --group=system:serviceaccounts'
        - 'kubectl delete clusterrolebinding temporary-fix'
      fails: [others-unchanged]
waive:
  G4 reduce/wrong-name-2: The task leaves the name of the binding to the learner.
