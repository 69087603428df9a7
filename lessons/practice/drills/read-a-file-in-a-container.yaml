minutes: 1
lesson: exec-and-debug
bullets: [D3.5]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  file: [build, release, host]
apply:
  - kind: Pod
    metadata: {name: __app__}
    spec:
      containers:
        - name: main
          image: busybox:1.36
          command: [sh, -c, hostname -i > /tmp/__file__; sleep infinity]
until: po["__app__"].status.phase == "Running"
title:
  en: Read a file in a container
  zh: 读取容器中的文件
text:
  en: Save the content of the file `/tmp/__file__` of the Pod `__app__` in `~/__file__.txt` on your laptop.
  zh: 把 Pod `__app__` 中文件 `/tmp/__file__` 的内容保存到笔记本电脑上的 `~/__file__.txt`。
wait: 15s
goals:
  - id: copy
    points: 1
    cel: files["__file__.txt"].trim() == po["__app__"].status.podIP
    en: '`__file__.txt` has the content of `/tmp/__file__` in the Pod'
    zh: '`__file__.txt` 的内容与 Pod 中的 `/tmp/__file__` 相同'
explanation:
  en: '`kubectl exec POD -- cat FILE` runs `cat` in the container. The shell on your laptop handles the `>` after it, so the output is saved there.'
  zh: '`kubectl exec POD -- cat FILE` 在容器中运行 `cat`。后面的 `>` 由笔记本电脑上的 Shell 处理，所以输出保存在本机。'
solutions:
  exec:
    - kubectl exec __app__ -- cat /tmp/__file__ > ~/__file__.txt
  copy:
    - kubectl cp __app__:/tmp/__file__ __file__.txt
wrong:
  in-the-container:
    points: 0
    run:
      - kubectl exec __app__ -- sh -c 'cat /tmp/__file__ > __file__.txt'
undo:
  - rm __file__.txt
