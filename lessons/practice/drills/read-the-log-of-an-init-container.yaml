minutes: 2
lesson: init-containers-and-sidecars
bullets: [D1.3, D3.4]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  init: [prepare, setup, check]
  n: {from: 100, to: 999}
apply:
  - kind: Pod
    metadata: {name: __app__}
    spec:
      initContainers:
        - name: __init__
          image: busybox:1.36
          command: [sh, -c, echo Waiting for import __n__; sleep infinity]
      containers: [{name: main, image: nginx:1.30}]
until: po["__app__"].status.initContainerStatuses.exists(c, has(c.state.running))
title:
  en: Read the log of an init container
  zh: 查看 Init 容器的日志
text:
  en: The Pod `__app__` does not start. Save the log of the container that holds it up in `~/init.log`.
  zh: Pod `__app__` 一直没有启动。找出阻塞它的容器，把该容器的日志保存到 `~/init.log`。
wait: 15s
goals:
  - id: log
    points: 1
    cel: lines(files["init.log"]).exists(l, l.endsWith("Waiting for import __n__"))
    en: '`init.log` has the log of the init container `__init__`'
    zh: '`init.log` 中是 Init 容器 `__init__` 的日志'
explanation:
  en: The status `Init:0/1` means that an init container has not finished, and `kubectl describe pod NAME` shows its name. `kubectl logs POD -c CONTAINER` prints its log.
  zh: 状态 `Init:0/1` 表示 Init 容器还没有结束，`kubectl describe pod NAME` 会显示它的名称。`kubectl logs POD -c CONTAINER` 输出它的日志。
solutions:
  container:
    - kubectl describe pod __app__
    - kubectl logs __app__ -c __init__ > ~/init.log
  jsonpath:
    - kubectl logs __app__ -c $(kubectl get pod __app__ -o jsonpath='{.spec.initContainers[0].name}') > init.log
wrong:
  main-container:
    points: 0
    run:
      - kubectl logs __app__ > init.log
undo:
  - rm init.log
