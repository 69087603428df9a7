title:
  en: A new release of __place__ had a bug
  zh: __place__ 的新版本有缺陷
lesson: a-new-coat-of-paint
break:
  - kubectl set image deployment/__place__ __place__=kubarium/shop:2.1
  - kubectl rollout status deployment __place__
release: {of: deployment/__place__, note: release 2.1}
fixed: >-
  __deployment__.exists(d, isReady(d)
  && podSpecOf(d).containers.all(c, !c.image.contains("shop:2.1")))
repair:
  - kubectl set image deployment/__place__ __place__=kubarium/shop:1.2
repairs:
  first-revision:
    - kubectl rollout undo deployment __place__ --to-revision=1
wrong:
  edited-pod:
    - kubectl set image pods -l app=__place__ __place__=kubarium/shop:1.2
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: A `500` comes from the program itself. Has `__place__` changed recently? Compare the ages and images.
    zh: >-
      `500` 是程序自己返回的。`__place__` 最近有变更吗？对比一下创建时间和镜像。
    look: kubectl get replicasets -o wide
  - en: Version 2.1 of `__place__` fails on every third page. Go back to `1.2`, with `kubectl set image` or `kubectl rollout undo --to-revision`.
    zh: >-
      `__place__` 的 2.1 版每三次请求就有一次失败。请用 `kubectl set image` 或 `kubectl rollout undo --to-revision` 回到 `1.2`。
    look: kubectl logs deployment/__place__ --tail=5
explanation:
  en: |-
    Version 2.1 of `__place__` failed on every third page. Its readiness probe passed, so the **rollout** completed. A Deployment never rolls back by itself.
    The log showed a panic, and `kubectl get replicasets -o wide` a release as old as the errors. Roll back first, and debug afterwards.
  zh: |-
    `__place__` 的 2.1 版每三次请求就有一次失败。它能通过就绪探针，所以**上线**顺利完成了。Deployment 从不自动回滚。
    日志里有 panic，`kubectl get replicasets -o wide` 显示新版本与错误同时出现。先回滚，再调试。
