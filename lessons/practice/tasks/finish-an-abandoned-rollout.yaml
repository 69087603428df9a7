minutes: 6
lesson: a-new-coat-of-paint
bullets: [D2.2]
version: 1.37
random: by-purpose
vary:
  ns: [helpdesk, intranet, library]
  app: [frontdesk, directory, bulletin]
  ticket: { from: 310, to: 980 }
  surge: { from: 2, to: 3 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__, annotations: { kubernetes.io/change-cause: first release } }
    spec:
      replicas: 3
      strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } }
      template: { spec: { containers: [{ name: server, image: 'nginx:1.30' }] } }
run:
  - kubectl -n __ns__ rollout status deployment __app__
  - >-
    kubectl -n __ns__ patch deployment __app__ -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"monthly update"}},
    "spec":{"template":{"spec":{"containers":[{"name":"server","image":"nginx:1.81"}]}}}}'
  - sleep 10
  - kubectl -n __ns__ rollout pause deployment __app__
wait: 30s
title: { en: Finish a rollout, zh: 完成一次上线 }
text:
  en: |
    A colleague started to update the Deployment `__app__` in the namespace `__ns__`, and left before it was finished.

    - Set its rolling update to allow __surge__ extra Pods, given as an absolute number, and no unavailable ones.
    - Roll out the image `nginx:1.31` to all 3 replicas.
    - In the rollout history, the revision with that image must have the change cause `ticket __ticket__`. The two existing revisions must keep theirs.
  zh: |
    一位同事开始更新命名空间 `__ns__` 中的 Deployment `__app__`，但没有做完就离开了。

    - 设置滚动更新：允许多出 __surge__ 个 Pod（使用绝对数值），不允许有不可用的 Pod。
    - 把镜像 `nginx:1.31` 上线到全部 3 个副本。
    - 在上线历史中，使用该镜像的修订版本的变更原因必须是 `ticket __ticket__`，现有的两个修订版本必须保留各自的变更原因。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    en: Deployments
    zh: Deployment
repair: true
goals:
  - id: strategy
    about: evidence
    points: 2
    cel: >-
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.strategy.rollingUpdate.maxSurge == __surge__ &&
      string(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.strategy.rollingUpdate.maxUnavailable).replace("%", "") == "0"
    en: '`maxSurge` is __surge__, and `maxUnavailable` is 0'
    zh: '`maxSurge` 为 __surge__，`maxUnavailable` 为 0'
  - id: rolled-out
    points: 3
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec: { template: { spec: { containers: [{ image: 'nginx:1.31' }] } } }
      status: { replicas: 3, updatedReplicas: 3, readyReplicas: 3 }
    en: All 3 replicas are ready with `nginx:1.31`
    zh: 3 个副本都已就绪，镜像为 `nginx:1.31`
  - id: cause
    about: evidence
    points: 1
    assert:
      kind: ReplicaSet
      metadata:
        namespace: __ns__
        ownerReferences: [{ name: __app__ }]
        annotations: { kubernetes.io/change-cause: ticket __ticket__ }
      spec: { template: { spec: { containers: [{ image: 'nginx:1.31' }] } } }
    en: The revision with `nginx:1.31` has the change cause `ticket __ticket__`
    zh: 使用 `nginx:1.31` 的修订版本的变更原因是 `ticket __ticket__`
  - id: history
    about: side-effects
    points: 1
    needs: [cause]
    cel: >-
      start.allReplicasets.filter(r, r.metadata.namespace == "__ns__").all(r,
      allReplicasets.byName("__ns__", r.metadata.name).metadata.annotations["kubernetes.io/change-cause"] == r.metadata.annotations["kubernetes.io/change-cause"])
    en: The earlier revisions still have the causes `first release` and `monthly update`
    zh: 之前的修订版本的变更原因仍是 `first release` 和 `monthly update`
explanation:
  en: |
    The update stopped at an image that does not exist, and then the Deployment was paused. A paused Deployment accepts changes to its template, but rolls out nothing until `kubectl rollout resume`. The controller copies the annotation `kubernetes.io/change-cause` to the ReplicaSet of the current template. So change the image first and annotate afterwards, or you overwrite the previous revision's cause. Or make all changes in one `kubectl edit`: the image, the annotation, `spec.strategy` and `spec.paused`. See [Deployments](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment).
  zh: |
    这次更新因镜像不存在而卡住，随后 Deployment 被暂停。暂停的 Deployment 可以修改模板，但在执行 `kubectl rollout resume` 之前不会上线。控制器会把注解 `kubernetes.io/change-cause` 复制到当前模板对应的 ReplicaSet 上，所以要先改镜像再加注解，否则会覆盖上一个修订版本的变更原因。也可以在一次 `kubectl edit` 中同时修改镜像、注解、`spec.strategy` 和 `spec.paused`。参阅 [Deployment](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment)。
solutions:
  step-by-step:
    - k -n __ns__ describe deployment __app__
    - k -n __ns__ rollout history deployment __app__
    - &strategy k -n __ns__ patch deployment __app__ -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":__surge__,"maxUnavailable":0}}}}'
    - &image k -n __ns__ set image deployment __app__ server=nginx:1.31
    - &resume k -n __ns__ rollout resume deployment __app__
    - &cause k -n __ns__ annotate deployment __app__ kubernetes.io/change-cause='ticket __ticket__' --overwrite
  in-the-editor:
    - |
      k -n __ns__ edit deployment __app__
      :%s/nginx:1.81/nginx:1.31/
      :%s/monthly update/ticket __ticket__/
      :%s/maxSurge: .*/maxSurge: __surge__/
      :%s/maxUnavailable: .*/maxUnavailable: 0/
      :%s/paused: true/paused: false/
      :wq
  one-edit:
    - >-
      k -n __ns__ get deployment __app__ -o yaml | sed '/paused: true/d; s/nginx:1.81/nginx:1.31/; s/monthly update/ticket __ticket__/;
      s/maxSurge: 1/maxSurge: __surge__/; s/maxUnavailable: 1/maxUnavailable: 0%/' | k replace -f -
wrong:
  still-paused:
    points: 2
    run: [*strategy, *image, *cause]
  annotated-first:
    points: 4
    run: [*cause, { wait: 2s }, *image, *resume]
undo:
  - k -n __ns__ delete deployment __app__
