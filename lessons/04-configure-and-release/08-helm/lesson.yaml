format: 1
id: helm
minutes: 15
topic: configuration
difficulty: intermediate
requires: [configmaps, a-new-coat-of-paint]
teaches: [helm.install, helm.values, helm.upgrade, helm.rollback]
curriculum: {CKAD: [application-deployment], CKA: [cluster-architecture-installation-and-configuration]}
bullets: [D2.3, A4.6]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup: {}
names:
  # Sessions of the earlier editions have the charts nginx and apache.
  site: 'deployments.filter(d, d.metadata.name in ["web-podinfo", "web-nginx"])'
  greeting: '"web-nginx" in cm ? cm["web-nginx"].data["index.html"] : envOf(site)["PODINFO_UI_MESSAGE"]'
  shop: 'allDeployments.filter(d, d.metadata.namespace == "shop" && d.metadata.name == "catalog-podinfo")'
steps:
  - id: install-a-chart
    subject: {of: ['secrets -l owner=helm', deploy/web-podinfo, svc/web-podinfo], fields: [pods], laterFields: [chart], numbers: []}
    goals:
      - {id: podinfo-runs, outline: [deploy/web-podinfo, svc/web-podinfo], cel: 'deploy["web-podinfo"].status.readyReplicas > 0'}
      - id: chart-version
        answer: {type: text, cel: 'deploy["web-podinfo"].metadata.labels["helm.sh/chart"] in [answer.trim(), "podinfo-" + answer.trim()]'}
    hints:
      - {id: two-versions}
    wait: 20s
  - id: set-values
    subject: {of: ['secrets -l owner=helm', deploy/web-podinfo], fields: [revisions, values, spec.replicas], numbers: []}
    setup:
      files: [values.yaml]
      run: &repository ['helm repo add podinfo https://stefanprodan.github.io/podinfo --force-update']
    open: values.yaml
    goals:
      - id: three-replicas
        cel: 'files["values.yaml"].contains("replicaCount") && isReady(site, 3)'
      - {id: greets-welcome, cel: 'greeting.contains("Welcome")'}
    hints:
      - {id: look-at-the-top}
      - {id: unknown-key, when: 'size(secrets) > size(start.secrets) && !files["values.yaml"].matches("(^|\\n)replicaCount")'}
    wait: 30s
  - id: set-one-value
    subject: {of: ['secrets -l owner=helm', deploy/web-podinfo], fields: [revisions, values, spec.replicas], numbers: []}
    setup:
      run: *repository
    predict:
      id: how-many-pods
      done: 'greeting.contains("Sale")'
      after: 1s
      options:
        three: 'site.spec.replicas == 3'
        one: 'site.spec.replicas == 1'
        none: 'site.spec.replicas == 0'
      answer: one
    goals:
      - {id: greets-sale, cel: 'greeting.contains("Sale")', holdFor: 3s}
    hints:
      - {id: run-the-upgrade}
    wait: 10s
  - id: roll-back
    subject: {of: ['secrets -l owner=helm', deploy/web-podinfo], fields: [values, spec.replicas], laterFields: [revisions], numbers: []}
    goals:
      - id: rolled-back
        cel: 'greeting.contains("Welcome") && site.spec.replicas == 3 && site.status.readyReplicas == 3'
      - id: current-revision
        needs: [rolled-back]
        answer: {type: number, cel: 'secrets.exists(s, s.metadata.labels["name"] == "web" && s.metadata.labels["status"] == "deployed" && int(s.metadata.labels["version"]) == answer)'}
    hints:
      - {id: read-the-history}
      - {id: scaled-by-hand, when: 'site.spec.replicas != start.site.spec.replicas && size(secrets) == size(start.secrets)'}
      - {id: too-far-back, when: '!("web-nginx" in cm) && !("PODINFO_UI_MESSAGE" in envOf(site))'}
    wait: 30s
  - id: your-turn
    subject:
      of: ['secrets -n shop -l owner=helm', 'secrets -n playground -l owner=helm']
      fields: [chart]
      laterFields: [namespace, revisions, values]
      numbers: []
    setup:
      run:
        - 'helm install demo oci://ghcr.io/stefanprodan/charts/podinfo -n playground --create-namespace'
        - 'helm install catalog oci://ghcr.io/stefanprodan/charts/podinfo -n shop --create-namespace --version 6.11.2 --set replicaCount=2,service.type=NodePort,ui.message=Closed --wait'
    goals:
      - id: catalog-upgraded
        cel: >-
          shop.metadata.labels["helm.sh/chart"] == "podinfo-6.13.0" && containerOf(shop).image.endsWith(":6.13.0") && isReady(shop)
          && shop.metadata.uid == start.shop.metadata.uid
      - {id: greets-open, cel: 'envOf(shop)["PODINFO_UI_MESSAGE"] == "Open"'}
      - id: settings-kept
        # A change with kubectl after the upgrade is not in the release's values.
        cel: >-
          shop.spec.replicas == 2 && changes(start.allServices.byName("shop", "catalog-podinfo"), ["metadata", "**.nodePort"]) == []
          && [writes.filter(w, w.namespace == "shop" && w.name == "catalog-podinfo" && (w.verb == "create" || w.fields.exists(f, f.startsWith("spec.")))
          || w.name.contains(".catalog."))].all(own,
          size(own) == 0 || own[size(own) - 1].kind == "Secret")
      - id: demo-removed
        cel: >-
          !allSecrets.exists(s, s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") && !allDeployments.exists(d, d.metadata.name == "demo-podinfo")
          && writes.exists(w, w.name.startsWith("sh.helm.release.v1.demo.") && !w.reason.startsWith("kubectl"))
    hints:
      - {id: find-them}
      - {id: keep-the-values, for: [catalog-upgraded, greets-open, settings-kept]}
      - {id: values-lost, when: 'shop.spec.replicas == 1'}
      - {id: old-image, when: 'shop.metadata.labels["helm.sh/chart"] == "podinfo-6.13.0" && !containerOf(shop).image.endsWith(":6.13.0")'}
      - {id: too-new, when: 'shop.metadata.labels["helm.sh/chart"].startsWith("podinfo-6.14.")'}
      - {id: wrong-namespace, when: '"catalog-podinfo" in deploy'}
      - id: deleted-by-hand
        when: 'allSecrets.exists(s, s.metadata.name.startsWith("sh.helm.release.v1.demo.") && s.metadata.labels["status"] == "deployed") && !allDeployments.exists(d, d.metadata.name.startsWith("demo-"))'
    wait: 40s
solutions:
  reuse-values:
    install-a-chart: &first
      - 'helm repo add podinfo https://stefanprodan.github.io/podinfo; helm install web podinfo/podinfo'
      - {answer: chart-version, type: 6.14.1}
    set-values: &second
      - {write: values.yaml, text: "ui:\n  message: Welcome\nreplicaCount: 3\n"}
      - 'helm upgrade web podinfo/podinfo -f values.yaml'
    set-one-value: &third ['helm upgrade web podinfo/podinfo --set ui.message=Sale']
    roll-back:
      - 'helm rollback web 2 --wait'
      - {answer: current-revision, type: 4}
    your-turn:
      - 'helm upgrade catalog oci://ghcr.io/stefanprodan/charts/podinfo -n shop --version 6.13.0 --reset-then-reuse-values --set ui.message=Open'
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
      - 'helm upgrade catalog oci://ghcr.io/stefanprodan/charts/podinfo -n shop --version 6.13.0 -f catalog.yaml'
      - 'helm uninstall demo -n playground'
rejects:
  unknown-key:
    set-values:
      run: ["echo 'replicas: 3' >> values.yaml; helm upgrade web podinfo/podinfo -f values.yaml"]
      fails: [three-replicas]
      hint: unknown-key
  scaled-by-hand:
    roll-back: {run: ['kubectl scale deployment web-podinfo --replicas=3'], fails: [rolled-back, current-revision], hint: scaled-by-hand}
  too-far-back:
    roll-back: {run: ['helm rollback web 1'], fails: [rolled-back, current-revision], hint: too-far-back}
  values-lost:
    your-turn:
      run: ['helm upgrade catalog oci://ghcr.io/stefanprodan/charts/podinfo -n shop --version 6.13.0 --set ui.message=Open']
      fails: [settings-kept, demo-removed]
      hint: values-lost
  replaced-by-hand:
    your-turn:
      run:
        - 'helm upgrade catalog oci://ghcr.io/stefanprodan/charts/podinfo -n shop --version 6.13.0 --set ui.message=Open,service.type=NodePort --wait'
        - 'kubectl get deployment catalog-podinfo -n shop -o yaml | sed "s/replicas: 1/replicas: 2/" | kubectl replace -f -'
        - 'helm uninstall demo -n playground'
      fails: [settings-kept]
      hint: values-lost
  old-image:
    your-turn:
      run: ['helm upgrade catalog oci://ghcr.io/stefanprodan/charts/podinfo -n shop --version 6.13.0 --reuse-values --set ui.message=Open']
      fails: [catalog-upgraded, demo-removed]
      hint: old-image
  too-new:
    your-turn:
      run: ['helm upgrade catalog oci://ghcr.io/stefanprodan/charts/podinfo -n shop --reset-then-reuse-values --set ui.message=Open']
      fails: [catalog-upgraded, demo-removed]
      hint: too-new
  wrong-namespace:
    your-turn:
      run: ['helm install catalog oci://ghcr.io/stefanprodan/charts/podinfo --version 6.13.0 --set ui.message=Open']
      fails: [catalog-upgraded, greets-open, demo-removed]
      hint: wrong-namespace
  deleted-by-hand:
    your-turn:
      run: ['kubectl delete deployment demo-podinfo -n playground']
      fails: [catalog-upgraded, greets-open, demo-removed]
      hint: deleted-by-hand
waive:
  G20 too-far-back: The solution types the revision number 4. After one more rollback it is 5, which the learner reads in the history.
