format: 1
id: containers-and-vms
minutes: 14
topic: basics
difficulty: beginner
requires: [your-first-pod]
teaches: [container.kernel, container.process, container.cgroup]
curriculum: {KCNA: [kubernetes-fundamentals]}
bullets: [K1.4]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [distributions.yaml]
  until: 'size(pods) == 3 && pods.all(p, p.status.phase == "Running")'
names:
  versions: 'files["kernels.txt"].trim().split("\n").filter(l, l.matches("^[0-9]+[.]")).size()'
steps:
  - id: look-at-a-vm
    subject:
      show: machines
      of: [machine/control-plane, machine/worker-1, machine/worker-2]
      fields: [system, hypervisor]
      laterFields: [kernel]
    goals:
      - {id: kernel-version, answer: {type: text, cel: 'answer.matches("(?i)^(kernel: *)?(linux +)?6[.]8([.]0(-60(-generic)?)?)?$")'}}
    hints:
      - {id: the-kernel-line}
    wait: 5s
  - id: count-the-kernels
    subject: {show: pod, of: [pod/ubuntu, pod/alpine, pod/centos], fields: [pods, node, distribution], laterFields: [kernel]}
    predict:
      id: how-many-kernels
      done: 'versions >= 3'
      options:
        three: 'files["kernels.txt"].trim().split("\n").exists(l, !l.startsWith("6.8.0"))'
        one: 'files["kernels.txt"].trim().split("\n").all(l, l.startsWith("6.8.0"))'
      answer: one
    goals:
      - {id: all-asked, cel: 'versions >= 3'}
    hints:
      - {id: run-the-loop}
    wait: 5s
  - id: find-the-process
    subject: {show: pod, of: pod/alpine, fields: [processes, node, restarts], numbers: [exited, restarted]}
    diagram: {show: machine, of: machine/worker-1}
    goals:
      - id: alpine-restarted
        cel: 'po["alpine"].status.containerStatuses[0].restartCount > start.po["alpine"].status.containerStatuses[0].restartCount'
    hints:
      - {id: second-column}
      - {id: number-inside, when: 'typed.exists(t, t.matches("kill (-9 )?1$"))'}
      - id: another-container
        when: '["ubuntu", "centos"].exists(n, po[n].status.containerStatuses[0].restartCount > start.po[n].status.containerStatuses[0].restartCount)'
    wait: 15s
  - id: limit-memory
    subject: {show: pod, of: pod/hungry, fields: [command, resources, memory], numbers: []}
    setup: {files: [hungry.yaml]}
    goals:
      - {id: has-ended, cel: 'po["hungry"].status.phase == "Failed"', outline: pod/hungry}
      - {id: which-status, answer: {type: text, cel: 'answer.matches("(?i)^OOMKilled$")'}, needs: [has-ended]}
    hints:
      - {id: list-the-pods}
    wait: 15s
  - id: keep-it-running
    subject: {show: pod, of: pod/toolbox, fields: [restarts], laterFields: [command, resources], numbers: []}
    setup:
      apply: [toolbox.yaml]
      until: 'po["toolbox"].status.containerStatuses.exists(c, c.restartCount > 0)'
    open: toolbox.yaml
    goals:
      - id: stays-running
        cel: >-
          isReady(po["toolbox"]) && containerOf(po["toolbox"]).image.matches("(^|/)debian([:@]|$)")
          && !commandOf(po["toolbox"]).join(" ").trim().matches("sleep [0-9]{1,5}[smh]?$")
        holdFor: 5s
      - id: is-limited
        assert: {kind: Pod, metadata: {name: toolbox}, spec: {containers: [{resources: {limits: {memory: 128Mi}}}]}}
    hints:
      - {id: needs-a-process, for: [stays-running]}
      - {id: copy-the-fields}
      - id: memory-unit
        when: 'containerOf(po["toolbox"]).resources.limits["memory"].endsWith("m")'
      - id: replace-the-pod
        when: 'files["toolbox.yaml"].contains("command") && typed.exists(t, t.contains("apply")) && po["toolbox"].metadata.uid == start.po["toolbox"].metadata.uid && !typed.exists(t, t.contains("delete"))'
    wait: 20s
solutions:
  as-written:
    look-at-a-vm: [{answer: kernel-version, type: 6.8.0-60-generic}]
    count-the-kernels: ['for p in ubuntu alpine centos; do kubectl exec $p -- uname -r; done | tee kernels.txt']
    find-the-process: ["ssh worker-1 sudo kill -9 $(ssh worker-1 ps -ef | awk '/sleep 222222/ {print $2}')"]
    limit-memory: ['kubectl apply -f hungry.yaml', {wait: 15s}, 'kubectl get pods', {answer: which-status, type: OOMKilled}]
    keep-it-running:
      - {write: toolbox.yaml, from: solutions/toolbox.yaml}
      - 'kubectl delete pod toolbox'
      - 'kubectl apply -f toolbox.yaml'
  another-way:
    look-at-a-vm: [{answer: kernel-version, type: Linux 6.8.0-60-generic}]
    count-the-kernels: ['for p in ubuntu alpine centos; do kubectl exec $p -- uname -r; done > kernels.txt']
    find-the-process: ['ssh worker-1 sudo pkill -9 -f 222222']
    limit-memory: ['kubectl apply -f hungry.yaml', {wait: 15s}, {answer: which-status, type: oomkilled}]
    keep-it-running:
      - {write: toolbox.yaml, from: solutions/toolbox.yaml}
      - 'kubectl replace --force -f toolbox.yaml'
rejects:
  number-inside:
    find-the-process: {run: ['kubectl exec alpine -- kill -9 1'], fails: [alpine-restarted], hint: number-inside}
  another-container:
    find-the-process: {run: ['ssh worker-1 sudo pkill -9 -f 111111'], fails: [alpine-restarted], hint: another-container}
  memory-unit:
    keep-it-running:
      run: [{write: toolbox.yaml, from: solutions/toolbox.yaml}, 'sed s/128Mi/128m/ toolbox.yaml | kubectl replace --force -f -']
      fails: [stays-running, is-limited]
      hint: memory-unit
  replace-the-pod:
    keep-it-running:
      run: [{write: toolbox.yaml, from: solutions/toolbox.yaml}, 'kubectl apply -f toolbox.yaml']
      fails: [stays-running, is-limited]
      hint: replace-the-pod
