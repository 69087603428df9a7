format: 1
id: dashboard
minutes: 15
topic: security
difficulty: intermediate
bullets: [D4.7]
requires: [rbac]
teaches: [dashboard, service-account.token]
curriculum: {CKAD: [application-environment-configuration-and-security]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  run: ['kubectl create deployment web --image=nginx:1.30']
  until: 'deploy["web"].status.readyReplicas == 1'
steps:
  - id: install-it
    subject:
      show: exchange
      of: [deploy/kubernetes-dashboard -n kubernetes-dashboard, svc/kubernetes-dashboard -n kubernetes-dashboard]
      fields: [objects]
      beside: browser
    goals:
      - {id: dashboard-runs, outline: deploy/kubernetes-dashboard -n kubernetes-dashboard, cel: 'allDeployments.exists(d, d.metadata.name == "kubernetes-dashboard" && d.status.readyReplicas > 0)'}
      - {id: login-page, cel: 'pages.exists(p, p.body.contains("<title>Sign in - Kubernetes Dashboard"))'}
    hints:
      - {id: in-this-order}
      - {id: cluster-ip, when: 'size(pages) > 0 && pages[size(pages) - 1].url.matches("^(https?://)?10[.]")'}
      - {id: plain-http, when: 'size(pages) > 0 && pages[size(pages) - 1].body.contains("HTTP request to an HTTPS server")'}
    wait: 3s
  - id: sign-in
    subject: {show: permissions, of: [sa/dev, deploy/web], user: 'system:serviceaccount:default:dev', fields: [rules, requests], beside: browser, numbers: []}
    predict:
      id: what-is-shown
      done: 'pages.exists(p, p.body.contains("title=\"system:serviceaccount:default:dev\""))'
      options:
        everything: 'pages.exists(p, p.body.contains("<option value=\"kube-system\""))'
        own-namespace: 'pages.exists(p, p.body.contains(">web</a>") && !p.body.contains("<option value=\"kube-system\""))'
        nothing: '!pages.exists(p, p.body.contains(">web</a>") || p.body.contains("<option value=\"kube-system\""))'
      answer: nothing
    goals:
      - {id: signed-in, cel: 'pages.exists(p, p.body.contains("title=\"system:serviceaccount:default:dev\""))'}
    hints:
      - {id: copy-and-paste}
      - {id: no-token-secret, when: 'typed.exists(line, line.matches("(get|describe) secret"))'}
      - {id: wrong-token, when: 'size(pages) > 0 && pages[size(pages) - 1].body.contains("Invalid credentials")'}
    wait: 3s
  - id: grant-view
    subject: {show: permissions, of: [sa/dev, deploy/web], user: 'system:serviceaccount:default:dev', fields: [rules, requests], beside: browser, numbers: []}
    goals:
      - {id: sees-web, outline: rolebinding/dev-views, cel: 'can("system:serviceaccount:default:dev", "list", "deployments", "default") && pages.exists(p, p.body.contains("title=\"system:serviceaccount:default:dev\"") && p.body.contains(">web</a>"))'}
      - id: read-only
        cel: >-
          !can("system:serviceaccount:default:dev", "delete", "pods", "default")
          && !can("system:serviceaccount:default:dev", "update", "deployments/scale", "default")
          && !can("system:serviceaccount:default:dev", "list", "pods", "kube-system")
    hints:
      - {id: bind-view}
      - {id: too-much-for-dev, when: 'can("system:serviceaccount:default:dev", "delete", "pods", "default") || can("system:serviceaccount:default:dev", "list", "pods", "kube-system")'}
    wait: 3s
  - id: try-to-scale
    subject: {show: permissions, of: [sa/dev, deploy/web], user: 'system:serviceaccount:default:dev', fields: [rules, requests], beside: browser, numbers: []}
    diagram: {show: api-request}
    goals:
      - {id: refused, cel: 'pages.exists(p, p.url.contains("scale?") && p.body.contains("is forbidden"))'}
      - {id: which-resource, answer: {type: text, cel: 'answer.trim().lowerAscii().matches("^\"?deployments([.]apps)?/scale\"?$")'}}
    hints:
      - {id: read-the-error}
    wait: 3s
  - id: your-turn
    subject:
      show: permissions
      of: [sa/support -n shop, ns/shop]
      user: system:serviceaccount:shop:support
      fields: [rules, requests]
      beside: browser
      numbers: []
    setup:
      run: ['kubectl create namespace shop', 'kubectl -n shop create deployment cart --image=nginx:1.30']
      until: 'allDeployments.exists(d, d.metadata.name == "cart" && d.status.readyReplicas == 1)'
    diagram: {show: api-request}
    goals:
      - {id: may-scale, cel: 'can("system:serviceaccount:shop:support", "list", "deployments", "shop") && ["get", "update"].all(v, can("system:serviceaccount:shop:support", v, "deployments/scale:cart", "shop"))'}
      - id: nothing-more
        cel: >-
          extraPermissions("system:serviceaccount:shop:support", ["get,list,watch * in shop", "* deployments/scale in shop"]) == []
          && forbiddenPermissions("system:serviceaccount:shop:support", ["get,list,watch secrets", "get pods/exec,pods/attach"]) == []
          && gainedPermissionsExcept(["system:serviceaccount:shop:support"]) == []
      - id: scaled-by-support
        cel: >-
          allDeployments.exists(d, d.metadata.namespace == "shop" && d.metadata.name == "cart" && d.spec.replicas == 3)
          && writes.exists(w, w.user == "system:serviceaccount:shop:support" && w.namespace == "shop" && w.reason.matches("^(Kubernetes Dashboard|Headlamp): scale cart to 3$"))
    hints:
      - {id: two-bindings, for: [may-scale, nothing-more]}
      - {id: change-account, for: [scaled-by-support]}
      - {id: too-much-for-support, when: 'can("system:serviceaccount:shop:support", "delete", "deployments", "shop") || can("system:serviceaccount:shop:support", "list", "deployments", "default")'}
      - {id: whole-deployment, when: 'can("system:serviceaccount:shop:support", "update", "deployments", "shop") && !can("system:serviceaccount:shop:support", "delete", "deployments", "shop")'}
      - id: scaled-otherwise
        when: >-
          allDeployments.exists(d, d.metadata.name == "cart" && d.spec.replicas == 3)
          && !writes.exists(w, w.user == "system:serviceaccount:shop:support" && w.reason.endsWith(": scale cart to 3"))
    wait: 3s
solutions:
  port-forward:
    install-it:
      - 'kubectl apply -f https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml'
      - 'kubectl -n kubernetes-dashboard rollout status deployment kubernetes-dashboard'
      - 'kubectl -n kubernetes-dashboard port-forward service/kubernetes-dashboard 8443:443  # terminal 2'
      - {wait: 2s}
      - {visit: 'https://localhost:8443', trust: true}
    sign-in:
      - 'kubectl create serviceaccount dev'
      - 'kubectl create token dev | tee dev.token'
      - {visit: 'https://localhost:8443/login', trust: true, submit: Sign in, fields: {token: {from: dev.token}}}
    grant-view:
      - 'kubectl create rolebinding dev-views --clusterrole=view --serviceaccount=default:dev'
      - {visit: 'https://localhost:8443'}
    try-to-scale:
      - {visit: 'https://localhost:8443/scale?kind=deployments&name=web', submit: Scale, fields: {replicas: 2}}
      - {answer: which-resource, type: deployments/scale}
    your-turn:
      - 'kubectl -n shop create serviceaccount support'
      - 'kubectl -n shop create rolebinding support-views --clusterrole=view --serviceaccount=shop:support'
      - 'kubectl -n shop create role scaler --verb=update --resource=deployments/scale'
      - 'kubectl -n shop create rolebinding support-scales --role=scaler --serviceaccount=shop:support'
      - 'kubectl -n shop create token support | tee support.token'
      - {visit: 'https://localhost:8443/login', submit: Sign in, fields: {token: {from: support.token}}}
      - {visit: 'https://localhost:8443/scale?kind=deployments&name=cart&namespace=shop', submit: Scale, fields: {replicas: 3}}
  kubectl-proxy:
    install-it:
      - 'kubectl apply -f https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml && kubectl -n kubernetes-dashboard rollout status deployment kubernetes-dashboard'
      - 'kubectl proxy  # terminal 2'
      - {wait: 2s}
      - {visit: 'http://localhost:8001/api/v1/namespaces/kubernetes-dashboard/services/https:kubernetes-dashboard:/proxy/'}
    sign-in:
      - 'kubectl create sa dev && kubectl create token dev --duration=2h | tee dev.token'
      - {visit: 'http://localhost:8001/api/v1/namespaces/kubernetes-dashboard/services/https:kubernetes-dashboard:/proxy/login', submit: Sign in, fields: {token: {from: dev.token}}}
    grant-view:
      - 'kubectl create role lister --verb=get,list --resource=deployments,deployments/scale && kubectl create rolebinding lister --role=lister --serviceaccount=default:dev'
      - {visit: 'http://localhost:8001/api/v1/namespaces/kubernetes-dashboard/services/https:kubernetes-dashboard:/proxy/'}
    try-to-scale:
      - {visit: 'http://localhost:8001/api/v1/namespaces/kubernetes-dashboard/services/https:kubernetes-dashboard:/proxy/scale?kind=deployments&name=web', submit: Scale, fields: {replicas: 3}}
      - {answer: which-resource, type: '"deployments/scale"'}
    your-turn:
      - >-
        kubectl -n shop create sa support && kubectl -n shop create role lister --verb=list --resource=deployments
        && kubectl -n shop create role scaler --verb=get,update --resource=deployments/scale --resource-name=cart
        && for role in lister scaler; do kubectl -n shop create rolebinding $role --role=$role --serviceaccount=shop:support; done
        && kubectl -n shop create token support | tee support.token
      - {visit: 'http://localhost:8001/api/v1/namespaces/kubernetes-dashboard/services/https:kubernetes-dashboard:/proxy/login', submit: Sign in, fields: {token: {from: support.token}}}
      - {visit: 'http://localhost:8001/api/v1/namespaces/kubernetes-dashboard/services/https:kubernetes-dashboard:/proxy/scale?kind=deployments&name=cart&namespace=shop', submit: Scale, fields: {replicas: 3}}
rejects:
  opened-the-cluster-ip:
    install-it:
      run: [{visit: 'https://10.96.12.34'}]
      fails: [dashboard-runs, login-page]
      hint: cluster-ip
  without-https:
    install-it:
      run:
        - 'kubectl apply -f https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml && kubectl -n kubernetes-dashboard rollout status deployment kubernetes-dashboard'
        - 'kubectl -n kubernetes-dashboard port-forward service/kubernetes-dashboard 8443:443  # terminal 2'
        - {wait: 2s}
        - {visit: 'localhost:8443'}
      fails: [login-page]
      hint: plain-http
  looked-for-a-secret:
    sign-in:
      run: ['kubectl create serviceaccount dev', 'kubectl get secrets']
      fails: [signed-in]
      hint: no-token-secret
  typed-the-name:
    sign-in:
      run: [{visit: 'https://localhost:8443/login', submit: Sign in, fields: {token: dev}}]
      fails: [signed-in]
      hint: wrong-token
  made-dev-admin:
    grant-view:
      run: ['kubectl create clusterrolebinding dev --clusterrole=cluster-admin --serviceaccount=default:dev', {visit: 'https://localhost:8443'}]
      fails: [read-only]
      hint: too-much-for-dev
  made-support-admin:
    your-turn:
      run: ['kubectl create clusterrolebinding support --clusterrole=cluster-admin --serviceaccount=shop:support']
      fails: [nothing-more, scaled-by-support]
      hint: too-much-for-support
  may-update-deployments:
    your-turn:
      run: ['kubectl -n shop create role scaler --verb=list,update --resource=deployments && kubectl -n shop create rolebinding scaler --role=scaler --serviceaccount=shop:support']
      fails: [may-scale, nothing-more, scaled-by-support]
      hint: whole-deployment
  scaled-with-kubectl:
    your-turn:
      run:
        - 'kubectl -n shop create role scaler --verb=get,list,update,patch --resource=deployments/scale && kubectl -n shop create rolebinding scaler --role=scaler --serviceaccount=shop:support'
        - 'kubectl -n shop create rolebinding views --clusterrole=view --serviceaccount=shop:support'
        - 'kubectl -n shop scale deployment cart --replicas=3 --as=system:serviceaccount:shop:support'
      fails: [scaled-by-support]
      hint: scaled-otherwise
waive:
  G4 grant-view/wrong-name: The name is only suggested.
