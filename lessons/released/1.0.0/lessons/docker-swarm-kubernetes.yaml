# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
names:
  plain: 'dockerContainers.filter(c, c.name == "web" && c.machine != "laptop").size()'
  tasks: 'dockerContainers.filter(c, c.name.startsWith("web.") && "com.docker.swarm.task.id" in c.labels).size()'
  exposed: 'pods.filter(p, p.metadata.name.startsWith("web-") && p.spec.nodeName == "worker-2").size()'
  serving: 'pods.filter(p, p.metadata.name.startsWith("web-") && p.status.containerStatuses.exists(c, c.ready) && machines[p.spec.nodeName].isOn).size()'
  shopTasks: 'dockerContainers.filter(c, c.name.startsWith("shop.") && "com.docker.swarm.task.id" in c.labels).size()'
editions:
  run-with-docker/1:
  - {id: three-containers, cel: 'plain == 3', en: 'Each of the three machines runs a container named `web`', zh: '三台机器各运行一个名为 `web` 的容器'}
  lose-a-machine/1:
  - {id: off-for-a-while, eventually: '!machines["worker-2"].isOn', holdFor: '20s', en: '`worker-2` has been off for 20 seconds', zh: '`worker-2` 已关机 20 秒', enFail: 'It must stay off for the whole 20 seconds. If you powered it on sooner, power it off again.', zhFail: '它必须连续关机 20 秒。如果提前开了机，请再次断电。'}
  - {id: back-again, needs: [off-for-a-while], cel: 'plain == 3 && machines["worker-2"].isOn', en: '`worker-2` is on again, and three containers run', zh: '`worker-2` 已重新开机，三个容器都在运行', enFail: 'After the 20 seconds, power it on. It needs about ten seconds to boot.', zhFail: '等满 20 秒再开机。启动大约需要十秒。'}
  form-a-swarm/1:
  - {id: manager-runs, cel: '"swarm-manager" in machines["control-plane"].daemons', en: '`control-plane` is a Swarm manager', zh: '`control-plane` 是 Swarm 的管理节点'}
  - {id: workers-joined, cel: '["worker-1", "worker-2"].all(m, "swarm-agent" in machines[m].daemons && !("swarm-manager" in machines[m].daemons)) && !("swarm-agent" in machines["laptop"].daemons)', en: '`worker-1` and `worker-2` have joined as workers, and your laptop has not', zh: '`worker-1` 和 `worker-2` 已作为工作节点加入，你的笔记本电脑没有加入', enFail: '`ssh control-plane docker node ls` lists the machines that have joined.', zhFail: '`ssh control-plane docker node ls` 会列出已加入的机器。'}
  run-with-swarm/1:
  - {id: three-tasks, cel: 'tasks == 3', en: 'The service `web` has 3 running tasks', zh: '服务 `web` 有 3 个正在运行的任务'}
  run-with-kubernetes/1:
  - {id: three-pods, cel: 'deploy["web"].status.readyReplicas == 3 && deploy["web"].spec.template.spec.containers[0].image.endsWith("nginx:1.30")', en: 'The Deployment `web` has 3 ready Pods with `nginx:1.30`', zh: 'Deployment `web` 有 3 个运行 `nginx:1.30` 的就绪 Pod'}
  - {id: count-the-pods, needs: [three-pods], answer: {type: number, cel: 'answer == exposed'}, en: 'How many of its Pods run on `worker-2`?', zh: '它有几个 Pod 运行在 `worker-2` 上？', enFail: 'Look at the column `NODE` of `kubectl get pods -o wide`.', zhFail: '看 `kubectl get pods -o wide` 的 `NODE` 一列。'}
  compare-recovery/1:
  - {id: stays-off, cel: '!machines["worker-2"].isOn', en: '`worker-2` is off', zh: '`worker-2` 已关机'}
  - {id: swarm-recovered, needs: [stays-off], cel: 'tasks >= 3', holdFor: '1s', en: 'Swarm has 3 tasks on the other machines', zh: 'Swarm 在其他机器上有 3 个任务'}
  - {id: kubernetes-recovered, needs: [stays-off], cel: 'serving >= 3', en: 'Kubernetes has 3 ready Pods on `worker-1`', zh: 'Kubernetes 在 `worker-1` 上有 3 个就绪的 Pod', enFail: 'Pods that are listed on `worker-2` do not run, whatever their status says. Replacing them takes almost six minutes.', zhFail: '列在 `worker-2` 上的 Pod 无论显示什么状态，实际上都没有运行。替换它们需要将近六分钟。'}
  move-the-shop/1:
  - {id: same-in-kubernetes, cel: 'deploy["shop"].spec.replicas == 2 && deploy["shop"].status.readyReplicas == 2 && deploy["shop"].spec.template.spec.containers[0].image.contains("nginx:1.31")', en: 'The Deployment `shop` is ready, with the service''s image and number of copies', zh: 'Deployment `shop` 已就绪，镜像和份数与原来的服务相同', enFail: 'Compare `kubectl get deployments -o wide` with the Swarm service.', zhFail: '把 `kubectl get deployments -o wide` 的输出与 Swarm 服务对照一下。'}
  - {id: gone-from-swarm, cel: 'shopTasks == 0 && tasks >= 3', holdFor: '10s', en: 'For 10 seconds, Swarm has run no task of `shop`, and `web` is unchanged', zh: 'Swarm 已连续 10 秒没有运行 `shop` 的任务，且 `web` 保持不变', enFail: 'Stop only `shop`, and then wait for ten seconds.', zhFail: '只停掉 `shop`，然后等十秒。'}
  - {id: no-gap, always: 'shopTasks > 0 || deploy["shop"].status.readyReplicas > 0', en: 'At least one copy of `shop` runs at all times', zh: '任何时刻都至少有一份 `shop` 在运行', enFail: 'For a moment, neither system ran the shop. Press *Restart this step*.', zhFail: '有一段时间，两个系统都没有运行商店。请点“重做这一步”。'}
  move-the-shop/2:
  - {id: same-in-kubernetes, cel: 'isReady(deploy["shop"], 2) && containerOf(deploy["shop"]).image == "nginx:1.31"', en: 'The Deployment `shop` is ready, with the service''s image and number of copies', zh: 'Deployment `shop` 已就绪，镜像和份数与原来的服务相同', enFail: 'Compare `kubectl get deployments -o wide` with the Swarm service.', zhFail: '把 `kubectl get deployments -o wide` 的输出与 Swarm 服务对照一下。'}
  - {id: gone-from-swarm, cel: 'shopTasks == 0 && (tasks == 3 || tasks == start.tasks) && dockerContainers.all(c, !c.name.startsWith("web.") || start.dockerContainers.exists(s, s.name.startsWith("web.") && s.image == c.image)) && changes(start.deployments.filter(d, d.metadata.name == "web")) == []', holdFor: '10s', en: 'For 10 seconds, Swarm has run no task of `shop`, and `web` is unchanged', zh: 'Swarm 已连续 10 秒没有运行 `shop` 的任务，且 `web` 保持不变', enFail: 'Stop only `shop`, and then wait for ten seconds.', zhFail: '只停掉 `shop`，然后等十秒。'}
  - no-gap
  - {id: shop-answers, request: {to: deploy/shop, port: 80}, en: 'A Pod of `shop` answers a request', zh: '`shop` 的 Pod 能响应请求', enFail: 'nginx itself must run in the container. It listens on port 80.', zhFail: '容器里必须运行 nginx 本身。它监听 80 端口。'}
