# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  web: 'pods.filter(p, size(p.metadata.ownerReferences) == 0)'
editions:
  ask-for-one/1:
  - {id: it-serves, cel: 'web.spec.containers[0].image.contains("nginx") && web.status.containerStatuses.exists(c, c.ready)', en: 'Your Pod runs nginx and is ready', zh: '你的 Pod 在运行 nginx，并且已就绪', enFail: 'After `kubectl run`, the Pod needs a few seconds to start. `kubectl get pods` shows its status.', zhFail: '执行 `kubectl run` 之后，Pod 需要几秒钟才能启动。用 `kubectl get pods` 可以查看它的状态。'}
  kill-the-program/1:
  - {id: program-died, cel: 'web.status.containerStatuses.exists(c, has(c.state.terminated) || has(c.lastState.terminated))', en: 'nginx has stopped', zh: 'nginx 停止过'}
  - {id: quiet-again, cel: 'web.status.containerStatuses.exists(c, c.ready && c.restartCount > 0)', en: 'The cluster has reacted', zh: '集群作出了反应', enFail: 'After nginx stops, wait a few seconds.', zhFail: 'nginx 停止后，再等几秒钟。'}
  kill-the-sleeper/1:
  - {id: sleeper-died, cel: 'events.exists(e, e.reason == "SandboxChanged" && e.involvedObject.uid == web.metadata.uid && !(e in start.events))', en: 'The pause container was killed', zh: 'pause 容器被终止了'}
  - {id: all-quiet, cel: 'web.status.containerStatuses[0].ready && events.exists(e, e.reason == "SandboxChanged" && !(e in start.events) && web.status.containerStatuses[0].state.running.startedAt >= e.lastTimestamp)', en: 'The Pod is ready again', zh: 'Pod 重新就绪', enFail: 'After you kill the pause container, this can take about 20 seconds.', zhFail: '终止 pause 容器后，可能要等 20 秒左右。'}
  strike-it-off/1:
  - {id: it-is-deleted, cel: 'start.pods.exists(s, !pods.exists(p, p.metadata.uid == s.metadata.uid))', en: 'The Pod is deleted', zh: 'Pod 已删除', enFail: 'The Pod still exists.', zhFail: 'Pod 还在。'}
  find-the-cause/1:
  - {id: read-the-log, history: {used: ['kubectl logs']}, en: 'You have read the log of `db`', zh: '查看了 `db` 的日志', enFail: 'Type `kubectl logs` and the name of the Pod.', zhFail: '输入 `kubectl logs`，后面跟上 Pod 的名称。'}
  - {id: which-variable, answer: {type: text, cel: 'answer.matches("(?i)^POSTGRES_PASSWORD(=.*)?$")'}, en: 'Which variable must be set?', zh: '必须设置哪个变量？', enFail: 'Copy the name that follows “You must specify” in the log.', zhFail: '填写日志里 “You must specify” 后面的那个名称。'}
  your-turn/1:
  - {id: file-is-fixed, cel: 'fromYaml(files["orders.yaml"]).exists(d, d.spec.containers.exists(c, c.image.matches("(^|/)mysql:8[.]4$") && c.env.exists(e, e.name == "MYSQL_ROOT_PASSWORD" && e.value == "practice")))', en: '`orders.yaml` is fixed', zh: '`orders.yaml` 已修好', enFail: 'The file needs the right image, and the password in the variable that MySQL asks for.', zhFail: '文件里的镜像要正确，密码要写在 MySQL 要求的变量里。'}
  - {id: orders-runs, cel: 'po["orders"].spec.containers.exists(c, c.image.matches("(^|/)mysql:8[.]4$") && c.env.exists(e, e.name == "MYSQL_ROOT_PASSWORD" && e.value == "practice")) && po["orders"].status.containerStatuses.all(c, c.ready) && size(po["orders"].status.containerStatuses) > 0', en: 'The Pod `orders` runs, with that password', zh: 'Pod `orders` 带着这个密码在运行', enFail: '`kubectl get pods` shows its status. If it does not run, look at its events or its log. If it does, check the password.', zhFail: '用 `kubectl get pods` 查看状态。如果没有运行，请看它的事件或日志；如果已经运行，请检查密码。'}
  your-turn/2:
  - {id: file-is-fixed, cel: 'fromYaml(files["orders.yaml"]).exists(d, d.metadata.name == "orders" && d.spec.containers.exists(c, c.image.matches("(^|/)mysql:8[.]4$") && envOf(d, c.name)["MYSQL_ROOT_PASSWORD"] == "practice"))', en: '`orders.yaml` is fixed', zh: '`orders.yaml` 已修好', enFail: 'The file needs the right image, and the password in the variable that MySQL asks for.', zhFail: '文件里的镜像要正确，密码要写在 MySQL 要求的变量里。'}
  - {id: orders-runs, cel: 'isReady(po["orders"]) && po["orders"].spec.containers.exists(c, c.image.matches("(^|/)mysql:8[.]4$") && (c.command + c.args).join(" ").matches("^$|^--|mysqld") && runningContainersOf(po["orders"]).exists(r, r.name == c.name && r.env["MYSQL_ROOT_PASSWORD"] == "practice"))', en: 'The Pod `orders` runs, with that password', zh: 'Pod `orders` 带着这个密码在运行', enFail: '`kubectl get pods` shows its status. If it does not run, look at its events or its log. If it does, check the password.', zhFail: '用 `kubectl get pods` 查看状态。如果没有运行，请看它的事件或日志；如果已经运行，请检查密码。'}
