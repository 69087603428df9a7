# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  open-a-shell/1:
  - {id: page-changed, cel: 'containers.exists(c, c.pod == "web" && c.files["/usr/share/nginx/html/index.html"].contains("closed"))', en: 'The page in the Pod `web` says `closed`', zh: 'Pod `web` 里的网页内容是 `closed`', enFail: '`/usr/share/nginx/html/index.html` in the container must contain `closed`.', zhFail: '容器里的 `/usr/share/nginx/html/index.html` 必须包含 `closed`。'}
  add-a-container/1:
  - {id: ps-has-run, cel: 'size(po["api"].spec.ephemeralContainers) > 0 && files["ps.txt"].contains("PID")', en: 'An ephemeral container has run `ps` in `api`', zh: '一个临时容器在 `api` 里执行了 `ps`', enFail: '`ps.txt` on your laptop needs the output of `kubectl debug`. `| tee ps.txt` saves it.', zhFail: '笔记本电脑上的 `ps.txt` 里要有 `kubectl debug` 的输出，`| tee ps.txt` 负责保存它。'}
  target-the-application/1:
  - {id: targeted, cel: 'po["api"].spec.ephemeralContainers.exists(c, c.targetContainerName == "server")', en: 'An ephemeral container targets `server`', zh: '有一个临时容器以 `server` 为目标', enFail: 'Use `kubectl debug` on the Pod `api`, with `--target`.', zhFail: '对 Pod `api` 执行 `kubectl debug`，并加上 `--target`。'}
  - {id: which-database, answer: {type: text, cel: 'answer.matches("^(database *= *)?db-west-2$")'}, en: 'Which database does the file name?', zh: '文件里写的是哪个数据库？', enFail: 'Copy the value after `database =`.', zhFail: '复制 `database =` 后面的值。'}
  debug-a-node/1:
  - {id: debugged-the-node, eventually: 'pods.exists(p, p.spec.nodeName == "worker-1" && p.metadata.name.startsWith("node-debugger"))', en: 'You have started a debugging Pod on `worker-1`', zh: '你在 `worker-1` 上启动了调试用的 Pod', enFail: 'Use `kubectl debug` with `node/worker-1`.', zhFail: '请对 `node/worker-1` 执行 `kubectl debug`。'}
  - {id: which-driver, answer: {type: text, cel: 'answer.matches("^(cgroupDriver: *)?systemd$")'}, en: 'What is the value of `cgroupDriver`?', zh: '`cgroupDriver` 的值是什么？', enFail: 'Copy the word after `cgroupDriver:`.', zhFail: '复制 `cgroupDriver:` 后面的单词。'}
  - {id: cleaned-up, cel: 'pods.all(p, !p.metadata.name.startsWith("node-debugger"))', needs: [debugged-the-node], en: 'The debugging Pod is deleted', zh: '调试用的 Pod 已删除', enFail: '`kubectl get pods` shows its name. It begins with `node-debugger`.', zhFail: '`kubectl get pods` 会显示它的名字，以 `node-debugger` 开头。'}
  find-the-port/1:
  - {id: inspected, cel: 'size(po["monitor"].spec.ephemeralContainers) > 0', en: 'You have added an ephemeral container to `monitor`', zh: '你给 `monitor` 添加了临时容器', enFail: 'Use `kubectl debug` on the Pod `monitor`.', zhFail: '请对 Pod `monitor` 执行 `kubectl debug`。'}
  - {id: file-fixed, cel: 'fromYaml(files["status.yaml"]).exists(d, d.kind == "Service" && d.spec.ports.exists(p, p.port == 80 && p.targetPort == 5678))', en: '`status.yaml` forwards port 80 to the program''s port', zh: '`status.yaml` 把 80 端口转发到程序的端口', enFail: 'Compare the two ports in the saved file with the port on which the program listens.', zhFail: '把保存后的文件里的两个端口，与程序实际监听的端口对照一下。'}
  - {id: service-answers, cel: 'requests.exists(r, r.service == "status" && r.status == 200)', en: 'A request to the Service `status` has succeeded', zh: '发往 Service `status` 的请求成功了', enFail: 'Apply the file, then request `http://status` from a Pod.', zhFail: '应用文件，然后从一个 Pod 里请求 `http://status`。'}
  find-the-port/2:
  - inspected
  - file-fixed
  - {id: service-answers, cel: 'svc["status"].spec.ports.exists(p, p.port == 80 && p.targetPort == 5678) && requests.exists(r, r.service == "status" && r.pod == "monitor" && r.fromNamespace != "" && r.status == 200)', en: 'A request to the Service `status` has succeeded', zh: '发往 Service `status` 的请求成功了', enFail: 'Apply the file, then request `http://status` from a Pod.', zhFail: '应用文件，然后从一个 Pod 里请求 `http://status`。'}
