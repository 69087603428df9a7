minutes: 1
lesson: your-first-pod
version: 1.37
random: by-purpose
vary:
  pod: [shop, blog, wiki, forum]
  port: {from: 7100, to: 7900}
apply:
  - kind: Pod
    metadata: {name: __pod__}
    spec:
      containers:
        - name: main
          image: busybox:1.36
          command: [sh, -c, echo Starting; echo Listening on port __port__; sleep infinity]
until: po["__pod__"].status.phase == "Running"
title:
  en: Read the log of a Pod
  zh: 查看 Pod 的日志
text:
  en: The program in the Pod `__pod__` printed a port number when it started. Save that number with `echo NUMBER > ~/port.txt`.
  zh: Pod `__pod__` 中的程序在启动时输出了一个端口号。用 `echo NUMBER > ~/port.txt` 保存这个数字。
wait: 15s
goals:
  - id: port
    points: 1
    cel: files["port.txt"].trim() == "__port__"
    en: '`port.txt` contains `__port__`'
    zh: '`port.txt` 的内容是 `__port__`'
explanation:
  en: '`kubectl logs NAME` prints what the program in a Pod wrote. Unlike `kubectl get`, it takes the name without the word `pod` before it.'
  zh: '`kubectl logs NAME` 显示 Pod 中程序的输出。与 `kubectl get` 不同，名称前面不用写 `pod`。'
solutions:
  logs:
    - kubectl logs __pod__
    - echo __port__ > ~/port.txt
  pipe:
    - kubectl logs pod/__pod__ | awk '/port/ {print $4}' > port.txt
wrong:
  extra-word:
    points: 0
    run:
      - kubectl logs pod __pod__ > port.txt
undo:
  - rm port.txt
