minutes: 1
lesson: one-too-many
bullets: [A3.1, D2.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  container: [server, page, main]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec: {template: {spec: {containers: [{image: nginx:1.30, name: __container__}]}}}
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Change the image of a Deployment
  zh: 更换 Deployment 的镜像
text:
  en: Change the image of the Deployment `__app__` to `nginx:1.31`.
  zh: 把 Deployment `__app__` 的镜像改为 `nginx:1.31`。
wait: 15s
goals:
  - id: image
    points: 1
    cel: >-
      podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:1.31"] &&
      isReady(deploy["__app__"])
    en: '`__app__` is rolled out, with `nginx:1.31` as its only image'
    zh: '`__app__` 已完成上线，且只使用镜像 `nginx:1.31`'
explanation:
  en: '`kubectl set image deployment/NAME CONTAINER=IMAGE` changes the Pod template, and the Deployment replaces its Pods. `kubectl get deployments -o wide` shows the name of the container.'
  zh: '`kubectl set image deployment/NAME CONTAINER=IMAGE` 修改 Pod 模板，随后 Deployment 会替换它的 Pod。容器名称可以用 `kubectl get deployments -o wide` 查看。'
solutions:
  set-image:
    - kubectl get deployments -o wide
    - kubectl set image deployment/__app__ __container__=nginx:1.31
  replace:
    - kubectl get deployment __app__ -o yaml | sed 's/nginx:1.30/nginx:1.31/' | kubectl replace -f -
wrong:
  only-the-pod:
    points: 0
    run:
      - kubectl set image pods -l app=__app__ __container__=nginx:1.31
  second-container:
    points: 0
    run:
      - kubectl patch deployment __app__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.31"}]}}}}'
undo:
  - kubectl rollout undo deployment/__app__
