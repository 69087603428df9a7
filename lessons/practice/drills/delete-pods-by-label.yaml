minutes: 1
lesson: a-pod-drifts-away
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  env: [test, staging, dev]
apply:
  - kind: Pod
    metadata: {name: web-a, labels: {app: __app__, env: __env__}}
    spec: {containers: [{name: main, image: nginx:1.30}]}
  - kind: Pod
    metadata: {name: web-b, labels: {app: __app__, env: prod}}
    spec: {containers: [{name: main, image: nginx:1.30}]}
  - kind: Pod
    metadata: {name: web-c, labels: {app: mail, env: __env__}}
    spec: {containers: [{name: main, image: nginx:1.30}]}
  - kind: Pod
    metadata: {name: web-d, labels: {app: __app__, env: __env__}}
    spec: {containers: [{name: main, image: nginx:1.30}]}
until: size(pods.filter(p, p.status.phase == "Running")) == 4
title:
  en: Delete Pods by their labels
  zh: 按标签删除 Pod
text:
  en: Delete the Pods that have both labels `app=__app__` and `env=__env__`. Keep the others.
  zh: 删除同时带有标签 `app=__app__` 和 `env=__env__` 的 Pod，保留其余的 Pod。
wait: 15s
goals:
  - id: kept
    points: 0
    cel: >-
      isReady(po["web-b"]) && po["web-b"].metadata.uid == start.po["web-b"].metadata.uid &&
      isReady(po["web-c"]) && po["web-c"].metadata.uid == start.po["web-c"].metadata.uid
    en: The original Pods `web-b` and `web-c` are still running
    zh: 原来的 Pod `web-b` 和 `web-c` 仍在运行
  - id: deleted
    points: 1
    needs:
      - kept
    cel: '!("web-a" in po) && !("web-d" in po)'
    en: The Pods that had both `app=__app__` and `env=__env__` are deleted
    zh: 原先同时带有 `app=__app__` 和 `env=__env__` 的 Pod 已删除
explanation:
  en: '`kubectl delete pods -l KEY=VALUE,KEY=VALUE` deletes the Pods that have all of these labels. Try the selector with `kubectl get pods` first.'
  zh: '`kubectl delete pods -l KEY=VALUE,KEY=VALUE` 删除同时带有这些标签的 Pod。建议先用 `kubectl get pods` 试一下选择算符。'
solutions:
  selector:
    - kubectl get pods -l app=__app__,env=__env__
    - kubectl delete pods -l app=__app__,env=__env__
  names:
    - kubectl delete pod web-a web-d
wrong:
  one-label:
    points: 0
    run:
      - kubectl delete pods -l env=__env__
  label-removed:
    points: 0
    run:
      - kubectl label pods web-a web-d env-
undo:
  - kubectl run web-a --image=nginx:1.30 -l app=__app__,env=__env__
