minutes: 1
lesson: your-first-pod
version: 1.37
random: by-purpose
vary:
  pod: [shop, blog, wiki, forum]
  node: [{own: worker-1, other: worker-2}, {own: worker-2, other: worker-1}]
apply:
  - kind: Pod
    metadata: {name: __pod__}
    spec: {nodeName: __node.own__, containers: [{name: main, image: nginx:1.30}]}
  - kind: Pod
    metadata: {name: mail}
    spec: {nodeName: __node.other__, containers: [{name: main, image: nginx:1.30}]}
until: po["__pod__"].status.phase == "Running"
title:
  en: Find the node of a Pod
  zh: 查找 Pod 所在的节点
text:
  en: Which node runs the Pod `__pod__`? Save its name with `echo NAME > ~/node.txt`.
  zh: Pod `__pod__` 运行在哪个节点上？用 `echo NAME > ~/node.txt` 保存节点名称。
wait: 15s
goals:
  - id: node
    points: 1
    cel: files["node.txt"].trim() == "__node.own__"
    en: '`node.txt` contains `__node.own__`'
    zh: '`node.txt` 的内容是 `__node.own__`'
explanation:
  en: '`kubectl get pods -o wide` adds the IP address and the node of each Pod. `kubectl describe pod NAME` shows both too.'
  zh: '`kubectl get pods -o wide` 会多显示每个 Pod 的 IP 地址和节点。`kubectl describe pod NAME` 也会显示这两项。'
solutions:
  wide:
    - kubectl get pods -o wide
    - echo __node.own__ > ~/node.txt
  jsonpath:
    - kubectl get pod __pod__ -o jsonpath='{.spec.nodeName}' > node.txt
wrong:
  other-pod:
    points: 0
    run:
      - echo __node.other__ > node.txt
undo:
  - rm node.txt
