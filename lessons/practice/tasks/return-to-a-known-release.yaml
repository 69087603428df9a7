minutes: 6
lesson: a-new-coat-of-paint
bullets: [A3.1]
version: 1.37
random: by-purpose
vary:
  ns: [newsroom, forum, gallery]
  app: [feed, editor, viewer]
  good: [{ tag: '1.25', revision: '2', mode: lazy }, { tag: '1.26', revision: '4', mode: eager }]
  surge: { from: 2, to: 3 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec: { replicas: 0, template: { spec: { containers: [{ image: 'nginx:1.25', env: [{ name: CACHE, value: none }] }] } } }
run:
  - sleep 1; kubectl -n __ns__ set env deployment/__app__ CACHE=lazy
  - sleep 1; kubectl -n __ns__ set image deployment/__app__ nginx=nginx:1.26
  - sleep 1; kubectl -n __ns__ set env deployment/__app__ CACHE=eager
  - sleep 1; kubectl -n __ns__ set image deployment/__app__ nginx=nginx:1.30
  - sleep 1; kubectl -n __ns__ set env deployment/__app__ CACHE=shared
  - kubectl -n __ns__ scale deployment/__app__ --replicas=3
until: 'allDeployments.exists(d, d.metadata.namespace == "__ns__" && d.status.readyReplicas == 3)'
title: { en: Return to an earlier release, zh: 回退到早先的版本 }
text:
  en: |
    The recent releases of the Deployment `__app__` in the namespace `__ns__` are faulty.

    - Find the latest revision that used the image `nginx:__good.tag__`. Write only the number that it has now, before any rollback, to `/opt/answers/revision.txt`.
    - Roll back to that revision. All 3 replicas must be ready.
    - From now on, a rolling update may add at most __surge__ extra Pods (a fixed number), and must never reduce the number of available Pods.
  zh: |
    命名空间 `__ns__` 中的 Deployment `__app__` 最近发布的几个版本都有问题。

    - 找出使用镜像 `nginx:__good.tag__` 的最后一个修订版本，只把它当前（回滚之前）的编号写入 `/opt/answers/revision.txt`。
    - 回滚到该修订版本，3 个副本必须全部就绪。
    - 今后滚动更新时，最多可以额外创建 __surge__ 个 Pod（固定数值），且可用 Pod 的数量不得减少。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    en: Deployments
    zh: Deployment
wait: 40s
repair: true
goals:
  - id: revision
    about: evidence
    points: 1
    cel: 'machines["control-plane"].files["/opt/answers/revision.txt"].trim() == "__good.revision__"'
    en: '`/opt/answers/revision.txt` has `__good.revision__`'
    zh: '`/opt/answers/revision.txt` 的内容是 `__good.revision__`'
  - id: rolled-back
    points: 2
    cel: >-
      containerOf(allDeployments.byName("__ns__", "__app__")).image == "nginx:__good.tag__"
      && envOf(allDeployments.byName("__ns__", "__app__")) == {"CACHE": "__good.mode__"}
      && isReady(allDeployments.byName("__ns__", "__app__"), 3)
      && changes(start.allDeployments.byName("__ns__", "__app__"), ["**.image", "**.env", "metadata", "spec.strategy",
      "spec.minReadySeconds", "spec.progressDeadlineSeconds", "spec.revisionHistoryLimit"]) == []
    en: Three ready replicas run the template of revision __good.revision__, with `nginx:__good.tag__` and `CACHE` set to `__good.mode__`
    zh: 三个就绪的副本运行修订版本 __good.revision__ 的模板：镜像为 `nginx:__good.tag__`，`CACHE` 为 `__good.mode__`
  - id: strategy
    about: evidence
    points: 2
    cel: >-
      string(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.strategy.rollingUpdate.maxSurge) == "__surge__"
      && string(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.strategy.rollingUpdate.maxUnavailable).replace("%", "") == "0"
    en: The rolling update has a `maxSurge` of __surge__ and a `maxUnavailable` of 0
    zh: 滚动更新的 `maxSurge` 为 __surge__，`maxUnavailable` 为 0
explanation:
  en: |
    `kubectl rollout history` lists the revisions, and with `--revision` it shows the Pod template of one.
    Two revisions used this image and differ in an environment variable, so `kubectl set image` does not restore the right one.
    A rollback gives the restored revision a new number, so note the old one first.
    The strategy is not part of the Pod template, and a rollback does not change it.
    Set it with `kubectl edit`, under `spec.strategy.rollingUpdate`.
    See [Rolling Back a Deployment](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment).
  zh: |
    `kubectl rollout history` 会列出各修订版本，加上 `--revision` 则显示某个版本的 Pod 模板。有两个修订版本使用了这个镜像，但环境变量不同，所以 `kubectl set image` 无法恢复出正确的版本。回滚后，被恢复的修订版本会得到新的编号，因此要先记下旧编号。更新策略不属于 Pod 模板，回滚不会改变它。用 `kubectl edit` 在 `spec.strategy.rollingUpdate` 下设置策略。参见[回滚 Deployment](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment)。
solutions:
  undo-to-revision:
    - k -n __ns__ rollout history deployment __app__
    - for n in 1 2 3 4 5 6; do k -n __ns__ rollout history deployment __app__ --revision=$n | grep -E 'revision|Image'; done
    - echo __good.revision__ > /opt/answers/revision.txt
    - k -n __ns__ rollout undo deployment __app__ --to-revision=__good.revision__
    - |
      k -n __ns__ edit deployment __app__
      :%s/maxSurge: .*/maxSurge: __surge__/
      :%s/maxUnavailable: .*/maxUnavailable: 0/
      :wq
  restore-by-hand:
    - printf __good.revision__ > /opt/answers/revision.txt
    - >-
      k -n __ns__ get deployment __app__ -o yaml | sed -e 's/maxSurge: .*/maxSurge: __surge__/' -e 's/maxUnavailable: .*/maxUnavailable: 0%/'
      -e s/nginx:1.30/nginx:__good.tag__/ -e 's/value: shared/value: __good.mode__/' | k replace -f -
wrong:
  image-only:
    points: 1
    run:
      - echo __good.revision__ > /opt/answers/revision.txt
      - k -n __ns__ set image deployment/__app__ nginx=nginx:__good.tag__
  new-number:
    points: 2
    run:
      - k -n __ns__ rollout undo deployment __app__ --to-revision=__good.revision__
      - echo 7 > /opt/answers/revision.txt
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":__surge__}}}}'
undo:
  - rm /opt/answers/revision.txt
  - k -n __ns__ rollout undo deployment __app__
  - k -n __ns__ patch deployment __app__ -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1}}}}'
