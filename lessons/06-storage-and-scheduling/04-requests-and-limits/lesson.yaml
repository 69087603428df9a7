format: 1
id: requests-and-limits
minutes: 15
topic: scheduling
difficulty: intermediate
requires: [logs-and-events]
teaches: [resources.requests, resources.limits, resources.quota, resources.limit-range]
curriculum: {KCNA: [kubernetes-fundamentals], CKAD: [application-environment-configuration-and-security], CKA: [workloads-and-scheduling]}
bullets: [K1.3, D4.3, D4.4, A3.5]
world:
  name: three-nodes
  seed: 1
  version: 1.37
setup: {apply: [web.yaml], until: 'deploy["web"].status.readyReplicas == 2'}
names:
  blog: 'allDeployments.filter(d, d.metadata.namespace == "team")'
  reports: 'allDeployments.filter(d, d.metadata.namespace == "finance" && d.metadata.name == "reports")'
steps:
  - id: third-replica
    predict:
      id: is-there-room
      done: 'size(pods) > 2'
      after: 3s
      options:
        runs: 'pods.all(p, p.spec.nodeName != "")'
        pending: 'pods.exists(p, p.spec.nodeName == "")'
      answer: pending
    goals:
      - id: three-replicas
        cel: 'deploy["web"].spec.replicas == 3 && size(pods) == 3'
        holdFor: 3s
    hints:
      - {id: scale-it}
    wait: 10s
  - id: lower-the-request
    diagram: {show: scheduling, of: deploy/web}
    goals:
      - id: three-ready
        cel: 'deploy["web"].status.readyReplicas == 3 && deploy["web"].status.updatedReplicas == 3 && deploy["web"].spec.template.spec.containers[0].resources.requests["cpu"] == "250m"'
    hints:
      - {id: one-flag}
      - {id: missing-unit, when: 'deploy["web"].spec.template.spec.containers[0].resources.requests["cpu"] == "250"'}
    wait: 25s
  - id: exceed-the-limits
    setup: {files: [stress.yaml]}
    open: stress.yaml
    predict:
      id: which-is-killed
      done: '["cpu-test", "memory-test"].all(n, po[n].status.phase == "Running")'
      after: 5s
      options:
        both: 'po["cpu-test"].status.containerStatuses[0].restartCount > 0 && po["memory-test"].status.containerStatuses[0].restartCount > 0'
        memory: 'po["cpu-test"].status.containerStatuses[0].restartCount == 0 && po["memory-test"].status.containerStatuses[0].restartCount > 0'
        neither: 'po["memory-test"].status.containerStatuses[0].restartCount == 0 && po["cpu-test"].status.containerStatuses[0].restartCount == 0'
        cpu: 'po["cpu-test"].status.containerStatuses[0].restartCount > 0 && po["memory-test"].status.containerStatuses[0].restartCount == 0'
      answer: memory
    goals:
      - id: both-started
        cel: '["cpu-test", "memory-test"].all(n, po[n].status.phase == "Running")'
        holdFor: 5s
    hints:
      - {id: apply-the-file}
    wait: 20s
  - id: meet-a-quota
    pane: application
    setup:
      run:
        - 'kubectl delete pod cpu-test memory-test --ignore-not-found'
        - 'kubectl create namespace team'
        - 'kubectl create quota team -n team --hard=requests.cpu=1,requests.memory=512Mi,limits.memory=1Gi'
    predict:
      id: what-is-created
      done: 'blog != null'
      after: 3s
      options:
        running-pod: 'allPods.exists(p, p.metadata.namespace == "team" && p.spec.nodeName != "")'
        pending-pod: 'allPods.exists(p, p.metadata.namespace == "team" && p.spec.nodeName == "")'
        no-pod: 'allPods.all(p, p.metadata.namespace != "team")'
      answer: no-pod
    goals:
      - id: blog-exists
        cel: 'blog.metadata.name == "blog"'
        holdFor: 3s
    hints:
      - {id: in-the-namespace}
    wait: 10s
  - id: set-defaults
    pane: application
    setup: {files: [defaults.yaml]}
    open: defaults.yaml
    goals:
      - id: blog-runs
        cel: 'blog.status.readyReplicas > 0 && allLimitranges.exists(r, r.metadata.namespace == "team")'
    hints:
      - {id: retries-slowly}
    wait: 20s
  - id: your-turn
    pane: application
    setup:
      files: [reports.yaml]
      apply: [finance.yaml]
    open: reports.yaml
    goals:
      - id: requests-are-enough
        cel: 'reports.spec.template.spec.containers.exists(c, !quantity("cpu" in c.resources.requests ? c.resources.requests["cpu"] : c.resources.limits["cpu"]).isLessThan(quantity("100m")) && !quantity("memory" in c.resources.requests ? c.resources.requests["memory"] : c.resources.limits["memory"]).isLessThan(quantity("200Mi")))'
      - id: all-keep-running
        cel: >-
          isReady(reports, 3) && podSpecOf(reports).containers.exists(c, c.image.matches("^polinux/stress(:|$)")
          && commandOf(reports, c.name) == ["stress", "--vm", "1", "--vm-bytes", "190M", "--vm-hang", "0"])
        holdFor: 5s
      - id: quota-unchanged
        cel: 'changes(start.allResourcequotas.byName("finance", "finance")) == []'
    hints:
      - {id: read-the-quota}
      - {id: where-resources-go}
      - id: limit-missing
        when: 'reports.spec.template.spec.containers.exists(c, !("memory" in c.resources.limits)) && reports.status.replicas == 0'
      - id: over-the-quota
        when: 'reports.status.conditions.exists(c, c.message.contains("exceeded quota")) && reports.spec.template.spec.containers.exists(c, quantity(c.resources.limits["memory"]).isGreaterThan(quantity("256Mi")) || quantity(c.resources.requests["cpu"]).isGreaterThan(quantity("200m")))'
      - {id: quota-removed, when: 'allResourcequotas.all(q, q.metadata.namespace != "finance")'}
      - id: out-of-memory
        when: >-
          podsOf(reports).exists(p, containerOf(p).resources.limits == containerOf(reports).resources.limits
          && p.status.containerStatuses.exists(c, c.lastState.terminated.reason == "OOMKilled"))
    wait: 20s
solutions:
  as-written:
    third-replica: ['kubectl scale deployment web --replicas=3']
    lower-the-request: ['kubectl set resources deployment web --requests=cpu=250m']
    exceed-the-limits: ['kubectl apply -f stress.yaml']
    meet-a-quota: ['kubectl create deployment blog -n team --image=nginx:1.30']
    set-defaults: ['kubectl apply -f defaults.yaml']
    your-turn:
      - {write: reports.yaml, from: solutions/reports.yaml}
      - 'kubectl apply -f reports.yaml'
  another-way:
    third-replica: ["sed 's/replicas: 2/replicas: 3/' web.yaml | kubectl apply -f -"]
    lower-the-request: ["sed 's/replicas: 2/replicas: 3/;s/1200m/0.25/' web.yaml | kubectl apply -f -"]
    exceed-the-limits: ['kubectl create -f stress.yaml']
    meet-a-quota: ['kubectl create deployment blog -n team --image=nginx:1.30']
    set-defaults: ['kubectl create -f defaults.yaml && kubectl rollout restart deployment blog -n team']
    your-turn:
      - 'kubectl set resources -f reports.yaml --local --requests=cpu=200m --limits=memory=240Mi -o yaml | kubectl apply -f -'
rejects:
  missing-unit:
    lower-the-request:
      run: ['kubectl set resources deployment web --requests=cpu=250']
      fails: [three-ready]
      hint: missing-unit
  deleted-the-quota:
    your-turn:
      run: ['kubectl delete quota finance -n finance', 'kubectl apply -f reports.yaml']
      fails: [requests-are-enough, quota-unchanged]
      hint: quota-removed
  limit-missing:
    your-turn:
      run: ['kubectl set resources -f reports.yaml --local --requests=cpu=100m,memory=200Mi -o yaml | kubectl apply -f -']
      fails: [all-keep-running]
      hint: limit-missing
  over-the-quota:
    your-turn:
      run: ['kubectl set resources -f reports.yaml --local --requests=cpu=100m,memory=200Mi --limits=memory=300Mi -o yaml | kubectl apply -f -']
      fails: [all-keep-running]
      hint: over-the-quota
  out-of-memory:
    your-turn:
      run: ['kubectl set resources -f reports.yaml --local --requests=cpu=100m --limits=memory=128Mi -o yaml | kubectl apply -f -']
      fails: [requests-are-enough, all-keep-running]
      hint: out-of-memory
