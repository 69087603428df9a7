minutes: 1
lesson: namespaces
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  ns: [billing, staging, sales, support]
apply:
  - {kind: Namespace, metadata: {name: __ns__}}
  - {kind: Namespace, metadata: {name: archive}}
  - kind: Pod
    metadata: {name: __app__, namespace: __ns__}
    spec: {containers: [{name: main, image: nginx:1.30}]}
  - kind: Pod
    metadata: {name: __app__-old, namespace: archive}
    spec: {containers: [{name: main, image: nginx:1.30}]}
until: size(allPods.filter(p, p.metadata.name.startsWith("__app__") && p.status.phase == "Running")) == 2
title:
  en: Find a Pod in any namespace
  zh: 在所有命名空间中查找 Pod
text:
  en: Which namespace has the Pod `__app__`? Write its name to `~/namespace.txt`.
  zh: Pod `__app__` 在哪个命名空间中？把命名空间的名称写入 `~/namespace.txt`。
wait: 15s
goals:
  - id: answer
    points: 1
    cel: files["namespace.txt"].trim() == "__ns__"
    en: '`namespace.txt` contains `__ns__`'
    zh: '`namespace.txt` 的内容是 `__ns__`'
explanation:
  en: '`kubectl get pods -A` lists the Pods of all namespaces, with the namespace in the first column. Without `-A` or `-n`, kubectl looks only in the current namespace.'
  zh: '`kubectl get pods -A` 列出所有命名空间中的 Pod，第一列就是命名空间。不加 `-A` 或 `-n` 时，kubectl 只查看当前命名空间。'
solutions:
  list:
    - kubectl get pods -A
    - echo __ns__ > ~/namespace.txt
  selector:
    - kubectl get pods -A --field-selector metadata.name=__app__ -o jsonpath='{.items[0].metadata.namespace}' > namespace.txt
wrong:
  similar-name:
    points: 0
    run:
      - echo archive > namespace.txt
undo:
  - rm namespace.txt
