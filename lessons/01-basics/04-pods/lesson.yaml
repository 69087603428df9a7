format: 1
id: your-first-pod
minutes: 12
requires: [your-first-service]
topic: workloads
difficulty: beginner
bullets: [K1.1, K1.4, K3.2, D3.4]
teaches: [pod, container.restart, pod.pause-container]
curriculum: {KCNA: [kubernetes-fundamentals], CKAD: [application-design-and-build]}
controls: [editor, application, browser, layout, events, components, time]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup: {}
names:
  # The Pod that the learner started, whatever its name is.
  web: 'pods.filter(p, size(p.metadata.ownerReferences) == 0)'
  home: 'web.spec.nodeName'
steps:
  - id: ask-for-one
    subject:
      show: placement
      of: pods
      fields: [laptop]
      path: start
      numbers: [stored, scheduled, started]
    predict:
      id: what-is-created
      done: 'web != null'
      options:
        a-server: 'web.status.phase == "Running"'
        an-entry: 'web.spec.nodeName == ""'
        half-a-server: 'web.status.phase == "Pending" && web.spec.nodeName != ""'
      answer: an-entry
    goals:
      - id: it-serves
        cel: 'web.spec.containers[0].image.contains("nginx") && web.status.containerStatuses.exists(c, c.ready)'
    hints:
      - {id: where-to-type}
      - {id: five-seconds}
      - id: no-such-image
        when: 'web.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason in ["ErrImagePull", "ImagePullBackOff"])'
      - id: nothing-to-do
        when: >-
          web.status.containerStatuses.exists(c, (has(c.state.terminated) && c.state.terminated.exitCode == 0)
          || (has(c.lastState.terminated) && c.lastState.terminated.exitCode == 0))
          && (!containerOf(web).image.contains("nginx") || size(commandOf(web)) > 0)
      - {id: hired-a-guard, when: 'size(deployments) > 0'}
    wait: 30s
  - id: kill-the-program
    subject:
      show: pod
      of: pods
      fields: [address, restarts, kubelet]
      numbers: [exited, restarted, address-kept]
    predict:
      id: what-comes-back
      done: 'web.status.containerStatuses.exists(c, has(c.state.terminated))'
      options:
        nothing: 'web == null'
        a-new-one: 'web.status.containerStatuses[0].ready && web.status.containerStatuses[0].restartCount == 0'
        the-same: 'web.status.containerStatuses[0].ready && web.status.containerStatuses[0].restartCount > 0'
      answer: the-same
    goals:
      - id: program-died
        cel: 'web.status.containerStatuses.exists(c, has(c.state.terminated) || has(c.lastState.terminated))'
      - id: quiet-again
        cel: 'web.status.containerStatuses.exists(c, c.ready && c.restartCount > 0)'
    hints:
      - {id: a-button}
      - {id: by-command}
      - {id: deleted-the-pod, when: 'web == null'}
      - id: no-such-button
        when: 'typed.exists(t, t.matches("kubectl (restart|stop|kill) "))'
      - id: no-kill-inside
        when: 'typed.exists(t, t.matches("kubectl exec .*-- kill "))'
    wait: 30s
  - id: kill-the-sleeper
    subject:
      show: pod
      of: pods
      fields: [address, pause, restarts, kubelet]
      numbers: [pause-killed, new-address, restarted]
    predict:
      id: what-stays
      done: 'events.exists(e, e.reason == "SandboxChanged" && !(e in start.events))'
      # By then the kubelet has reported the Pod's new status.
      after: 1500ms
      options:
        everything: 'web.status.podIP == start.web.status.podIP'
        the-program: 'events.exists(e, e.reason == "SandboxChanged" && !(e in start.events) && web.status.containerStatuses[0].state.running.startedAt < e.lastTimestamp)'
        the-name: 'events.exists(e, e.reason == "SandboxChanged" && !(e in start.events) && web.status.containerStatuses[0].state.running.startedAt >= e.lastTimestamp)'
      answer: the-name
    goals:
      - id: sleeper-died
        cel: 'events.exists(e, e.reason == "SandboxChanged" && e.involvedObject.uid == web.metadata.uid && !(e in start.events))'
      - id: all-quiet
        cel: 'web.status.containerStatuses[0].ready && events.exists(e, e.reason == "SandboxChanged" && !(e in start.events) && web.status.containerStatuses[0].state.running.startedAt >= e.lastTimestamp)'
    hints:
      - {id: the-anchor}
      - {id: on-the-machine}
      - {id: not-with-kubectl, when: 'typed.exists(t, t.matches("^(k|kubectl) .*(kill|stop|delete).* pause"))'}
      - id: the-program-again
        when: 'web.status.podIP == start.web.status.podIP && web.status.containerStatuses[0].restartCount > start.web.status.containerStatuses[0].restartCount'
      - id: it-waits-a-little
        when: 'web.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason == "CrashLoopBackOff")'
      - {id: deleted-it-too-early, when: 'web == null'}
    wait: 60s
  - id: strike-it-off
    subject:
      show: pod
      of: pods
      fields: [pause, kubelet, record]
      numbers: [deleted, stopped]
    predict:
      id: who-repairs-it
      done: 'start.pods.exists(s, !pods.exists(p, p.metadata.uid == s.metadata.uid))'
      after: 1s
      options:
        nobody: 'web == null'
        the-same-pod: 'start.pods.exists(s, s.metadata.uid == web.metadata.uid)'
        another-pod: 'web != null && !start.pods.exists(s, s.metadata.uid == web.metadata.uid)'
      answer: nobody
    goals:
      - id: it-is-deleted
        cel: 'start.pods.exists(s, !pods.exists(p, p.metadata.uid == s.metadata.uid))'
    hints:
      - {id: the-short-way}
    wait: 60s
  - id: find-the-cause
    edition: 2
    subject:
      show: pod
      of: pod/db
      fields: [restarts, kubelet, events, log]
      numbers: [events-read, log-read]
    setup:
      files: [db.yaml]
      run: ['kubectl delete deployments,pods --all', 'kubectl apply -f db.yaml']
      until: 'po["db"].status.containerStatuses.exists(c, c.restartCount > 0)'
    goals:
      - {id: read-the-log, history: {used: [kubectl logs]}}
      - {id: which-variable, answer: {type: text, cel: 'answer.matches("(?i)^POSTGRES_PASSWORD(=.*)?$")'}}
    hints:
      - {id: the-pods-name, for: [read-the-log]}
      - {id: capital-letters}
      - {id: with-the-kind, when: 'typed.exists(t, t.matches("logs +pods? "))'}
    wait: 10s
  - id: your-turn
    edition: 2
    subject:
      show: pod
      of: pod/orders
      fields: [kubelet, env, events, log]
      numbers: []
    setup:
      files: [orders.yaml]
      run: ['kubectl delete deployments,pods --all', 'kubectl apply -f orders.yaml']
      until: 'po["orders"].status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason in ["ErrImagePull", "ImagePullBackOff"])'
    open: orders.yaml
    goals:
      - id: file-is-fixed
        cel: >-
          fromYaml(files["orders.yaml"]).exists(d, d.metadata.name == "orders" && d.spec.containers.exists(c,
          c.image.matches("(^|/)mysql:8[.]4$") && envOf(d, c.name)["MYSQL_ROOT_PASSWORD"] == "practice"))
      - id: orders-runs
        # Another command would replace the server.
        cel: >-
          isReady(po["orders"]) && po["orders"].spec.containers.exists(c, c.image.matches("(^|/)mysql:8[.]4$")
          && (c.command + c.args).join(" ").matches("^$|^--|mysqld")
          && runningContainersOf(po["orders"]).exists(r, r.name == c.name && r.env["MYSQL_ROOT_PASSWORD"] == "practice"))
    hints:
      - {id: events-first}
      - {id: then-the-log}
      - {id: where-env-goes}
      - id: now-it-crashes
        when: >-
          po["orders"].status.containerStatuses.exists(c, has(c.lastState.terminated) || has(c.state.terminated))
          && !files["orders.yaml"].contains("env:") && containerOf(po["orders"]).image.endsWith("mysql:8.4")
      - id: other-variable
        when: 'fromYaml(files["orders.yaml"]).exists(d, d.spec.containers.exists(c, size(c.env) > 0 && !has(c.envFrom) && !c.env.exists(e, e.name == "MYSQL_ROOT_PASSWORD")))'
      - id: replace-the-pod
        when: >-
          fromYaml(files["orders.yaml"]).exists(d, d.spec.containers.exists(c, size(c.env) > 0 && !c.env.all(e,
          po["orders"].spec.containers[0].env.exists(o, o.name == e.name && o.value == e.value))))
          && pods.all(p, !has(p.metadata.deletionTimestamp))
    wait: 40s
solutions:
  with-the-hand:
    ask-for-one: ['kubectl run web --image=nginx']
    kill-the-program: ['kubectl exec {web} -- nginx -s stop']
    kill-the-sleeper: [{wait: 15s}, {do: kill-pause, pod: '{web}'}]
    strike-it-off: ['kubectl delete pod {web}']
    find-the-cause: ['kubectl describe pod db', 'kubectl logs db', {answer: which-variable, type: POSTGRES_PASSWORD}]
    your-turn:
      - {write: orders.yaml, from: solutions/orders.yaml}
      - 'kubectl delete pod orders'
      - 'kubectl apply -f orders.yaml'
  with-the-keyboard:
    ask-for-one: ['kubectl run shop --image=nginx:1.30 --port=80']
    kill-the-program: [{do: kill-container, pod: '{web}', container: '{web}'}]
    kill-the-sleeper: [{wait: 15s}, 'ssh {home} sudo pkill -n pause']
    strike-it-off: ['kubectl delete pods --all']
    find-the-cause: ['kubectl logs pod/db', {answer: which-variable, type: postgres_password}]
    your-turn:
      - 'kubectl create secret generic orders --from-literal=password=practice'
      - {write: orders.yaml, from: solutions/from-a-secret.yaml}
      - 'kubectl replace --force -f orders.yaml'
rejects:
  misspelt:
    ask-for-one:
      run: ['kubectl run web --image=ngnix']
      fails: [it-serves]
      hint: no-such-image
  a-shell-is-no-server:
    ask-for-one:
      run: ['kubectl run web --image=busybox']
      fails: [it-serves]
      hint: nothing-to-do
  a-deployment:
    ask-for-one:
      run: ['kubectl create deployment web --image=nginx']
      fails: [it-serves]
      hint: hired-a-guard
  deleted-the-pod:
    kill-the-program:
      run: ['kubectl delete pod {web}']
      fails: [program-died, quiet-again]
      hint: deleted-the-pod
  restart-button:
    kill-the-program:
      run: ['kubectl restart pod {web}']
      fails: [program-died, quiet-again]
      hint: no-such-button
  kill-from-inside:
    kill-the-program:
      run: ['kubectl exec {web} -- kill 1']
      fails: [program-died, quiet-again]
      hint: no-kill-inside
  the-program-again:
    kill-the-sleeper:
      run: ['kubectl exec {web} -- nginx -s stop']
      fails: [sleeper-died, all-quiet]
      hint: the-program-again
  with-kubectl:
    kill-the-sleeper:
      run: ['kubectl kill pause']
      fails: [sleeper-died, all-quiet]
      hint: not-with-kubectl
  crash-loop:
    kill-the-sleeper:
      run:
        - {do: kill-container, pod: '{web}', container: '{web}'}
        - {wait: 20s}
        - {do: kill-container, pod: '{web}', container: '{web}'}
      fails: [sleeper-died, all-quiet]
      hint: it-waits-a-little
  deleted-it-too-early:
    kill-the-sleeper:
      run: ['kubectl delete pod {web}']
      fails: [sleeper-died, all-quiet]
      hint: deleted-it-too-early
  logs-with-the-kind:
    find-the-cause:
      run: ['kubectl logs pod db', {answer: which-variable, type: PASSWORD}]
      fails: [read-the-log, which-variable]
      hint: with-the-kind
  only-the-image:
    your-turn:
      run: ["sed -i 's/mysgl/mysql/' orders.yaml; kubectl apply -f orders.yaml"]
      fails: [file-is-fixed, orders-runs]
      hint: now-it-crashes
  variable-of-postgres:
    your-turn:
      run:
        - {write: orders.yaml, from: solutions/orders.yaml}
        - "sed -i 's/MYSQL_ROOT/POSTGRES/' orders.yaml; kubectl replace --force -f orders.yaml"
      fails: [file-is-fixed, orders-runs]
      hint: other-variable
  applied-to-the-old-pod:
    your-turn:
      run: [{write: orders.yaml, from: solutions/orders.yaml}, 'kubectl apply -f orders.yaml']
      fails: [orders-runs]
      hint: replace-the-pod
