minutes: 1
lesson: containers-and-vms
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  file: [kernel, release, version]
apply:
  - kind: Pod
    metadata: {name: __app__}
    spec:
      containers: [{name: main, image: busybox:1.36, command: [sh, -c, sleep infinity]}]
until: po["__app__"].status.phase == "Running"
title:
  en: Find the kernel that a container uses
  zh: 查看容器使用的内核
text:
  en: Write the release number of the Linux kernel that the Pod `__app__` uses to `~/__file__.txt`.
  zh: 把 Pod `__app__` 所用 Linux 内核的版本号写入 `~/__file__.txt`。
wait: 15s
goals:
  - id: answer
    points: 1
    cel: files["__file__.txt"].trim() == no[po["__app__"].spec.nodeName].status.nodeInfo.kernelVersion
    en: '`__file__.txt` contains the kernel release of the node that runs `__app__`'
    zh: '`__file__.txt` 的内容是 `__app__` 所在节点的内核版本号'
explanation:
  en: '`kubectl exec POD -- uname -r` prints the release of the kernel. It is the kernel of the node, because a container has none of its own.'
  zh: '`kubectl exec POD -- uname -r` 输出内核的版本号。这就是节点的内核，因为容器没有自己的内核。'
solutions:
  exec:
    - kubectl exec __app__ -- uname -r > ~/__file__.txt
  node:
    - kubectl get node worker-1 -o jsonpath='{.status.nodeInfo.kernelVersion}' > __file__.txt
wrong:
  name-only:
    points: 0
    run:
      - kubectl exec __app__ -- uname > __file__.txt
undo:
  - rm __file__.txt
