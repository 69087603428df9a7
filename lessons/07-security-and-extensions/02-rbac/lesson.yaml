format: 1
id: rbac
minutes: 15
topic: security
difficulty: intermediate
bullets: [A4.1, D4.2, D4.7]
requires: [certificates-and-users]
teaches: [rbac.role, rbac.cluster-role, service-account]
curriculum: {CKAD: [application-environment-configuration-and-security], CKA: [cluster-architecture-installation-and-configuration]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  run: ['kubectl create secret generic db --from-literal=password=blue-whale-42']
  until: 'size(secrets) == 1'
names:
  monitor: 'allDeployments.byName("shop", "monitor")'
steps:
  - id: grant-access
    subject: {show: permissions, of: [ns/default, roles], user: jane, numbers: [role, bound, allowed, forbidden]}
    diagram: {show: api-request}
    goals:
      - {id: jane-reads-pods, outline: [role/pod-reader, rolebinding/jane-reads-pods], cel: 'can("jane", "get", "pods", "default") && can("jane", "list", "pods", "default")'}
      - {id: other-namespace, needs: [jane-reads-pods], answer: {type: text, cel: 'answer.trim().lowerAscii() == (can("jane", "list", "pods", "kube-system") ? "yes" : "no")'}}
    hints:
      - {id: add-the-namespace}
    wait: 2s
  - id: pods-and-secrets
    subject: {show: permissions, of: [pod/read-password, secret/db], user: jane, numbers: [forbidden, allowed]}
    setup:
      files: [read-password.yaml]
      run:
        - 'kubectl create role pod-creator --verb=get,list,create --resource=pods,pods/log'
        - 'kubectl create rolebinding jane-creates-pods --role=pod-creator --user=jane'
      until: 'can("jane", "create", "pods", "default")'
    diagram: {show: api-request}
    predict:
      id: is-it-safe
      done: 'po["read-password"].status.phase in ["Succeeded", "Failed"]'
      options:
        refused: '!("read-password" in po)'
        no-start: '"read-password" in po && po["read-password"].status.phase != "Succeeded"'
        printed: 'po["read-password"].status.phase == "Succeeded"'
      answer: printed
    goals:
      - {id: pod-ran, cel: 'po["read-password"].status.phase == "Succeeded"'}
    hints:
      - {id: apply-as-jane}
    wait: 15s
  - id: cluster-wide
    subject: {show: permissions, of: [ns/default, clusterrole/node-reader], user: jane, numbers: [role, bound, allowed]}
    diagram: {show: api-request}
    goals:
      - {id: jane-lists-nodes, outline: [clusterrole/node-reader, clusterrolebinding/jane-reads-nodes], cel: 'can("jane", "list", "nodes", "")'}
      - {id: nothing-more, cel: '!can("jane", "delete", "nodes", "") && !can("jane", "patch", "nodes", "") && !can("jane", "list", "pods", "")'}
    hints:
      - {id: same-flags}
      - {id: bound-in-a-namespace, when: 'can("jane", "list", "nodes", "default") && !can("jane", "list", "nodes", "")'}
      - {id: too-much-for-jane, when: 'can("jane", "delete", "nodes", "") || can("jane", "patch", "nodes", "") || can("jane", "list", "pods", "")'}
    wait: 5s
  - id: identity-for-a-pod
    subject: {show: permissions, of: [deploy/reporter, sa/reporter], numbers: []}
    setup:
      apply: [reporter.yaml]
      # The first step accepts any Role, and this one binds pod-reader.
      run: ['kubectl get role pod-reader || kubectl create role pod-reader --verb=get,list --resource=pods']
      until: 'deploy["reporter"].status.readyReplicas == 1'
    open: reporter.yaml
    diagram: {show: api-request}
    goals:
      - {id: account-lists-pods, outline: [sa/reporter, rolebinding/reporter-reads-pods], cel: 'can("system:serviceaccount:default:reporter", "list", "pods", "default")'}
      - {id: pod-uses-account, cel: 'containers.exists(c, c.name == "reporter" && po[c.pod].spec.serviceAccountName == "reporter")'}
    hints:
      - {id: where-the-field-goes}
      - {id: bound-a-user, when: 'can("reporter", "list", "pods", "default") && !can("system:serviceaccount:default:reporter", "list", "pods", "default")'}
    wait: 10s
  - id: your-turn
    subject: {show: permissions, of: [deploy/monitor -n shop, sa/monitor -n shop], numbers: []}
    setup:
      files: [monitor.yaml]
      run: ['kubectl delete deployment reporter', 'kubectl create namespace shop']
      until: '"shop" in ns'
    open: monitor.yaml
    goals:
      - {id: lists-deployments, outline: sa/monitor -n shop, cel: 'can("system:serviceaccount:shop:monitor", "list", "deployments", "shop")'}
      - {id: reads-logs, cel: '["pods", "pods/log"].all(r, can("system:serviceaccount:shop:monitor", "get", r, "shop"))'}
      - id: least-privilege
        cel: >-
          extraPermissions("system:serviceaccount:shop:monitor", ["get,list,watch deployments,deployments/status,deployments/scale,pods,pods/status,pods/log in shop"]) == []
          && gainedPermissionsExcept(["system:serviceaccount:shop:monitor"]) == []
      - id: monitor-runs
        cel: >-
          isReady(monitor) && allServiceaccounts.byName("shop", "monitor") != null && podsOf(monitor).all(p, p.spec.serviceAccountName == "monitor"
          && p.spec.containers.exists(c, c.image.startsWith("alpine/kubectl:") && commandOf(p, c.name).exists(a, a.contains("kubectl"))
          && mountAt(p, "/var/run/secrets/kubernetes.io/serviceaccount/token", c.name).name != ""))
    hints:
      - {id: three-objects}
      - {id: generate-them}
      - {id: wrong-group, when: 'allRoles.exists(r, r.metadata.namespace == "shop" && r.rules.exists(x, "deployments" in x.resources && !("apps" in x.apiGroups) && !("*" in x.apiGroups)))'}
      - {id: wrong-namespace, when: 'rolebindings.exists(b, b.subjects.exists(s, s.name == "monitor")) && !can("system:serviceaccount:shop:monitor", "list", "deployments", "shop") && !allRolebindings.exists(b, b.metadata.namespace == "shop" && b.subjects.exists(s, s.name == "monitor"))'}
      - id: wrong-subject
        when: >-
          ["monitor", "system:serviceaccount:default:monitor"].exists(u, can(u, "list", "deployments", "shop"))
          && !can("system:serviceaccount:shop:monitor", "list", "deployments", "shop")
      - id: too-much
        when: >-
          can("system:serviceaccount:shop:monitor", "list", "deployments", "shop")
          && extraPermissions("system:serviceaccount:shop:monitor", ["get,list,watch deployments,deployments/status,deployments/scale,pods,pods/status,pods/log in shop"]) != []
    wait: 15s
solutions:
  with-manifests:
    grant-access:
      - 'kubectl create role pod-reader --verb=get,list --resource=pods'
      - 'kubectl create rolebinding jane-reads-pods --role=pod-reader --user=jane'
      - 'kubectl auth can-i list pods --as=jane'
      - 'kubectl auth can-i list pods --as=jane -n kube-system'
      - {answer: other-namespace, type: 'no'}
    pods-and-secrets: ['kubectl get secret db --as=jane', 'kubectl apply -f read-password.yaml --as=jane']
    cluster-wide:
      - 'kubectl create clusterrole node-reader --verb=list --resource=nodes'
      - 'kubectl create clusterrolebinding jane-reads-nodes --clusterrole=node-reader --user=jane'
      - 'kubectl get nodes --as=jane'
    identity-for-a-pod:
      - 'kubectl create serviceaccount reporter'
      - 'kubectl create rolebinding reporter-reads-pods --role=pod-reader --serviceaccount=default:reporter'
      - {write: reporter.yaml, from: solutions/reporter.yaml}
      - 'kubectl apply -f reporter.yaml'
    your-turn:
      - {write: monitor.yaml, from: solutions/monitor.yaml}
      - 'kubectl apply -f monitor.yaml'
  with-commands:
    grant-access:
      - 'kubectl create rolebinding jane-views --clusterrole=view --user=jane'
      - {answer: other-namespace, type: 'No'}
    pods-and-secrets: ['kubectl create -f read-password.yaml --as=jane']
    cluster-wide:
      - 'kubectl create clusterrole nodes --verb=get,list,watch --resource=nodes && kubectl create clusterrolebinding nodes --clusterrole=nodes --user=jane'
    identity-for-a-pod:
      - 'kubectl create sa reporter && kubectl create rolebinding reporter --clusterrole=view --serviceaccount=default:reporter && kubectl set serviceaccount deployment reporter reporter'
    your-turn:
      - 'kubectl -n shop create sa monitor && kubectl -n shop create role monitor --verb=get,list --resource=deployments,pods,pods/log && kubectl -n shop create rolebinding monitor --role=monitor --serviceaccount=shop:monitor'
      - 'kubectl set serviceaccount -f monitor.yaml monitor --local -o yaml | kubectl apply -f -'
rejects:
  bound-in-a-namespace:
    cluster-wide:
      run: ['kubectl create clusterrole node-reader --verb=list --resource=nodes', 'kubectl create rolebinding nodes --clusterrole=node-reader --user=jane']
      fails: [jane-lists-nodes]
      hint: bound-in-a-namespace
  made-her-admin:
    cluster-wide:
      run: ['kubectl create clusterrolebinding jane --clusterrole=cluster-admin --user=jane']
      fails: [nothing-more]
      hint: too-much-for-jane
  bound-a-user:
    identity-for-a-pod:
      run: ['kubectl create rolebinding reporter --role=pod-reader --user=reporter']
      fails: [account-lists-pods, pod-uses-account]
      hint: bound-a-user
  wrong-group:
    your-turn:
      run:
        - {write: mine.yaml, from: solutions/monitor.yaml}
        - "sed 's/\\[apps\\]/[\"\"]/' mine.yaml | kubectl apply -f -"
      fails: [lists-deployments]
      hint: wrong-group
  wrong-namespace:
    your-turn:
      run: ['kubectl create rolebinding monitor --clusterrole=view --serviceaccount=shop:monitor']
      fails: [lists-deployments, reads-logs, least-privilege, monitor-runs]
      hint: wrong-namespace
  wrong-subject:
    your-turn:
      run: ['kubectl -n shop create rolebinding monitor --clusterrole=view --serviceaccount=default:monitor']
      fails: [lists-deployments, reads-logs, least-privilege, monitor-runs]
      hint: wrong-subject
  bound-to-view:
    your-turn:
      run: ['kubectl -n shop create rolebinding monitor --clusterrole=view --serviceaccount=shop:monitor']
      fails: [least-privilege, monitor-runs]
      hint: too-much
  reads-other-kinds:
    your-turn:
      run:
        - {write: mine.yaml, from: solutions/monitor.yaml}
        - 'sed "s/deployments]/deployments, statefulsets]/; s/log]/log, events]/" mine.yaml | kubectl apply -f -'
      fails: [least-privilege]
      hint: too-much
waive:
  G4 grant-access/drop-3: The command only shows where the answer comes from.
  G4 grant-access/drop-4: The command only shows where the answer comes from.
  G4 cluster-wide/wrong-name: The names are only suggested.
  G4 cluster-wide/wrong-name-2: The names are only suggested.
  G4 cluster-wide/wrong-namespace: A ClusterRole has no namespace.
