minutes: 2
lesson: it-will-not-start
bullets: [A2.4, A2.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  node: [worker-1, worker-2]
  code: {from: 100, to: 999}
host: __node__
apply:
  - kind: Pod
    metadata: {name: __app__}
    spec:
      nodeName: __node__
      restartPolicy: Never
      containers: [{name: __app__, image: busybox:1.36, command: [sh, -c, 'echo Starting; echo "fatal: error __code__" >&2; exit 1']}]
until: po["__app__"].status.phase == "Failed"
title:
  en: Read a log without kubectl
  zh: 不用 kubectl 查看日志
text:
  en: The container `__app__` has exited on `__node__`, where kubectl is not configured. Save its whole log, with the error, in `/opt/answers/__app__.log` on that node.
  zh: 容器 `__app__` 已在 `__node__` 上退出，该节点没有配置 kubectl。请把它的完整日志（包括错误信息）保存到该节点的 `/opt/answers/__app__.log`。
wait: 6s
goals:
  - id: log
    points: 1
    cel: >-
      lines(machines["__node__"].files["/opt/answers/__app__.log"]).exists(l, l.endsWith("fatal: error __code__")) &&
      lines(machines["__node__"].files["/opt/answers/__app__.log"]).exists(l, l.endsWith("Starting"))
    en: '`/opt/answers/__app__.log` has the container''s stdout and stderr'
    zh: '`/opt/answers/__app__.log` 中有容器的标准输出和标准错误'
explanation:
  en: '`crictl ps -a` also lists the containers that have exited, and `crictl logs ID` prints a log. It prints the container''s stderr to stderr, so add `2>&1` after `> FILE`.'
  zh: '`crictl ps -a` 会连已退出的容器一起列出，`crictl logs ID` 用来输出日志。它会把容器的标准错误输出到标准错误，所以要在 `> FILE` 之后加上 `2>&1`。'
solutions:
  crictl:
    - crictl ps -a
    - crictl logs $(crictl ps -a -q --name __app__) > /opt/answers/__app__.log 2>&1
  file:
    - cp /var/log/pods/*__app__*/__app__/0.log /opt/answers/__app__.log
wrong:
  only-stdout:
    points: 0
    run:
      - crictl logs $(crictl ps -a -q --name __app__) > /opt/answers/__app__.log
undo:
  - rm /opt/answers/__app__.log
