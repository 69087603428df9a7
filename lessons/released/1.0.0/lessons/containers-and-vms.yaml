# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  versions: 'files["kernels.txt"].trim().split("\n").filter(l, l.matches("^[0-9]+[.]")).size()'
editions:
  look-at-a-vm/1:
  - {id: kernel-version, answer: {type: text, cel: 'answer.matches("(?i)^(kernel: *)?(linux +)?6[.]8([.]0(-60(-generic)?)?)?$")'}, en: 'Which kernel version does `worker-1` run?', zh: '`worker-1` 的内核是什么版本？', enFail: 'Copy the version from the line `Kernel`.', zhFail: '复制 `Kernel` 那一行里的版本号。'}
  count-the-kernels/1:
  - {id: all-asked, cel: 'versions >= 3', en: 'All three containers have named their kernel', zh: '三个容器都报告了内核版本', enFail: '`kernels.txt` needs three lines from the `for` loop, one for each Pod.', zhFail: '`kernels.txt` 里要有 `for` 循环输出的三行，每个 Pod 一行。'}
  find-the-process/1:
  - {id: alpine-restarted, cel: 'po["alpine"].status.containerStatuses[0].restartCount > start.po["alpine"].status.containerStatuses[0].restartCount', en: 'The container in `alpine` has stopped and been restarted', zh: '`alpine` 里的容器停止后被重启了', enFail: '`kubectl get pods` shows no new restart for `alpine` yet.', zhFail: '`kubectl get pods` 里，`alpine` 的重启次数还没有增加。'}
  limit-memory/1:
  - {id: has-ended, cel: 'po["hungry"].status.phase == "Failed"', en: 'The Pod `hungry` has started and ended', zh: 'Pod `hungry` 启动后结束了', enFail: 'Apply the file, and wait a few seconds.', zhFail: '应用这个文件，再等几秒。'}
  - {id: which-status, answer: {type: text, cel: 'answer.matches("(?i)^OOMKilled$")'}, needs: [has-ended], en: 'What is its `STATUS` then?', zh: '这时它的 `STATUS` 是什么？', enFail: 'Copy it from `kubectl get pods`.', zhFail: '从 `kubectl get pods` 的输出里复制。'}
  keep-it-running/1:
  - {id: stays-running, cel: 'po["toolbox"].spec.containers[0].image.contains("debian") && po["toolbox"].status.containerStatuses.exists(c, c.ready)', holdFor: '5s', en: 'The Pod `toolbox` runs Debian, and keeps running', zh: 'Pod `toolbox` 运行 Debian，并且一直运行', enFail: 'It needs a command that never ends, and must then run for five seconds. Check with `kubectl get pods`.', zhFail: '它需要一条永不结束的命令，并且要连续运行五秒。可以用 `kubectl get pods` 查看。'}
  - {id: is-limited, assert: {kind: Pod, metadata: {name: toolbox}, spec: {containers: [{resources: {limits: {memory: '128Mi'}}}]}}, en: 'Its memory limit is `128Mi`', zh: '它的内存限制是 `128Mi`', enFail: 'The Pod in the cluster does not have this limit yet.', zhFail: '集群里的 Pod 还没有这个限制。'}
  keep-it-running/2:
  - {id: stays-running, cel: 'isReady(po["toolbox"]) && containerOf(po["toolbox"]).image.matches("(^|/)debian([:@]|$)") && !commandOf(po["toolbox"]).join(" ").trim().matches("sleep [0-9]{1,5}[smh]?$")', holdFor: '5s', en: 'The Pod `toolbox` runs Debian, and keeps running', zh: 'Pod `toolbox` 运行 Debian，并且一直运行', enFail: 'It needs a command that never ends, and must then run for five seconds. Check with `kubectl get pods`.', zhFail: '它需要一条永不结束的命令，并且要连续运行五秒。可以用 `kubectl get pods` 查看。'}
  - is-limited
