format: 1
id: helm
minutes: 15
topic: configuration
difficulty: intermediate
requires: [configmaps, a-new-coat-of-paint]
teaches: [helm.install, helm.values, helm.upgrade, helm.rollback]
curriculum: {CKAD: [application-deployment], CKA: [cluster-architecture-installation-and-configuration]}
bullets: [D2.3, A4.6]
world: {name: three-nodes, seed: 1, version: 1.37, earlierVersions: [1.33]}
setup:
  files: [values.yaml]
names:
  catalog: 'allDeployments.filter(d, d.metadata.namespace == "shop" && d.metadata.name == "catalog-apache")'
pane: application
steps:
  - id: install-a-chart
    goals:
      - {id: web-runs, cel: 'deploy["web-nginx"].status.readyReplicas > 0'}
      - id: nginx-version
        answer: {type: text, cel: 'answer.trim() == deploy["web-nginx"].metadata.labels["app.kubernetes.io/version"]'}
    hints:
      - {id: two-versions}
    wait: 20s
  - id: set-values
    open: values.yaml
    goals:
      - id: three-pods
        cel: 'files["values.yaml"].contains("replicaCount") && deploy["web-nginx"].spec.replicas == 3 && deploy["web-nginx"].status.readyReplicas == 3'
      - {id: says-welcome, cel: 'cm["web-nginx"].data["index.html"].contains("Welcome")'}
    hints:
      - {id: look-at-the-top}
      - {id: unknown-key, when: '"web-nginx" in cm && !files["values.yaml"].contains("replicaCount")'}
    wait: 30s
  - id: set-one-value
    predict:
      id: how-many-pods
      done: 'cm["web-nginx"].data["index.html"].contains("Sale")'
      after: 1s
      options:
        three: 'deploy["web-nginx"].spec.replicas == 3'
        one: 'deploy["web-nginx"].spec.replicas == 1'
        none: 'deploy["web-nginx"].spec.replicas == 0'
      answer: one
    goals:
      - {id: says-sale, cel: 'cm["web-nginx"].data["index.html"].contains("Sale")', holdFor: 3s}
    hints:
      - {id: run-the-upgrade}
    wait: 10s
  - id: roll-back
    goals:
      - id: rolled-back
        cel: 'cm["web-nginx"].data["index.html"].contains("Welcome") && deploy["web-nginx"].spec.replicas == 3 && deploy["web-nginx"].status.readyReplicas == 3'
      - id: current-revision
        needs: [rolled-back]
        answer: {type: number, cel: 'secrets.exists(s, s.metadata.labels["name"] == "web" && s.metadata.labels["status"] == "deployed" && int(s.metadata.labels["version"]) == answer)'}
    hints:
      - {id: read-the-history}
      - {id: scaled-by-hand, when: 'deploy["web-nginx"].spec.replicas != start.deploy["web-nginx"].spec.replicas && size(secrets) == size(start.secrets)'}
      - {id: too-far-back, when: '!("web-nginx" in cm)'}
    wait: 30s
  - id: your-turn
    pane: nodes
    setup:
      run:
        - 'helm repo add bitnami https://charts.bitnami.com/bitnami --force-update'
        - 'helm install demo bitnami/node -n playground --create-namespace'
        - 'helm install catalog bitnami/apache -n shop --create-namespace --version 10.9.1 --set replicaCount=2,service.type=NodePort,message=Closed --wait'
    goals:
      - id: apache-upgraded
        cel: >-
          catalog.metadata.labels["helm.sh/chart"] == "apache-11.2.14" && containerOf(catalog).image.endsWith(":2.4.62") && isReady(catalog)
          && catalog.metadata.uid == start.catalog.metadata.uid
      - id: says-open
        cel: 'podSpecOf(catalog).volumes.exists(v, allConfigmaps.byName("shop", v.configMap.name).data["index.html"].trim() == "<h1>Open</h1>")'
      - id: settings-kept
        # A change with kubectl after the upgrade is not in the release's values.
        cel: >-
          catalog.spec.replicas == 2 && changes(start.allServices.byName("shop", "catalog-apache"), ["metadata", "**.nodePort"]) == []
          && [writes.filter(w, w.namespace == "shop" && w.name.contains("catalog-apache") || w.name.contains(".catalog."))].all(own,
          size(own) == 0 || !own[size(own) - 1].reason.matches("^kubectl.* (scale|patch|edit) "))
      - id: demo-removed
        cel: >-
          !allSecrets.exists(s, s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") && !allDeployments.exists(d, d.metadata.name == "demo-node")
          && writes.exists(w, w.name.startsWith("sh.helm.release.v1.demo.") && !w.reason.startsWith("kubectl"))
    hints:
      - {id: find-them}
      - {id: keep-the-values}
      - {id: values-lost, when: 'catalog.spec.replicas == 1'}
      - {id: too-new, when: 'catalog.metadata.labels["helm.sh/chart"] == "apache-11.3.2"'}
      - {id: wrong-namespace, when: '"catalog-apache" in deploy'}
      - id: deleted-by-hand
        when: 'allSecrets.exists(s, s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") && !allDeployments.exists(d, d.metadata.name == "demo-node")'
    wait: 40s
    earlierGoals:
      1:
        - id: apache-upgraded
          cel: 'catalog.metadata.labels["helm.sh/chart"] == "apache-11.2.14" && catalog.spec.template.spec.containers[0].image.endsWith(":2.4.62") && catalog.status.updatedReplicas == catalog.status.replicas && catalog.status.readyReplicas == catalog.spec.replicas'
        - id: says-open
          cel: 'allConfigmaps.exists(c, c.metadata.namespace == "shop" && c.data["index.html"].contains("Open"))'
        - id: settings-kept
          cel: 'catalog.spec.replicas == 2 && allServices.exists(s, s.metadata.namespace == "shop" && s.spec.type == "NodePort")'
        - id: demo-removed
          cel: '!allSecrets.exists(s, s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") && !allDeployments.exists(d, d.metadata.name == "demo-node")'
solutions:
  reuse-values:
    install-a-chart: &first
      - 'helm repo add bitnami https://charts.bitnami.com/bitnami; helm install web bitnami/nginx'
      - {answer: nginx-version, type: 1.29.0}
    set-values: &second
      - {write: values.yaml, text: "message: Welcome\nreplicaCount: 3\n"}
      - 'helm upgrade web bitnami/nginx -f values.yaml'
    set-one-value: &third ['helm upgrade web bitnami/nginx --set message=Sale']
    roll-back:
      - 'helm rollback web 2 --wait'
      - {answer: current-revision, type: 4}
    your-turn:
      - 'helm upgrade catalog bitnami/apache -n shop --version 11.2.14 --reuse-values --set message=Open'
      - 'helm uninstall demo -n playground'
  with-a-values-file:
    install-a-chart: *first
    set-values: *second
    set-one-value: *third
    roll-back:
      - 'helm rollback web --wait'
      - {answer: current-revision, type: 4}
    your-turn:
      - 'helm get values catalog -n shop -o yaml | sed s/Closed/Open/ > catalog.yaml'
      - 'helm upgrade catalog bitnami/apache -n shop --version 11.2.14 -f catalog.yaml'
      - 'helm uninstall demo -n playground'
rejects:
  unknown-key:
    set-values:
      run: ["echo 'replicas: 3' >> values.yaml; helm upgrade web bitnami/nginx -f values.yaml"]
      fails: [three-pods]
      hint: unknown-key
  scaled-by-hand:
    roll-back: {run: ['kubectl scale deployment web-nginx --replicas=3'], fails: [rolled-back, current-revision], hint: scaled-by-hand}
  too-far-back:
    roll-back: {run: ['helm rollback web 1'], fails: [rolled-back, current-revision], hint: too-far-back}
  values-lost:
    your-turn:
      run: ['helm upgrade catalog bitnami/apache -n shop --version 11.2.14 --set message=Open']
      fails: [settings-kept, demo-removed]
      hint: values-lost
  too-new:
    your-turn:
      run: ['helm upgrade catalog bitnami/apache -n shop --reuse-values --set message=Open']
      fails: [apache-upgraded, demo-removed]
      hint: too-new
  wrong-namespace:
    your-turn:
      run: ['helm install catalog bitnami/apache --version 11.2.14 --set message=Open']
      fails: [apache-upgraded, says-open, demo-removed]
      hint: wrong-namespace
  deleted-by-hand:
    your-turn:
      run: ['kubectl delete deployment demo-node -n playground']
      fails: [apache-upgraded, says-open, demo-removed]
      hint: deleted-by-hand
