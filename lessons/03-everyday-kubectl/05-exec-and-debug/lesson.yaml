format: 1
id: exec-and-debug
minutes: 15
topic: observability
difficulty: intermediate
requires: [logs-and-events]
teaches: [kubectl.exec, debug.ephemeral-container, debug.node]
curriculum: {KCNA: [cloud-native-application-delivery], CKAD: [application-observability-and-maintenance]}
bullets: [K3.2, D3.5]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [pods.yaml]
  run: ['rm pods.yaml']
  until: 'size(pods) == 2 && pods.all(p, p.status.phase == "Running")'
steps:
  - id: open-a-shell
    subject: {show: files, files: ['pod/web:/usr/share/nginx/html/index.html#closed#<h1>'], fields: [lines, mounts], numbers: []}
    goals:
      - id: page-changed
        cel: 'containers.exists(c, c.pod == "web" && c.files["/usr/share/nginx/html/index.html"].contains("closed"))'
    hints:
      - {id: write-the-file}
      - {id: written-on-the-laptop, when: '"index.html" in files'}
    quiz:
      id: after-a-restart
      options: [edited, original]
      answer: original
    wait: 5s
  - id: add-a-container
    subject: {show: pod, of: pod/api, fields: [address], laterFields: [processes], numbers: []}
    predict:
      id: what-ps-shows
      done: 'files["ps.txt"].contains("PID")'
      after: 1s
      options:
        whole-pod: 'files["ps.txt"].contains("/whoami") && !files["ps.txt"].contains("kubelet")'
        only-itself: '!files["ps.txt"].contains("/whoami")'
        whole-node: 'files["ps.txt"].contains("kubelet")'
      answer: only-itself
    goals:
      - id: ps-has-run
        cel: 'size(po["api"].spec.ephemeralContainers) > 0 && files["ps.txt"].contains("PID")'
    hints:
      - {id: second-command}
    wait: 10s
  - id: target-the-application
    subject: {show: pod, of: pod/api, fields: [processes], numbers: []}
    goals:
      - id: targeted
        cel: 'po["api"].spec.ephemeralContainers.exists(c, c.targetContainerName == "server")'
      - {id: which-database, answer: {type: text, cel: 'answer.matches("^(database *= *)?db-west-2$")'}}
    hints:
      - {id: change-the-command, for: [targeted]}
      - {id: join-the-paths, for: [which-database]}
      - id: no-target
        when: 'size(po["api"].spec.ephemeralContainers) > size(start.po["api"].spec.ephemeralContainers) && po["api"].spec.ephemeralContainers.all(c, c.targetContainerName == "")'
    wait: 10s
  - id: debug-a-node
    subject: {show: pod, of: pods -l app.kubernetes.io/managed-by=kubectl-debug, fields: [volumes], numbers: []}
    goals:
      - id: debugged-the-node
        outline: pod
        eventually: 'pods.exists(p, p.spec.nodeName == "worker-1" && p.metadata.name.startsWith("node-debugger"))'
      - {id: which-driver, answer: {type: text, cel: 'answer.matches("^(cgroupDriver: *)?systemd$")'}}
      - {id: cleaned-up, cel: 'pods.all(p, !p.metadata.name.startsWith("node-debugger"))', needs: [debugged-the-node]}
    hints:
      - {id: below-host}
      - id: pod-remains
        when: 'now > 20 && pods.exists(p, p.metadata.name.startsWith("node-debugger") && p.status.phase in ["Succeeded", "Failed"])'
    wait: 25s
  - id: find-the-port
    subject: {of: [svc/status, pod/monitor], fields: [image], laterFields: [ports, listening, spec.ephemeralContainers.image], numbers: []}
    setup:
      apply: [status.yaml]
      run: ['kubectl run monitor -l app=status --image=hashicorp/http-echo:1.0 -- -text=healthy']
      until: 'po["monitor"].status.phase == "Running"'
    open: status.yaml
    goals:
      - id: inspected
        cel: 'size(po["monitor"].spec.ephemeralContainers) > 0'
      - id: file-fixed
        cel: 'fromYaml(files["status.yaml"]).exists(d, d.kind == "Service" && d.spec.ports.exists(p, p.port == 80 && p.targetPort == 5678))'
      - id: service-answers
        cel: >-
          svc["status"].spec.ports.exists(p, p.port == 80 && p.targetPort == 5678)
          && requests.exists(r, r.service == "status" && r.pod == "monitor" && r.fromNamespace != "" && r.status == 200)
    hints:
      - {id: same-network, for: [inspected, file-fixed]}
      - {id: fix-and-test}
      - {id: no-tools, when: 'typed.exists(t, t.matches("exec (-\\w+ )*(pod/)?monitor")) && size(po["monitor"].spec.ephemeralContainers) == 0'}
      - {id: wrong-field, when: 'svc["status"].spec.ports.all(p, p.port != 80)'}
    wait: 15s
solutions:
  as-written:
    open-a-shell: ["kubectl exec web -- sh -c 'echo closed > /usr/share/nginx/html/index.html'"]
    add-a-container: ['kubectl debug api -it --image=busybox:1.36 -- ps | tee ps.txt']
    target-the-application:
      - 'kubectl debug api -it --image=busybox --target=server -- cat /proc/1/root/etc/api/settings.conf'
      - {answer: which-database, type: db-west-2}
    debug-a-node:
      - 'kubectl debug node/worker-1 -it --image=busybox -- grep cgroupDriver /host/var/lib/kubelet/config.yaml'
      - {answer: which-driver, type: systemd}
      - 'kubectl delete $(kubectl get pods -o name | grep node-debugger)'
    find-the-port:
      - 'kubectl debug monitor -it --image=busybox -- netstat -ltn'
      - 'sed -i s/8080/5678/ status.yaml && kubectl apply -f status.yaml'
      - {wait: 2s}
      - 'kubectl exec web -- curl -s status'
  another-way:
    open-a-shell: ['echo closed | kubectl exec -i web -- tee /usr/share/nginx/html/index.html']
    add-a-container: ['kubectl debug api -it --image=busybox:1.36 -- ps | tee ps.txt']
    target-the-application:
      - 'kubectl debug api -it --image=busybox --target=server -- cat /proc/1/root/etc/api/settings.conf'
      - {answer: which-database, type: 'database = db-west-2'}
    debug-a-node:
      - 'kubectl debug node/worker-1 -it --image=busybox -- grep cgroupDriver /host/var/lib/kubelet/config.yaml'
      - {answer: which-driver, type: systemd}
      - 'kubectl delete $(kubectl get pods -o name | grep node-debugger)'
    find-the-port:
      - >-
        sed -i s/8080/5678/ status.yaml && kubectl apply -f status.yaml
        && kubectl debug monitor -it --image=busybox -- sh -c 'netstat -ltn; sleep 2; wget -qO- status'
rejects:
  written-on-the-laptop:
    open-a-shell: {run: ['kubectl exec web -- echo closed > index.html'], fails: [page-changed], hint: written-on-the-laptop}
  no-target:
    target-the-application:
      run: ['kubectl debug api -it --image=busybox:1.36 -- ls /proc/1/root/etc']
      fails: [targeted, which-database]
      hint: no-target
  pod-remains:
    debug-a-node:
      run: ['kubectl debug node/worker-1 -it --image=busybox:1.36 -- ls /host']
      fails: [which-driver, cleaned-up]
      hint: pod-remains
  no-tools:
    find-the-port: {run: ['kubectl exec monitor -- netstat -ltn'], fails: [inspected, file-fixed, service-answers], hint: no-tools}
  wrong-field:
    find-the-port:
      run: ["sed -i 's/port: 80$/port: 5678/' status.yaml", 'kubectl apply -f status.yaml']
      fails: [inspected, file-fixed, service-answers]
      hint: wrong-field
