minutes: 1
lesson: what-is-kubernetes
version: 1.37
random: by-purpose
vary:
  old: [shop, blog, wiki, forum]
  kept: [mail, search, chat]
apply:
  - kind: Pod
    metadata: {name: old-__old__}
    spec: {containers: [{name: main, image: nginx:1.30}]}
  - kind: Pod
    metadata: {name: __kept__}
    spec: {containers: [{name: main, image: nginx:1.30}]}
until: po["old-__old__"].status.phase == "Running" && po["__kept__"].status.phase == "Running"
title:
  en: Find and delete a Pod
  zh: 查找并删除 Pod
text:
  en: Delete the Pod whose name starts with `old`. Keep the other Pod.
  zh: 删除名称以 `old` 开头的 Pod，保留另一个 Pod。
wait: 15s
goals:
  - id: kept
    points: 0
    cel: isReady(po["__kept__"]) && po["__kept__"].metadata.uid == start.po["__kept__"].metadata.uid
    en: The original Pod `__kept__` is still running
    zh: 原来的 Pod `__kept__` 仍在运行
  - id: deleted
    points: 1
    needs:
      - kept
    error:
      kind: Pod
      metadata:
        name: old-__old__
    en: The Pod `old-__old__` is deleted
    zh: Pod `old-__old__` 已删除
explanation:
  en: '`kubectl get pods` lists the names of the Pods. `kubectl delete pod NAME` deletes one of them.'
  zh: '`kubectl get pods` 列出各个 Pod 的名称。`kubectl delete pod NAME` 删除其中一个。'
solutions:
  name:
    - kubectl get pods
    - kubectl delete pod old-__old__
  pipe:
    - kubectl delete $(kubectl get pods -o name | grep old-)
wrong:
  all:
    points: 0
    run:
      - kubectl delete pods --all
undo:
  - kubectl run old-__old__ --image=nginx:1.30
