format: 1
id: init-containers-and-sidecars
minutes: 15
topic: workloads
difficulty: intermediate
bullets: [D1.3, D1.4]
requires: [configmaps]
teaches: [pod.init-container, pod.sidecar, volume.empty-dir]
curriculum: {CKAD: [application-design-and-build]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup: {files: [web.yaml]}
steps:
  - id: prepare-a-page
    subject: {show: pod, of: pod/web, fields: [volumes], numbers: [init-finished, started]}
    open: web.yaml
    goals:
      - id: page-served
        outline: pod/web
        cel: 'po["web"].status.containerStatuses.exists(c, c.ready) && containers.exists(c, c.pod == "web" && c.files["/usr/share/nginx/html/index.html"].contains("UTC"))'
    hints:
      - {id: apply-first}
    wait: 30s
  - id: restart-the-container
    subject: {show: pod, of: pod/web, fields: [restarts, volumes], numbers: []}
    predict:
      id: which-page
      done: 'po["web"].status.containerStatuses.exists(c, c.restartCount > 0 && c.ready)'
      options:
        same: 'containers.exists(c, c.pod == "web" && "/usr/share/nginx/html/index.html" in c.files) && po["web"].status.initContainerStatuses[0].containerID == start.po["web"].status.initContainerStatuses[0].containerID'
        new: 'po["web"].status.initContainerStatuses[0].containerID != start.po["web"].status.initContainerStatuses[0].containerID'
        none: 'containers.exists(c, c.pod == "web" && !("/usr/share/nginx/html/index.html" in c.files))'
      answer: same
    goals:
      - id: restarted
        cel: 'po["web"].metadata.uid == start.po["web"].metadata.uid && po["web"].status.containerStatuses.exists(c, c.restartCount > 0 && c.ready)'
    hints:
      - {id: pod-deleted, when: '!pods.exists(p, p.metadata.uid == start.po["web"].metadata.uid)'}
    wait: 20s
  - id: add-a-helper
    subject: {show: pod, of: pod/report, fields: [phase, volumes], laterFields: [command], numbers: []}
    setup: {files: [report.yaml]}
    open: report.yaml
    predict:
      id: after-the-work
      done: 'po["report"].status.containerStatuses.exists(c, c.name == "report" && has(c.state.terminated))'
      after: 5s
      options:
        completes: 'po["report"].status.phase == "Succeeded"'
        fails: 'po["report"].status.phase == "Failed"'
        keeps-running: 'po["report"].status.phase == "Running"'
      answer: keeps-running
    goals:
      - id: work-finished
        outline: pod/report
        cel: 'po["report"].status.containerStatuses.exists(c, c.name == "report" && has(c.state.terminated))'
        holdFor: 5s
    hints:
      - {id: apply-unchanged}
    wait: 25s
  - id: make-it-a-sidecar
    subject: {show: lanes, of: pod/report, path: recent, fields: [pods, containers], numbers: [exited, signalled]}
    open: report.yaml
    goals:
      - id: pod-completed
        cel: 'po["report"].status.phase == "Succeeded" && po["report"].spec.initContainers.exists(c, c.name == "logs" && c.restartPolicy == "Always")'
    hints:
      - {id: two-lines}
      - {id: stuck-in-init, when: 'po["report"].spec.initContainers.exists(c, c.name == "logs" && !has(c.restartPolicy))'}
    wait: 25s
  - id: your-turn
    subject: {show: pod, of: deploy/shop, fields: [volumes], numbers: []}
    setup:
      apply: [prices.yaml, shop.yaml]
      run: ['kubectl delete pod web report --ignore-not-found']
      until: 'deploy["prices"].status.readyReplicas == 1'
    open: shop.yaml
    goals:
      - id: prices-downloaded
        cel: >-
          isReady(deploy["shop"]) && podSpecOf(deploy["shop"]).initContainers.exists(c, c.name == "download" && !has(c.restartPolicy)
          && c.image == "busybox:1.36" && (c.command + c.args).exists(w, w.contains("wget")))
          && runningContainersOf(deploy["shop"]).exists(c, c.files["/data/prices.txt"].contains("tea 3, coffee 4")
          && words(commandOf(deploy["shop"], c.name).join(" ")) == words(commandOf(start.deploy["shop"]).join(" ")))
      - id: log-followed
        cel: >-
          podSpecOf(deploy["shop"]).initContainers.exists(c, c.name == "logs" && c.restartPolicy == "Always" && c.image == "busybox:1.36"
          && ["\\btail .*-[fF]", "\\bshop[.]log([^.\\w]|$)"].all(part, commandOf(deploy["shop"], "logs").join(" ").matches(part))
          && (commandOf(deploy["shop"], "logs") + [c.workingDir]).exists(w, w.contains("/data")))
          && runningContainersOf(deploy["shop"]).exists(c, c.name == "logs" && c.files["/data/shop.log"].contains("order"))
    hints:
      - {id: one-list}
      - {id: three-mounts}
      - id: mount-missing
        when: >-
          size(deploy["shop"].spec.template.spec.initContainers) > 0
          && (deploy["shop"].spec.template.spec.initContainers + deploy["shop"].spec.template.spec.containers).exists(c, c.volumeMounts.all(m, !m.mountPath.startsWith("/data")))
      - {id: never-finishes, when: 'deploy["shop"].spec.template.spec.initContainers.exists(c, c.name == "logs" && !has(c.restartPolicy))'}
    wait: 25s
solutions:
  as-taught:
    prepare-a-page: ['kubectl apply -f web.yaml', 'kubectl get pods -w  # ^C after 20s']
    restart-the-container: ['kubectl exec web -c nginx -- nginx -s stop']
    add-a-helper: ['kubectl apply -f report.yaml']
    make-it-a-sidecar:
      - {write: report.yaml, from: solutions/report.yaml}
      - 'kubectl delete pod report'
      - 'kubectl apply -f report.yaml'
    your-turn:
      - {write: shop.yaml, from: solutions/shop.yaml}
      - 'kubectl apply -f shop.yaml'
  another-way:
    prepare-a-page: ['kubectl create -f web.yaml']
    restart-the-container: [{do: kill-container, pod: web, container: nginx}]
    add-a-helper: ['kubectl create -f report.yaml']
    make-it-a-sidecar:
      - {write: report.yaml, from: solutions/report.yaml}
      - 'kubectl replace --force -f report.yaml'
    your-turn:
      - {write: shop.yaml, from: solutions/sidecar-first.yaml}
      - 'kubectl replace -f shop.yaml'
rejects:
  pod-deleted:
    restart-the-container: {run: ['kubectl delete pod web'], fails: [restarted], hint: pod-deleted}
  stuck-in-init:
    make-it-a-sidecar:
      run:
        - {write: report.yaml, from: solutions/report.yaml}
        - 'sed /Always/d report.yaml | kubectl replace --force -f -'
      fails: [pod-completed]
      hint: stuck-in-init
  mount-missing:
    your-turn:
      run:
        - {write: shop.yaml, from: solutions/shop.yaml}
        - "sed '/^              done/{n;N;d}' shop.yaml | kubectl apply -f -"
      fails: [prices-downloaded, log-followed]
      hint: mount-missing
  never-finishes:
    your-turn:
      run:
        - {write: shop.yaml, from: solutions/shop.yaml}
        - 'sed /Always/d shop.yaml | kubectl apply -f -'
      fails: [prices-downloaded, log-followed]
      hint: never-finishes
