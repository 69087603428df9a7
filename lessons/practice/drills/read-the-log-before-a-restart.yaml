minutes: 1
lesson: logs-and-events
bullets: [A2.4, D3.4]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  code: {from: 410, to: 490}
apply:
  - kind: Pod
    metadata: {name: __app__}
    spec:
      volumes: [{name: data, emptyDir: {}}]
      containers:
        - name: main
          image: busybox:1.36
          command:
            - sh
            - -c
            - 'echo Started; test -e /data/ran && sleep infinity; touch /data/ran; echo FATAL: error __code__; exit 1'
          volumeMounts: [{name: data, mountPath: /data}]
until: po["__app__"].status.containerStatuses[0].restartCount == 1 && po["__app__"].status.containerStatuses[0].ready
title:
  en: Read the log of a crashed container
  zh: 查看崩溃容器的日志
text:
  en: The container of the Pod `__app__` crashed once and was restarted. Save the log of the crashed container in `~/crash.log`.
  zh: Pod `__app__` 的容器崩溃过一次，随后被重启。把崩溃的那个容器的日志保存到 `~/crash.log`。
wait: 15s
goals:
  - id: log
    points: 1
    cel: >-
      lines(files["crash.log"]).exists(l, l.endsWith("FATAL: error __code__")) &&
      lines(files["crash.log"]).exists(l, l.endsWith("Started"))
    en: '`crash.log` has the lines `Started` and `FATAL: error __code__`'
    zh: '`crash.log` 中有 `Started` 和 `FATAL: error __code__` 这两行'
explanation:
  en: '`kubectl logs POD` shows only the log of the current container. `--previous` shows the log of the one before the last restart.'
  zh: '`kubectl logs POD` 只显示当前容器的日志。加上 `--previous` 可以查看最近一次重启之前那个容器的日志。'
solutions:
  previous:
    - kubectl logs __app__ --previous > ~/crash.log
  short:
    - kubectl logs -p pod/__app__ -c main | tee crash.log
wrong:
  current:
    points: 0
    run:
      - kubectl logs __app__ > crash.log
  described:
    points: 0
    run:
      - kubectl describe pod __app__ > crash.log
undo:
  - rm crash.log
