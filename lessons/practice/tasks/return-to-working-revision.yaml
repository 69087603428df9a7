minutes: 6
lesson: a-new-coat-of-paint
bullets: [D2.2]
version: 1.37
random: by-purpose
vary:
  ns: [payments, wallet, refunds]
  app: [gateway, terminal, receipts]
  surge: [2, 3]
  queue: [orders-v2, main-v2, intake-v2]
  revision: [{ good: 2, bad: 3, last: 4 }, { good: 3, bad: 4, last: 5 }, { good: 4, bad: 5, last: 6 }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 3
      template: { spec: { containers: [{ image: 'nginx:1.30', env: [{ name: QUEUE, value: legacy }] }] } }
run:
  - kubectl -n __ns__ rollout status deployment __app__
  - >-
    for n in $(seq 3 __revision.good__); do kubectl -n __ns__ set env deployment __app__ QUEUE=legacy-$n;
    kubectl -n __ns__ rollout status deployment __app__; done
  - kubectl -n __ns__ set env deployment __app__ QUEUE=__queue__
  - kubectl -n __ns__ rollout status deployment __app__
  - >-
    kubectl -n __ns__ patch deployment __app__ -p
    '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.31-rc","env":[{"name":"QUEUE","value":"trial"}]}]}}}}'
  - sleep 3
  - kubectl -n __ns__ set image deployment __app__ nginx=nginx:1.31-rc2
  - sleep 5
wait: 30s
title: { en: Recover from a failed release, zh: 从失败的发布中恢复 }
text:
  en: |
    The rollout of the Deployment `__app__` in the namespace `__ns__` does not finish.

    - Find the most recent revision that worked. Write only its number, as it is before you change anything, to `/opt/answers/revision.txt`.
    - Roll back to that revision, without deleting the Deployment. All 3 replicas must be up to date and ready.
    - Set its rolling update to allow __surge__ extra Pods and no unavailable ones. Use absolute numbers, not percentages.
  zh: |
    命名空间 `__ns__` 中，Deployment `__app__` 的上线一直无法完成。

    - 找出最近一个能正常工作的修订版本，把它在你做任何修改之前的编号写入 `/opt/answers/revision.txt`，只写数字。
    - 回滚到该修订版本，不要删除 Deployment。3 个副本都必须已更新并就绪。
    - 设置滚动更新：允许多出 __surge__ 个 Pod，不允许有不可用的 Pod。请使用绝对数值，不要使用百分比。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    en: Deployments
    zh: Deployment
repair: true
goals:
  - id: number
    about: evidence
    points: 1
    cel: machines["control-plane"].files["/opt/answers/revision.txt"].trim() == "__revision.good__"
    en: '`/opt/answers/revision.txt` contains `__revision.good__`'
    zh: '`/opt/answers/revision.txt` 的内容是 `__revision.good__`'
  - id: same-deployment
    about: side-effects
    points: 0
    cel: >-
      allDeployments.byName("__ns__", "__app__").metadata.uid == start.allDeployments.byName("__ns__", "__app__").metadata.uid &&
      changes(start.allDeployments.byName("__ns__", "__app__"), ["**.containers[nginx].image", "**.env[QUEUE]", "**.metadata",
      "spec.strategy", "spec.replicas", "spec.paused", "spec.minReadySeconds", "spec.progressDeadlineSeconds", "spec.revisionHistoryLimit"]) == []
    en: The Deployment was not deleted, and its Pods have no setting that revision __revision.good__ lacks
    zh: Deployment 未被删除，其 Pod 也没有修订版本 __revision.good__ 之外的设置
  - id: rolled-back
    points: 3
    needs: [same-deployment]
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec: { template: { spec: { containers: [{ image: 'nginx:1.30', env: [{ name: QUEUE, value: __queue__ }] }] } } }
      status: { replicas: 3, updatedReplicas: 3, readyReplicas: 3 }
    en: Three ready replicas run the template of revision __revision.good__, with `nginx:1.30` and `QUEUE` set to `__queue__`
    zh: 三个就绪的副本使用修订版本 __revision.good__ 的模板：镜像为 `nginx:1.30`，`QUEUE` 为 `__queue__`
  - id: strategy
    about: evidence
    points: 2
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec: { strategy: { rollingUpdate: { maxSurge: __surge__, maxUnavailable: 0 } } }
    en: '`maxSurge` is __surge__, and `maxUnavailable` is 0'
    zh: '`maxSurge` 为 __surge__，`maxUnavailable` 为 0'
explanation:
  en: |
    Revisions __revision.bad__ and __revision.last__ both name images that do not exist, so a plain `kubectl rollout undo` only goes to another broken revision. The ReplicaSet that still has ready Pods is the one that worked, and an annotation gives its revision. Setting the old image by hand is not enough, because revision __revision.bad__ also changed a variable. The strategy is not part of the Pod template, so a rollback does not change it. Set it with `kubectl edit`, under `spec.strategy.rollingUpdate`. See [Rolling Back a Deployment](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment).
  zh: |
    修订版本 __revision.bad__ 和 __revision.last__ 使用的镜像都不存在，所以直接执行 `kubectl rollout undo` 只会回到另一个有问题的版本。仍有就绪 Pod 的 ReplicaSet 就是能正常工作的那个，它的注解中记录了修订版本号。只把镜像改回去是不够的，因为修订版本 __revision.bad__ 还改了一个环境变量。更新策略不属于 Pod 模板，回滚不会改变它。用 `kubectl edit` 在 `spec.strategy.rollingUpdate` 下设置策略。参见[回滚 Deployment](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment)。
solutions:
  roll-back:
    - k -n __ns__ describe replicasets | grep -E '^Name:|revision:|Image:|Pods Status:'
    - echo __revision.good__ > /opt/answers/revision.txt
    - k -n __ns__ rollout undo deployment __app__ --to-revision=__revision.good__
    - |
      k -n __ns__ edit deployment __app__
      :%s/maxSurge: .*/maxSurge: __surge__/
      :%s/maxUnavailable: .*/maxUnavailable: 0/
      :wq
    - k -n __ns__ rollout status deployment __app__
  replace:
    - printf __revision.good__ > /opt/answers/revision.txt
    - >-
      k -n __ns__ get deployment __app__ -o yaml |
      sed 's/1.31-rc2/1.30/; s/trial/__queue__/; s/maxSurge: .*/maxSurge: __surge__/; s/maxUnavailable: .*/maxUnavailable: 0/' | k replace -f -
wrong:
  one-step-back:
    points: 2
    run:
      - echo __revision.bad__ > /opt/answers/revision.txt
      - k -n __ns__ rollout undo deployment __app__
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":__surge__,"maxUnavailable":0}}}}'
  only-the-image:
    points: 1
    run:
      - echo __revision.good__ > /opt/answers/revision.txt
      - k -n __ns__ set image deployment __app__ nginx=nginx:1.30
undo:
  - rm /opt/answers/revision.txt
  - k -n __ns__ delete deployment __app__
