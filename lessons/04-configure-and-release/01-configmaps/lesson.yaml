format: 1
id: configmaps
minutes: 14
topic: configuration
difficulty: beginner
bullets: [D4.5, A3.2]
requires: [exec-and-debug]
teaches: [configmap, configmap.env, configmap.volume, configmap.updates]
curriculum: {CKAD: [application-environment-configuration-and-security], CKA: [workloads-and-scheduling]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [shop.yaml]
  until: 'pods.exists(p, p.status.containerStatuses.exists(c, c.state.waiting.reason == "CreateContainerConfigError"))'
steps:
  - id: create-a-configmap
    subject: {of: [deploy/shop, cm/shop], fields: [env, .data, pods], numbers: []}
    diagram: {show: config, of: deploy/shop}
    goals:
      - id: variable-set
        outline: cm/shop
        cel: 'cm["shop"].data["greeting"] == "hello" && containers.exists(c, c.name == "shop" && c.env["GREETING"] == "hello")'
    hints:
      - {id: wrong-key, when: '"shop" in cm && !("greeting" in cm["shop"].data)'}
    wait: 30s
  - id: mount-as-files
    subject: {show: config, of: deploy/shop}
    open: shop.yaml
    goals:
      - id: file-mounted
        cel: 'pods.all(p, p.spec.containers[0].name != "shop" || p.spec.containers[0].volumeMounts.exists(m, m.mountPath.startsWith("/etc/shop"))) && containers.exists(c, c.name == "shop" && c.files["/etc/shop/greeting"] == cm["shop"].data["greeting"])'
    hints:
      - {id: indentation}
      - id: not-mounted
        when: 'size(deploy["shop"].spec.template.spec.volumes) > 0 && deploy["shop"].spec.template.spec.containers[0].volumeMounts.all(m, cleanPath(m.mountPath) != "/etc/shop")'
    wait: 20s
  - id: change-the-value
    subject: {show: config, of: cm/shop}
    predict:
      id: what-follows
      done: 'cm["shop"].data["greeting"] == "bonjour"'
      after: 90s
      options:
        both: 'containers.exists(c, c.name == "shop" && c.env["GREETING"] == "bonjour" && c.files["/etc/shop/greeting"] == "bonjour")'
        file: 'containers.exists(c, c.name == "shop" && c.env["GREETING"] != "bonjour" && c.files["/etc/shop/greeting"] == "bonjour")'
        neither: 'containers.exists(c, c.name == "shop" && c.files["/etc/shop/greeting"] != "bonjour" && c.env["GREETING"] != "bonjour")'
        variable: 'containers.exists(c, c.name == "shop" && c.env["GREETING"] == "bonjour" && c.files["/etc/shop/greeting"] != "bonjour")'
      answer: file
    goals:
      - {id: value-changed, cel: 'cm["shop"].data["greeting"] == "bonjour"'}
      - id: same-pod
        cel: 'cm["shop"].data["greeting"] == "bonjour" && pods.exists(p, p.metadata.labels["app"] == "shop" && p.metadata.name in start.po)'
        holdFor: 90s
    hints:
      - {id: where-to-edit}
    camera:
      - {cue: waiting, when: 'cm["shop"].data["greeting"] == "bonjour"', speed: 10}
    wait: 95s
  - id: update-the-variable
    subject:
      show: compare
      of: [cm/shop, deploy/shop]
      rows:
        - [data.greeting, {env: GREETING}]
        - [{cel: 'podsOf(deploy["shop"])[0].metadata.name', label: Pod, of: deploy/shop}]
      numbers: []
    goals:
      - id: variable-changed
        cel: 'containers.exists(c, c.name == "shop") && containers.filter(c, c.name == "shop").all(c, c.env["GREETING"] == "bonjour") && deploy["shop"].spec.template.spec.containers[0].env.all(e, e.value != "bonjour")'
    hints:
      - {id: needs-a-start}
      - {id: applied-again, when: 'typed.exists(t, t.contains("apply")) && deploy["shop"].metadata.generation == start.deploy["shop"].metadata.generation && pods.all(p, p.metadata.name in start.po)'}
    diagram: {show: config, of: cm/shop}
    wait: 20s
  - id: your-turn
    subject: {of: [deploy/blog, cm/blog, cm/blog-page], fields: [env, mounts, .data], numbers: []}
    diagram: {show: config, of: deploy/blog}
    setup:
      apply: [blog.yaml]
      files:
        - {path: index.html, text: "<h1>Bienvenue sur le blog</h1>\n"}
      until: 'deploy["blog"].status.readyReplicas == 1'
    open: blog.yaml
    goals:
      - id: language-set
        outline: cm/blog
        cel: >-
          isReady(deploy["blog"]) && runningContainersOf(deploy["blog"]).exists(c, c.env["LANGUAGE"] == "fr"
          && envOf(deploy["blog"], c.name)["LANGUAGE"] == "fr" && envSourcesOf(deploy["blog"], c.name)["LANGUAGE"].startsWith("ConfigMap/blog/"))
      - id: page-mounted
        outline: cm/blog-page
        # An init container may copy the page into an emptyDir.
        cel: >-
          runningContainersOf(deploy["blog"]).exists(c, c.files["/usr/share/nginx/html/index.html"].trim() == start.files["index.html"].trim()
          && mountAt(deploy["blog"], "/usr/share/nginx/html/index.html", c.name).sources.exists(s, s == "ConfigMap/blog-page"
          || s == "emptyDir" && podSpecOf(deploy["blog"]).volumes.exists(v, v.configMap.name == "blog-page")))
      - {id: page-served, request: {to: deploy/blog, port: 80, body: Bienvenue sur le blog}}
    hints:
      - {id: two-flags, for: [language-set, page-mounted]}
      - {id: three-fields}
      - id: missing-source
        when: >-
          pods.exists(p, p.metadata.labels["app"] == "blog" && !has(p.metadata.deletionTimestamp) && p.status.phase == "Pending"
          && (p.status.containerStatuses.exists(c, c.state.waiting.reason == "CreateContainerConfigError") || p.spec.volumes.exists(v, has(v.configMap) && !(v.configMap.name in cm))))
      - id: mounted-on-a-file
        when: 'deploy["blog"].spec.template.spec.containers[0].volumeMounts.exists(m, m.subPath == "" && m.mountPath.endsWith(".html"))'
      - id: literal-value
        when: 'envSourcesOf(deploy["blog"])["LANGUAGE"] == "literal"'
    wait: 20s
solutions:
  as-taught:
    create-a-configmap: ['kubectl create configmap shop --from-literal=greeting=hello']
    mount-as-files:
      - {write: shop.yaml, from: solutions/shop.yaml}
      - 'kubectl apply -f shop.yaml'
    change-the-value:
      - 'kubectl create configmap shop --from-literal=greeting=bonjour --dry-run=client -o yaml | kubectl apply -f -'
    update-the-variable: ['kubectl rollout restart deployment shop']
    your-turn:
      - 'kubectl create configmap blog --from-literal=language=fr'
      - 'kubectl create configmap blog-page --from-file=index.html'
      - {write: blog.yaml, from: solutions/blog.yaml}
      - 'kubectl apply -f blog.yaml'
  another-way:
    create-a-configmap: ['kubectl create cm shop --from-literal greeting=hello']
    mount-as-files:
      - {write: shop.yaml, from: solutions/shop.yaml}
      - 'kubectl replace -f shop.yaml'
    change-the-value:
      - >-
        kubectl patch configmap shop -p '{"data":{"greeting":"bonjour"}}'
    update-the-variable: ['kubectl delete pods -l app=shop']
    your-turn:
      - {write: blog.yaml, from: solutions/all-in-one.yaml}
      - 'kubectl apply -f blog.yaml'
rejects:
  wrong-key:
    create-a-configmap: {run: ['kubectl create configmap shop --from-literal=GREETING=hello'], fails: [variable-set], hint: wrong-key}
  not-mounted:
    mount-as-files:
      run:
        - {write: shop.yaml, from: solutions/shop.yaml}
        - "sed '/volumeMounts/,/mountPath/d' shop.yaml | kubectl apply -f -"
      fails: [file-mounted]
      hint: not-mounted
  applied-again:
    update-the-variable: {run: ['kubectl apply -f shop.yaml'], fails: [variable-changed], hint: applied-again}
  missing-source:
    your-turn:
      run:
        - {write: blog.yaml, from: solutions/blog.yaml}
        - 'kubectl apply -f blog.yaml'
      fails: [language-set, page-mounted]
      hint: missing-source
  mounted-on-a-file:
    your-turn:
      run:
        - {write: blog.yaml, from: solutions/blog.yaml}
        - "sed 's,nginx/html$,&/index.html,' blog.yaml | kubectl apply -f -"
      fails: [language-set, page-mounted]
      hint: mounted-on-a-file
  literal-value:
    your-turn: {run: ['kubectl set env deployment/blog LANGUAGE=fr'], fails: [language-set, page-mounted], hint: literal-value}
