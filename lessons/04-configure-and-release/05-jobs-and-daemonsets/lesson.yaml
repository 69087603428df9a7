format: 1
id: jobs-and-daemonsets
minutes: 15
topic: workloads
difficulty: intermediate
bullets: [D1.2, A3.4]
requires: [init-containers-and-sidecars]
teaches: [job, job.backoff-limit, cronjob, daemonset]
curriculum: {CKAD: [application-design-and-build], CKA: [workloads-and-scheduling]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup: {files: [resize.yaml]}
steps:
  - id: run-a-job
    subject: {show: lanes, of: job/resize, fields: [pods, gaps]}
    open: resize.yaml
    goals:
      - {id: job-complete, assert: {kind: Job, metadata: {name: resize}, status: {succeeded: 4}}}
    hints:
      - {id: apply-first}
    wait: 25s
  - id: a-job-fails
    subject: {show: lanes, of: job/import, fields: [pods, back-off]}
    setup: {files: [import.yaml], run: ['kubectl delete job resize --ignore-not-found']}
    open: import.yaml
    predict:
      id: how-many-pods
      done: 'jobs.exists(j, j.metadata.name == "import" && j.status.conditions.exists(c, c.type == "Failed"))'
      options:
        one: 'jobs.exists(j, j.metadata.name == "import" && j.status.failed == 1)'
        two: 'jobs.exists(j, j.metadata.name == "import" && j.status.failed == 2)'
        three: 'jobs.exists(j, j.metadata.name == "import" && j.status.failed == 3)'
      answer: three
    goals:
      - {id: job-failed, outline: job/import, cel: 'jobs.exists(j, j.metadata.name == "import" && j.status.conditions.exists(c, c.type == "Failed"))'}
    hints:
      - {id: apply-import}
    camera:
      - {cue: retrying, when: 'jobs.exists(j, j.status.failed > 0)', speed: 3}
    wait: 50s
  - id: run-on-a-schedule
    subject: {of: [cj/report, jobs], numbers: []}
    setup: {run: ['kubectl delete job import --ignore-not-found']}
    goals:
      - {id: first-run, outline: job, cel: 'jobs.exists(j, j.status.succeeded > 0 && j.metadata.ownerReferences.exists(o, o.name == "report"))'}
      - {id: suspended, assert: {kind: CronJob, metadata: {name: report}, spec: {suspend: true}}}
    hints:
      - {id: where-suspend-is}
      - {id: suspended-early, when: 'cronjobs.exists(c, c.spec.suspend) && size(jobs) == 0'}
    wait: 10s
  - id: one-per-node
    subject: {show: placement, of: [ds/agent, node/control-plane], path: fit, fields: [], laterFields: [taints, verdicts], numbers: []}
    setup: {files: [agent.yaml], run: ['kubectl delete cronjobs --all']}
    open: agent.yaml
    predict:
      id: how-many-agents
      done: 'ds["agent"].status.desiredNumberScheduled > 0'
      options:
        one: 'ds["agent"].status.desiredNumberScheduled == 1'
        two: 'ds["agent"].status.desiredNumberScheduled == 2'
        three: 'ds["agent"].status.desiredNumberScheduled == 3'
      answer: two
    goals:
      - {id: agents-ready, outline: ds/agent, cel: 'ds["agent"].status.numberReady > 0 && ds["agent"].status.numberReady == ds["agent"].status.desiredNumberScheduled'}
    hints:
      - {id: apply-agent}
    wait: 15s
  - id: your-turn
    subject:
      of: [cj/backup, job/backup-test, deploy/monitor, ds/monitor]
      fields: [spec.schedule, spec.concurrencyPolicy, pods]
      numbers: []
    setup:
      apply: [monitor.yaml]
      run: ['kubectl delete daemonset agent --ignore-not-found']
      until: 'deploy["monitor"].status.readyReplicas == 3'
    open: monitor.yaml
    goals:
      - id: backup-scheduled
        outline: cj/backup
        cel: >-
          cron(cj["backup"].spec.schedule) == cron("30 2 * * *") && !cj["backup"].spec.suspend
          && cj["backup"].spec.concurrencyPolicy in ["Forbid", "Replace"] && cj["backup"].spec.jobTemplate.spec.backoffLimit == 1
          && containerOf(cj["backup"]).image == "busybox:1.36" && commandOf(cj["backup"]).join(" ").matches("(^|[\\s/])echo +\\W?saved\\W*$")
      - id: backup-tested
        outline: job/backup-test
        # A Job that was written by hand must be a copy of the template.
        cel: >-
          jobs.exists(j, j.metadata.name == "backup-test" && j.status.succeeded > 0
          && (j.metadata.ownerReferences.exists(o, o.name == "backup") || j.spec.backoffLimit == 1)
          && containerOf(j).image == "busybox:1.36" && commandOf(j).join(" ").matches("(^|[\\s/])echo +\\W?saved\\W*$"))
      - id: monitor-everywhere
        cel: >-
          isReady(ds["monitor"], 3) && !("monitor" in deploy) && changes(start.nodes, ["metadata"]) == []
          && !podsSelectedBy(start.deploy["monitor"]).exists(p, p.metadata.ownerReferences.exists(o, o.kind == "ReplicaSet"))
          && containerOf(ds["monitor"]).image == "busybox:1.36" && commandOf(ds["monitor"]).join(" ").trim().endsWith("sleep infinity")
    hints:
      - {id: backup-fields, for: [backup-scheduled]}
      - {id: monitor-fields, for: [monitor-everywhere]}
      - id: wrong-schedule
        when: 'cron(cj["backup"].spec.schedule) != cron("30 2 * * *")'
      - {id: deployment-remains, when: '"monitor" in ds && "monitor" in deploy'}
      - {id: taint-removed, when: 'size(no["control-plane"].spec.taints) == 0'}
      - id: split-script
        when: 'commandOf(cj["backup"]).join(",").matches(",-[a-z]*c,[a-z/]*echo$")'
    wait: 15s
solutions:
  as-taught:
    run-a-job: ['kubectl apply -f resize.yaml', 'kubectl get pods -w  # ^C after 15s']
    a-job-fails: ['kubectl apply -f import.yaml']
    run-on-a-schedule:
      - "kubectl create cronjob report --image=busybox:1.36 --schedule='* * * * *' -- date"
      - {wait: 65s}
      - "KUBE_EDITOR='sed -i /suspend:/s/false/true/' kubectl edit cronjob report"
    one-per-node: ['kubectl apply -f agent.yaml']
    your-turn:
      - {write: backup.yaml, from: solutions/backup.yaml}
      - {write: monitor.yaml, from: solutions/monitor.yaml}
      - 'kubectl delete deployment monitor'
      - 'kubectl apply -f backup.yaml -f monitor.yaml'
      - 'kubectl create job backup-test --from=cronjob/backup'
  another-way:
    run-a-job: ['kubectl create -f resize.yaml']
    a-job-fails: ['kubectl create -f import.yaml']
    run-on-a-schedule:
      - "kubectl create cronjob report --image=busybox --schedule='*/1 * * * *' -- date"
      - {wait: 65s}
      - >-
        kubectl patch cronjob report -p '{"spec":{"suspend":true}}'
    one-per-node: ['kubectl create -f agent.yaml']
    your-turn:
      - 'kubectl delete -f monitor.yaml'
      - {write: backup.yaml, from: solutions/backup.yaml}
      - {write: monitor.yaml, from: solutions/monitor.yaml}
      - 'sed /effect/d monitor.yaml | kubectl create -f backup.yaml -f -'
      - 'kubectl create job backup-test --from=cj/backup'
rejects:
  suspended-early:
    run-on-a-schedule:
      run:
        - "kubectl create cronjob report --image=busybox:1.36 --schedule='* * * * *' -- date"
        - >-
          kubectl patch cronjob report -p '{"spec":{"suspend":true}}'
      fails: [first-run]
      hint: suspended-early
  wrong-schedule:
    your-turn:
      run: ["kubectl create cronjob backup --image=busybox:1.36 --schedule='30 2 1 * *' -- echo saved"]
      fails: [backup-scheduled, backup-tested, monitor-everywhere]
      hint: wrong-schedule
  deployment-remains:
    your-turn:
      run:
        - {write: monitor.yaml, from: solutions/monitor.yaml}
        - 'kubectl apply -f monitor.yaml'
      fails: [backup-scheduled, backup-tested, monitor-everywhere]
      hint: deployment-remains
  taint-removed:
    your-turn:
      run: ['kubectl taint node control-plane node-role.kubernetes.io/control-plane-']
      fails: [backup-scheduled, backup-tested, monitor-everywhere]
      hint: taint-removed
  split-script:
    your-turn:
      run:
        - {write: backup.yaml, from: solutions/backup.yaml}
        - "sed 's/echo,/sh, -c, echo,/' backup.yaml | kubectl apply -f -"
        - 'kubectl create job backup-test --from=cronjob/backup'
      fails: [backup-scheduled, backup-tested, monitor-everywhere]
      hint: split-script
