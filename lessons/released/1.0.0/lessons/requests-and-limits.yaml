# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
names:
  blog: 'allDeployments.filter(d, d.metadata.namespace == "team")'
  reports: 'allDeployments.filter(d, d.metadata.namespace == "finance" && d.metadata.name == "reports")'
editions:
  third-replica/1:
  - {id: three-replicas, cel: 'deploy["web"].spec.replicas == 3 && size(pods) == 3', holdFor: '3s', en: '`web` has three Pods', zh: '`web` 有三个 Pod', enFail: 'Scale the Deployment to 3 replicas, and wait a moment.', zhFail: '把 Deployment 扩容到 3 个副本，再稍等片刻。'}
  lower-the-request/1:
  - {id: three-ready, cel: 'deploy["web"].status.readyReplicas == 3 && deploy["web"].status.updatedReplicas == 3 && deploy["web"].spec.template.spec.containers[0].resources.requests["cpu"] == "250m"', en: 'Three `web` Pods are ready, each with a request of `250m`', zh: '三个 `web` Pod 都已就绪，各请求 `250m`', enFail: 'Set the CPU request, and wait for the rolling update.', zhFail: '请设置 CPU 请求，然后等待滚动更新完成。'}
  exceed-the-limits/1:
  - {id: both-started, cel: '["cpu-test", "memory-test"].all(n, po[n].status.phase == "Running")', holdFor: '5s', en: 'Both Pods have started', zh: '两个 Pod 都已启动', enFail: 'Apply `stress.yaml`, and wait a few seconds.', zhFail: '请应用 `stress.yaml`，再等几秒钟。'}
  meet-a-quota/1:
  - {id: blog-exists, cel: 'blog.metadata.name == "blog"', holdFor: '3s', en: 'The Deployment `blog` exists in `team`', zh: '`team` 中有 Deployment `blog`', enFail: '`kubectl create deployment` needs the name `blog` and `-n team`. Then wait a moment.', zhFail: '`kubectl create deployment` 要带上名称 `blog` 和 `-n team`。之后请稍等片刻。'}
  set-defaults/1:
  - {id: blog-runs, cel: 'blog.status.readyReplicas > 0 && allLimitranges.exists(r, r.metadata.namespace == "team")', en: '`team` has a LimitRange, and `blog` has a ready Pod', zh: '`team` 中有 LimitRange，且 `blog` 有就绪的 Pod', enFail: 'The LimitRange from `defaults.yaml` must exist before you restart `blog` in `team`.', zhFail: '要先有 `defaults.yaml` 里的 LimitRange，再重启 `team` 里的 `blog`。'}
  your-turn/1:
  - {id: requests-are-enough, cel: 'reports.spec.template.spec.containers.exists(c, !quantity("cpu" in c.resources.requests ? c.resources.requests["cpu"] : c.resources.limits["cpu"]).isLessThan(quantity("100m")) && !quantity("memory" in c.resources.requests ? c.resources.requests["memory"] : c.resources.limits["memory"]).isLessThan(quantity("200Mi")))', en: 'Each Pod requests at least that much CPU and memory', zh: '每个 Pod 请求的 CPU 和内存都不低于要求', enFail: 'The container in the Deployment `reports` needs both values under `requests`.', zhFail: 'Deployment `reports` 中的容器需要在 `requests` 下写上这两个值。'}
  - {id: all-keep-running, cel: 'reports.status.readyReplicas == 3 && reports.status.updatedReplicas == 3', holdFor: '5s', en: 'All three Pods are ready, and keep running the team''s program', zh: '三个 Pod 都已就绪，并持续运行原来的程序', enFail: 'Not yet. If a Pod is missing, `kubectl describe replicaset -n finance --show-events` says why. Keep the image and the command.', zhFail: '还没有。如果缺少 Pod，`kubectl describe replicaset -n finance --show-events` 会说明原因。镜像和命令不要改。'}
  - {id: quota-unchanged, cel: 'allResourcequotas.exists(q, q.metadata.namespace == "finance" && q.spec.hard == {"requests.cpu": "600m", "requests.memory": "768Mi", "limits.memory": "768Mi"})', en: 'The quota is unchanged', zh: '配额没有改动', enFail: 'The quota was changed or deleted. Restore it with `kubectl apply -f finance.yaml`.', zhFail: '配额被修改或删除了。请用 `kubectl apply -f finance.yaml` 恢复它。'}
  your-turn/2:
  - requests-are-enough
  - {id: all-keep-running, cel: 'isReady(reports, 3) && podSpecOf(reports).containers.exists(c, c.image.matches("^polinux/stress(:|$)") && commandOf(reports, c.name) == ["stress", "--vm", "1", "--vm-bytes", "190M", "--vm-hang", "0"])', holdFor: '5s', en: 'All three Pods are ready, and keep running the team''s program', zh: '三个 Pod 都已就绪，并持续运行原来的程序', enFail: 'Not yet. If a Pod is missing, `kubectl describe replicaset -n finance --show-events` says why. Keep the image and the command.', zhFail: '还没有。如果缺少 Pod，`kubectl describe replicaset -n finance --show-events` 会说明原因。镜像和命令不要改。'}
  - {id: quota-unchanged, cel: 'changes(start.allResourcequotas.byName("finance", "finance")) == []', en: 'The quota is unchanged', zh: '配额没有改动', enFail: 'The quota was changed or deleted. Restore it with `kubectl apply -f finance.yaml`.', zhFail: '配额被修改或删除了。请用 `kubectl apply -f finance.yaml` 恢复它。'}
