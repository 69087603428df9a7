minutes: 1
lesson: a-new-coat-of-paint
bullets: [A3.1, D2.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  tag: ['1.26', '1.30', '1.31']
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec: {template: {spec: {containers: [{image: nginx:__tag__, name: nginx}]}}}
run:
  - kubectl rollout status deployment/__app__
  - kubectl set image deployment/__app__ nginx=nginx:lastest
until: size(pods) == 2
title:
  en: Roll back a Deployment
  zh: 回滚 Deployment
text:
  en: The latest rollout of the Deployment `__app__` is stuck. Return to the previous revision.
  zh: Deployment `__app__` 最近一次上线卡住了。请回滚到上一个修订版本。
wait: 15s
goals:
  - id: image
    points: 1
    cel: >-
      podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:__tag__"] &&
      isReady(deploy["__app__"])
    en: '`__app__` is rolled out with the image `nginx:__tag__` again'
    zh: '`__app__` 已恢复为镜像 `nginx:__tag__` 并完成上线'
explanation:
  en: '`kubectl rollout undo deployment/NAME` restores the Pod template of the previous revision. Deleting the stuck Pod does not help, because its replacement has the same image.'
  zh: '`kubectl rollout undo deployment/NAME` 恢复上一个修订版本的 Pod 模板。删除卡住的 Pod 没有用，因为新建的 Pod 仍使用同一个镜像。'
solutions:
  rollback:
    - kubectl rollout undo deployment/__app__
  set-image:
    - kubectl set image deployment/__app__ nginx=nginx:__tag__
wrong:
  restarted:
    points: 0
    run:
      - kubectl rollout restart deployment/__app__
undo:
  - kubectl rollout undo deployment/__app__
