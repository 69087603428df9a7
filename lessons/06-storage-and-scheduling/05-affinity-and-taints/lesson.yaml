format: 1
id: affinity-and-taints
minutes: 15
topic: scheduling
difficulty: intermediate
requires: [requests-and-limits]
teaches: [scheduling.node-selector, scheduling.node-affinity, scheduling.taints, scheduling.pod-anti-affinity, scheduling.priority]
curriculum: {KCNA: [kubernetes-fundamentals], CKA: [workloads-and-scheduling]}
bullets: [K1.3, A3.5]
world:
  name: three-nodes
  seed: 1
  version: 1.37
  random: by-purpose
setup: {apply: [db.yaml], until: 'size(pods) == 1'}
steps:
  - id: select-a-node
    subject: {show: placement, of: deploy/db, path: fit, fields: [labels, verdicts], numbers: [labelled, scheduled, unlabelled]}
    diagram: {show: scheduling, of: deploy/db}
    predict:
      id: label-removed
      done: 'pods.exists(p, p.spec.nodeName != "") && nodes.all(n, !("disk" in n.metadata.labels))'
      after: 5s
      options:
        evicted: 'pods.all(p, p.spec.nodeName == "")'
        moved: 'pods.exists(p, p.spec.nodeName == "worker-1")'
        stays: 'pods.exists(p, p.spec.nodeName == "worker-2")'
      answer: stays
    goals:
      - id: was-scheduled
        eventually: 'pods.exists(p, p.spec.nodeName == "worker-2")'
      - id: label-is-gone
        needs: [was-scheduled]
        cel: 'nodes.all(n, !("disk" in n.metadata.labels))'
        holdFor: 5s
    hints:
      - {id: add-then-remove}
    wait: 15s
  - id: taint-a-node
    subject: {show: placement, of: deploy/reports, path: fit, fields: [taints, tolerations, verdicts], numbers: []}
    setup:
      files: [reports.yaml]
      run: ['kubectl delete deployments --all']
      until: 'size(pods) == 0'
    open: reports.yaml
    predict:
      id: where-they-run
      done: 'size(pods) >= 4 && pods.all(p, p.spec.nodeName != "")'
      options:
        tainted: 'pods.all(p, p.spec.nodeName == "worker-2")'
        untainted: 'pods.all(p, p.spec.nodeName == "worker-1")'
        both: '["worker-1", "worker-2"].all(n, pods.exists(p, p.spec.nodeName == n))'
      answer: both
    goals:
      - id: node-is-tainted
        cel: 'no["worker-2"].spec.taints.exists(t, t.key == "team" && t.value == "data" && t.effect == "NoSchedule")'
      - id: reports-run
        outline: deploy/reports
        cel: 'deploy["reports"].status.readyReplicas == 4'
    hints:
      - {id: taint-then-apply}
    wait: 20s
  - id: keep-replicas-apart
    subject: {show: placement, of: deploy/web, path: fit, fields: [anti-affinity, images, verdicts], laterFields: [strategy], numbers: []}
    setup:
      run: ['kubectl delete deployment reports --ignore-not-found', 'kubectl taint nodes --all team-']
      apply: [web.yaml]
      until: 'deploy["web"].status.readyReplicas == 2'
    predict:
      id: does-it-finish
      done: 'deploy["web"].spec.template.spec.containers[0].image != "nginx:1.30"'
      after: 10s
      options:
        finishes: 'pods.all(p, p.spec.containers[0].image != "nginx:1.30")'
        shares: 'pods.exists(p, p.spec.containers[0].image == "nginx:1.30") && pods.all(p, p.spec.nodeName != "")'
        stuck: 'pods.exists(p, p.spec.nodeName == "")'
      answer: stuck
    goals:
      - id: update-started
        cel: 'deploy["web"].spec.template.spec.containers[0].image == "nginx:1.31"'
        holdFor: 10s
    hints:
      - {id: watch-the-pods}
    wait: 15s
  - id: finish-the-update
    subject: {show: placement, of: deploy/web, path: fit, fields: [anti-affinity, images, strategy, verdicts], numbers: [deleted, scheduled]}
    setup:
      files: [{path: web.yaml, from: web-new.yaml}]
    open: web.yaml
    diagram: {show: scheduling, of: deploy/web}
    goals:
      - id: both-updated
        cel: 'size(pods) == 2 && deploy["web"].status.readyReplicas == 2 && pods.all(p, p.spec.containers[0].image == "nginx:1.31")'
      - id: rule-kept
        cel: 'size(deploy["web"].spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution) > 0'
    hints:
      - {id: allow-one-missing}
      - id: rule-removed
        when: 'deployments.exists(d, d.metadata.name == "web" && !has(d.spec.template.spec.affinity))'
    wait: 25s
  - id: raise-the-priority
    subject: {show: placement, of: deploy/checkout, path: fit, fields: [requests, priority, verdicts], numbers: [preempted, replaced, scheduled]}
    setup:
      files: [checkout.yaml]
      run: ['kubectl delete deployment web --ignore-not-found']
      apply: [batch.yaml]
      until: 'deploy["batch"].status.readyReplicas == 4'
    open: checkout.yaml
    diagram: {show: scheduling, of: deploy/checkout}
    goals:
      - id: checkout-runs
        outline: deploy/checkout
        cel: 'deploy["checkout"].status.readyReplicas == 1 && pods.exists(p, p.spec.priority == 1000)'
    hints:
      - {id: class-first}
    wait: 20s
  - id: your-turn
    subject: {show: placement, of: deploy/payments, path: fit, fields: [labels, taints, tolerations, verdicts], numbers: []}
    setup:
      files: [payments.yaml]
      run:
        - 'kubectl delete deployments --all'
        - 'kubectl create priorityclass high --value=1000'
      until: 'size(pods) == 0'
    open: payments.yaml
    goals:
      - id: node-is-reserved
        cel: >-
          nodes.filter(n, selects({"team": "payments"}, n)).map(n, n.metadata.name) == ["worker-1"]
          && no["worker-1"].spec.taints.exists(t, t.key == "team" && t.value == "payments" && t.effect == "NoSchedule")
      - id: only-that-node
        cel: >-
          podSpecOf(deploy["payments"]).nodeSelector["team"] == "payments"
          || podSpecOf(deploy["payments"]).affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms
          .all(t, t.matchExpressions.exists(e, e.key == "team" && e.operator == "In" && e.values == ["payments"]))
      - id: payments-run
        outline: deploy/payments
        cel: >-
          isReady(deploy["payments"], 2) && podsOf(deploy["payments"]).all(p, p.spec.nodeName == "worker-1"
          && p.spec.priorityClassName == "high" && tolerates(p, "team=payments:NoSchedule"))
    hints:
      - {id: node-commands, for: [node-is-reserved]}
      - {id: three-fields, for: [only-that-node, payments-run]}
      - id: no-toleration
        when: '!tolerates(deploy["payments"], "team=payments:NoSchedule") && no["worker-1"].spec.taints.exists(t, t.key == "team" && t.value == "payments" && t.effect == "NoSchedule")'
      - id: only-tolerates
        when: 'deployments.exists(d, d.metadata.name == "payments" && size(d.spec.template.spec.tolerations) > 0 && size(d.spec.template.spec.nodeSelector) == 0 && !has(d.spec.template.spec.affinity))'
    wait: 20s
solutions:
  as-written:
    select-a-node: ['kubectl label node worker-2 disk=ssd', {wait: 3s}, 'kubectl label node worker-2 disk-']
    taint-a-node: ['kubectl taint node worker-2 team=data:NoSchedule', 'kubectl apply -f reports.yaml']
    keep-replicas-apart: ['kubectl set image deployment/web nginx=nginx:1.31']
    finish-the-update:
      - {write: web.yaml, from: solutions/web.yaml}
      - 'kubectl apply -f web.yaml'
    raise-the-priority: ['kubectl create priorityclass high --value=1000', 'kubectl apply -f checkout.yaml']
    your-turn:
      - 'kubectl label node worker-1 team=payments'
      - 'kubectl taint node worker-1 team=payments:NoSchedule'
      - {write: payments.yaml, from: solutions/selector.yaml}
      - 'kubectl apply -f payments.yaml'
  another-way:
    select-a-node: ['kubectl label node worker-2 disk=ssd && sleep 3 && kubectl label nodes --all disk-']
    taint-a-node: ['kubectl create -f reports.yaml && kubectl taint node worker-2 team=data:NoSchedule']
    keep-replicas-apart: ['sed s/1.30/1.31/ web.yaml | kubectl apply -f -']
    finish-the-update: ['kubectl replace --force -f web.yaml']
    raise-the-priority: ['kubectl create priorityclass high --value=1000', 'kubectl create -f checkout.yaml']
    your-turn:
      - {write: payments.yaml, from: solutions/affinity.yaml}
      - 'kubectl apply -f payments.yaml'
      - 'kubectl taint node worker-1 team=payments:NoSchedule && kubectl label node worker-1 team=payments'
rejects:
  rule-removed:
    finish-the-update:
      run: ["sed '/affinity:/,/topologyKey/d' web.yaml | kubectl apply -f -"]
      fails: [both-updated, rule-kept]
      hint: rule-removed
  no-toleration:
    your-turn:
      run:
        - 'kubectl label node worker-1 team=payments'
        - 'kubectl taint node worker-1 team=payments:NoSchedule'
        - {write: payments.yaml, from: solutions/selector.yaml}
        - "sed '/tolerations:/,/effect/d' payments.yaml | kubectl apply -f -"
      fails: [payments-run]
      hint: no-toleration
  only-tolerates:
    your-turn:
      run:
        - 'kubectl taint node worker-1 team=payments:NoSchedule'
        - {write: payments.yaml, from: solutions/selector.yaml}
        - "sed '/nodeSelector:/,/team: payments/d' payments.yaml | kubectl apply -f -"
      fails: [node-is-reserved, only-that-node, payments-run]
      hint: only-tolerates
