# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  payments: 'pods.filter(p, p.metadata.labels["app"] == "payments" && p.status.phase == "Running")'
editions:
  filter-and-score/1:
  - {id: web-has-a-node, cel: 'po["web"].spec.nodeName != ""', en: 'The Pod `web` has a node', zh: 'Pod `web` 有了节点', enFail: 'Apply `web.yaml`.', zhFail: '请应用 `web.yaml`。'}
  bind-by-hand/1:
  - {id: manual-is-bound, cel: 'po["manual"].spec.nodeName == "control-plane"', holdFor: '10s', en: '`manual` has been on `control-plane` for 10 seconds', zh: '`manual` 已在 `control-plane` 上停留 10 秒', enFail: 'Send the file with the node''s name in it, and wait.', zhFail: '请写入节点名，发送这个文件，然后稍等。'}
  no-node-fits/1:
  - {id: cache-waits, eventually: 'po["cache"].spec.nodeName == ""', holdFor: '15s', en: '`cache` has had no node for 15 seconds', zh: '`cache` 已有 15 秒没有节点', enFail: 'Apply `cache.yaml`, and wait. Do not label a node yet.', zhFail: '请应用 `cache.yaml` 并等待，先不要给节点加标签。'}
  change-the-cluster/1:
  - {id: cache-has-a-node, cel: 'po["cache"].spec.nodeName == "worker-2"', en: '`cache` is bound to `worker-2`', zh: '`cache` 已绑定到 `worker-2`', enFail: '`worker-2` needs the label `disk=ssd`.', zhFail: '`worker-2` 需要 `disk=ssd` 标签。'}
  make-room/1:
  - {id: checkout-has-a-node, cel: 'po["checkout"].spec.nodeName != ""', en: '`checkout` has a node', zh: '`checkout` 有了节点', enFail: 'Apply `checkout.yaml`, and wait about 30 seconds.', zhFail: '请应用 `checkout.yaml`，并等待大约 30 秒。'}
  your-turn/1:
  - {id: payments-runs, cel: 'payments.spec.containers[0].resources.requests["cpu"] == "800m" && deploy["payments"].spec.template.spec.nodeName == "" && payments.spec.schedulerName == "default-scheduler"', en: 'The scheduler has placed a `payments` Pod that requests `800m`, and it runs', zh: '调度器安排了一个请求 `800m` 的 `payments` Pod，且它正在运行', enFail: 'Not yet. Describe the newest `payments` Pod. Does it have an event from the scheduler?', zhFail: '还没有。请用 `describe` 查看最新的 `payments` Pod。它有来自调度器的事件吗？'}
  - {id: goes-first, cel: 'payments.spec.priority > 1000 && !payments.spec.priorityClassName.startsWith("system-")', en: 'It runs with a class of your own, above 1000, and can preempt `reports`', zh: '它使用你自己创建的 PriorityClass 运行，优先级高于 1000，可以抢占 `reports`', enFail: 'Not yet. Compare the priorities of the `payments` and `reports` Pods.', zhFail: '还没有。请比较 `payments` 和 `reports` 的 Pod 的优先级。'}
  - {id: reports-unchanged, cel: 'deploy["reports"].spec.replicas == 2 && deploy["reports"].spec.template == start.deploy["reports"].spec.template', en: 'The Deployment `reports` is unchanged, and has a ready Pod', zh: 'Deployment `reports` 没有被修改，且仍有就绪的 Pod', enFail: 'Undo your change to `reports`, or press *Restart this step*.', zhFail: '请撤销对 `reports` 的改动，或点“重做这一步”。'}
  your-turn/2:
  - {id: payments-runs, cel: 'isReady(deploy["payments"]) && podSpecOf(deploy["payments"]).nodeName == "" && podsOf(deploy["payments"]).all(p, p.spec.schedulerName == "default-scheduler" && quantity(containerOf(p).resources.requests["cpu"]).compareTo(quantity("800m")) == 0)', en: 'The scheduler has placed a `payments` Pod that requests `800m`, and it runs', zh: '调度器安排了一个请求 `800m` 的 `payments` Pod，且它正在运行', enFail: 'Not yet. Describe the newest `payments` Pod. Does it have an event from the scheduler?', zhFail: '还没有。请用 `describe` 查看最新的 `payments` Pod。它有来自调度器的事件吗？'}
  - {id: goes-first, cel: 'isReady(deploy["payments"]) && podsOf(deploy["payments"]).all(p, p.spec.priority > 1000 && !p.spec.priorityClassName.startsWith("system-") && priorityclasses.byName(p.spec.priorityClassName).value > priorityclasses.byName("high").value && p.spec.preemptionPolicy != "Never")', en: 'It runs with a class of your own, above 1000, and can preempt `reports`', zh: '它使用你自己创建的 PriorityClass 运行，优先级高于 1000，可以抢占 `reports`', enFail: 'Not yet. Compare the priorities of the `payments` and `reports` Pods.', zhFail: '还没有。请比较 `payments` 和 `reports` 的 Pod 的优先级。'}
  - {id: reports-unchanged, cel: 'changes(start.deploy["reports"]) == [] && deploy["reports"].status.readyReplicas >= 1', en: 'The Deployment `reports` is unchanged, and has a ready Pod', zh: 'Deployment `reports` 没有被修改，且仍有就绪的 Pod', enFail: 'Undo your change to `reports`, or press *Restart this step*.', zhFail: '请撤销对 `reports` 的改动，或点“重做这一步”。'}
