format: 1
id: least-privilege-token
minutes: 15
topic: security
difficulty: advanced
requires: [rbac, exec-and-debug, probes]
teaches: [service-account.least-privilege, service-account.automount]
curriculum: {CKAD: [application-environment-configuration-and-security], CKA: [cluster-architecture-installation-and-configuration]}
bullets: [A4.1, D4.7]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
chart: folded
setup:
  files: [web.yaml, menu.yaml, read-secret.sh]
  run:
    - 'kubectl create clusterrolebinding quick-fix --clusterrole=edit --serviceaccount=default:default'
    - 'kubectl create configmap menu --from-literal=today=Noodles'
    - 'kubectl apply -f web.yaml -f menu.yaml'
    - 'kubectl expose deployment web menu --port=80'
    - 'kubectl wait deployment web menu --for=condition=Available --timeout=90s'
    - {wait: 2s}
    - 'kubectl create namespace billing'
    - 'kubectl create secret generic db -n billing --from-literal=password=blue-walrus'
  until: 'allSecrets.byName("billing", "db") != null'
  visitors: {to: svc/menu, rate: 1}
steps:
  - id: use-the-token
    subject: {show: permissions, of: [deploy/web, secret/db -n billing], fields: [requests], numbers: []}
    open: read-secret.sh
    goals:
      - {id: password, answer: {type: text, cel: 'answer == fromBase64(start.allSecrets.byName("billing", "db").data["password"])'}}
    hints:
      - {id: decode-it}
    wait: 5s
  - id: own-account
    subject: {show: permissions, of: deploy/menu, fields: [], laterFields: [rules, requests], numbers: []}
    open: menu.yaml
    goals:
      - id: narrow
        outline: [serviceaccount/menu, role/menu, rolebinding/menu]
        cel: >-
          can("system:serviceaccount:default:menu", "get", "configmaps:menu", "default")
          && extraPermissions("system:serviceaccount:default:menu", ["get configmaps:menu in default"]) == []
      - {id: uses-it, cel: 'podSpecOf(deploy["menu"]).serviceAccountName == "menu" && isReady(deploy["menu"])'}
      - &served {id: served, cel: 'visitors.recent.failed == 0'}
    hints:
      - {id: three-parts}
      - id: too-little
        when: 'podSpecOf(deploy["menu"]).serviceAccountName == "menu" && !can("system:serviceaccount:default:menu", "get", "configmaps:menu", "default")'
    wait: 20s
  - id: remove-the-binding
    subject: {show: permissions, of: deploy/web, fields: [], laterFields: [requests], numbers: []}
    predict:
      id: old-token
      done: 'clusterrolebindings.byName("quick-fix") == null || !can("system:serviceaccount:default:default", "get", "secrets", "billing")'
      options:
        at-once: '!can("system:serviceaccount:default:default", "get", "secrets", "billing")'
        expiry: 'can("system:serviceaccount:default:default", "get", "secrets", "billing") && podsOf(deploy["web"]).all(p, p.metadata.name in start.po)'
        new-pod: 'can("system:serviceaccount:default:default", "get", "secrets", "billing") && !podsOf(deploy["web"]).all(p, p.metadata.name in start.po)'
      answer: at-once
    goals:
      - {id: removed, cel: 'extraPermissions("system:serviceaccount:default:default", []) == []'}
      - {id: others-kept, cel: 'lostPermissionsExcept(["system:serviceaccount:default:default"]) == [] && clusterroles.byName("edit") != null'}
      - *served
    hints:
      - {id: first-column}
      - {id: wrong-binding, when: '!can("system:serviceaccount:default:menu", "get", "configmaps:menu", "default")'}
    wait: 12s
  - id: no-token
    subject: {show: permissions, of: deploy/web, fields: [], numbers: []}
    setup:
      visitors: {to: svc/web, rate: 1}
    open: web.yaml
    goals:
      - id: token-gone
        cel: 'isReady(deploy["web"]) && runningContainersOf(deploy["web"]).all(c, !("/var/run/secrets/kubernetes.io/serviceaccount/token" in c.files))'
      - *served
    hints:
      - {id: pod-spec}
    wait: 20s
  - id: your-turn
    subject:
      of: [deploy/status -n shop, deploy/docs -n shop, roles -n shop]
      fields: [account, spec.template.spec.automountServiceAccountToken, .rules]
      numbers: []
    setup:
      files: [status.yaml, docs.yaml]
      run:
        - {visitors: svc/web, rate: 0}
        - {visitors: svc/menu, rate: 0}
        - 'kubectl create namespace shop'
        - 'kubectl create rolebinding team -n shop --clusterrole=edit --user=jane --serviceaccount=shop:default'
        - 'kubectl create configmap notice -n shop --from-literal=text=Open'
        - 'kubectl apply -f status.yaml -f docs.yaml'
        - 'kubectl expose deployment status docs -n shop --port=80'
        - 'kubectl wait deployment status docs -n shop --for=condition=Available --timeout=90s'
        - 'kubectl delete deployment,service web menu -n default --ignore-not-found'
        - {wait: 6s}
      visitors: {to: svc/status, namespace: shop, rate: 1}
    open: status.yaml
    goals:
      - id: narrow
        cel: >-
          podSpecOf(allDeployments.byName("shop", "status")).serviceAccountName == "status"
          && missingPermissions("system:serviceaccount:shop:status", ["list deployments in shop", "get configmaps:notice in shop"]) == []
          && !can("system:serviceaccount:shop:status", "get", "configmaps", "shop")
          && extraPermissions("system:serviceaccount:shop:status", ["get,list deployments in shop", "get configmaps:notice in shop"]) == []
          && isReady(allDeployments.byName("shop", "status"))
      - id: token-gone
        cel: >-
          isReady(allDeployments.byName("shop", "docs"))
          && runningContainersOf(allDeployments.byName("shop", "docs")).all(c, !("/var/run/secrets/kubernetes.io/serviceaccount/token" in c.files))
      - id: removed
        cel: >-
          extraPermissions("system:serviceaccount:shop:default", []) == []
          && lostPermissionsExcept(["system:serviceaccount:shop:default"]) == []
          && gainedPermissionsExcept(["system:serviceaccount:shop:status"]) == []
      - {id: none-failed, cel: 'visitors.failed == 0'}
      - {id: page, request: {to: deploy/status, namespace: shop, port: 80, body: docs}}
    hints:
      - {id: read-the-commands, for: [narrow, page]}
      - {id: edit-the-binding, for: [removed]}
      - {id: requests-failed, when: 'visitors.failed > 0'}
      - {id: jane-lost, when: '!can("jane", "update", "deployments", "shop")'}
      - id: too-little
        when: >-
          podSpecOf(allDeployments.byName("shop", "status")).serviceAccountName == "status"
          && missingPermissions("system:serviceaccount:shop:status", ["list deployments in shop", "get configmaps:notice in shop"]) != []
      - id: too-much
        when: 'extraPermissions("system:serviceaccount:shop:status", ["get,list deployments in shop", "get configmaps in shop"]) != []'
      - id: other-configmaps
        when: >-
          extraPermissions("system:serviceaccount:shop:status", ["get,list deployments in shop", "get configmaps:notice in shop"]) != []
          && extraPermissions("system:serviceaccount:shop:status", ["get,list deployments in shop", "get configmaps in shop"]) == []
    wait: 20s
solutions:
  in-manifests:
    use-the-token: ['kubectl exec -i deploy/web -- sh < read-secret.sh', &password {answer: password, type: blue-walrus}]
    own-account:
      - &menu-role 'kubectl create role menu --verb=get --resource=configmaps --resource-name=menu'
      - &menu-account 'kubectl create serviceaccount menu'
      - &menu-binding 'kubectl create rolebinding menu --role=menu --serviceaccount=default:menu'
      - {write: menu.yaml, from: solutions/menu.yaml}
      - 'kubectl apply -f menu.yaml'
    remove-the-binding: &remove ['kubectl delete clusterrolebinding quick-fix']
    no-token: [{write: web.yaml, from: solutions/web.yaml}, 'kubectl apply -f web.yaml']
    your-turn:
      - {write: access.yaml, from: solutions/access.yaml}
      - {write: status.yaml, from: solutions/status.yaml}
      - {write: docs.yaml, from: solutions/docs.yaml}
      - 'kubectl apply -f access.yaml -f status.yaml -f docs.yaml'
      - &rolled-out 'kubectl rollout status deployment status -n shop --timeout=40s'
      - 'kubectl create rolebinding editors -n shop --clusterrole=edit --user=jane'
      - &delete-team 'kubectl delete rolebinding team -n shop'
  by-commands:
    use-the-token: ['kubectl get secret db -n billing -o yaml', *password]
    own-account: [*menu-role, *menu-account, *menu-binding, &set-menu 'kubectl set serviceaccount deployment menu menu']
    remove-the-binding: *remove
    no-token: ["kubectl patch serviceaccount default -p 'automountServiceAccountToken: false'", 'kubectl rollout restart deployment web']
    your-turn:
      - &account 'kubectl create serviceaccount status -n shop'
      - 'kubectl create role deployments -n shop --verb=get,list --resource=deployments'
      - 'kubectl create role notice -n shop --verb=get --resource=configmaps --resource-name=notice'
      - 'kubectl create rolebinding deployments -n shop --role=deployments --serviceaccount=shop:status'
      - 'kubectl create rolebinding notice -n shop --role=notice --serviceaccount=shop:status'
      - &set-status 'kubectl set serviceaccount deployment status status -n shop'
      - *rolled-out
      - &keep-jane "kubectl patch rolebinding team -n shop -p 'subjects: [{kind: User, name: jane}]'"
      - "kubectl patch serviceaccount default -n shop -p 'automountServiceAccountToken: false'"
      - 'kubectl rollout restart deployment docs -n shop'
rejects:
  unbound:
    own-account: {run: [*menu-account, *set-menu], fails: [narrow, uses-it], hint: too-little}
  removed-first:
    your-turn: {run: [*keep-jane], fails: [narrow, token-gone, none-failed], hint: requests-failed}
  removed-jane:
    your-turn: {run: [*delete-team], fails: [narrow, token-gone, removed, none-failed], hint: jane-lost}
  no-role:
    your-turn: {run: [*account, *set-status], fails: [narrow, token-gone, removed], hint: too-little}
  view:
    your-turn:
      run: [*account, 'kubectl create rolebinding status -n shop --clusterrole=view --serviceaccount=shop:status', *set-status]
      fails: [narrow, token-gone, removed]
      hint: too-much
  every-configmap:
    your-turn:
      run:
        - *account
        - 'kubectl create role notice -n shop --verb=get --resource=configmaps'
        - 'kubectl create rolebinding notice -n shop --role=notice --serviceaccount=shop:status'
      fails: [narrow, token-gone, removed]
      hint: other-configmaps
  wrong-binding:
    remove-the-binding: {run: ['kubectl delete rolebinding menu'], fails: [removed, others-kept, served], hint: wrong-binding}
waive:
  G4 use-the-token/drop: The command only reads the answer.
