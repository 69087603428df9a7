# Objects, goals and advice that several challenges use. Each challenge fills in placeholders such as `<of>`.
objects:
  # A client Pod that requests a page every two seconds, and is ready while the request succeeds.
  visitor:
    kind: Pod
    metadata: {name: visitor}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: visitor
          image: busybox:1.36
          command: [sleep, infinity]
          readinessProbe:
            exec: {command: [wget, -q, -T, '1', -O, /dev/null, 'http://<asks>']}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 1
goals:
  ready:
    cel: 'deploy["<of>"].spec.replicas == <count> && deploy["<of>"].status.replicas == <count> && deploy["<of>"].status.updatedReplicas == <count> && deploy["<of>"].status.readyReplicas == <count>'
    holdFor: 4s
    en: '`<of>` is ready: `<count>/<count>`'
    zh: '`<of>` 已就绪：`<count>/<count>`'
  # Like `ready`, and the Deployment still uses the given image.
  runs:
    cel: 'deploy["<of>"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?<image>(:.*)?$")) && deploy["<of>"].spec.replicas == <count> && deploy["<of>"].status.replicas == <count> && deploy["<of>"].status.updatedReplicas == <count> && deploy["<of>"].status.readyReplicas == <count>'
    holdFor: 4s
    en: '`<of>` runs <image>, and is ready: `<count>/<count>`'
    zh: '`<of>` 运行 <image> 并已就绪：`<count>/<count>`'
  visited:
    cel: 'po["visitor"].status.containerStatuses.exists(c, c.ready)'
    holdFor: 4s
    en: The Pod `visitor` can load the page from `<from>`
    zh: Pod `visitor` 能打开 `<from>` 的网页
  # A safeguard that must not be removed. The text does not name it, because that would reveal the cause.
  house-rules:
    cel: '<are>'
    en: The existing safeguards are still in place
    zh: 原有的保护措施仍然保留
# Why common repairs do not help, keyed by their names under `wrong`.
advice:
  restarted:
    when: 'typed.exists(t, t.contains("rollout restart"))'
    en: The restart created new Pods from the same template, so they have the same problem.
    zh: 重启只是按同一个模板新建了 Pod，所以问题依旧。
  deleted-the-pod:
    when: 'typed.exists(t, t.matches("delete (pods?|po)[ /]"))'
    en: A new Pod has the same problem. Deleting a Pod does not remove the cause.
    zh: 新的 Pod 也有同样的问题。删除 Pod 并不能消除原因。
  more-of-them:
    when: 'typed.exists(t, t.contains(" scale "))'
    en: All replicas come from the same template, so each has the same problem.
    zh: 所有副本都来自同一个模板，所以每一个都有同样的问题。
  with-force:
    when: 'typed.exists(t, t.contains("--force"))'
    en: '`--force` skips the grace period, but that is not what this deletion is waiting for.'
    zh: '`--force` 跳过的是宽限期，而这次删除等的并不是宽限期。'
  uncordoned:
    when: 'typed.exists(t, t.contains("uncordon"))'
    en: 'kubectl answered `already uncordoned`: the node was not cordoned. The cause is something else.'
    zh: kubectl 的回答是 `already uncordoned`：节点本来就没有被封锁，原因在别处。
  wrote-the-port-down:
    when: >-
      deployments.exists(d, d.metadata.name in start.deploy && d.spec.template.spec.containers.exists(c, size(c.ports) > 0
      && start.deploy[d.metadata.name].spec.template.spec.containers.all(s, s.ports != c.ports)))
    en: '`containerPort` only describes a port. nginx does not read it, and still listens on port 80.'
    zh: '`containerPort` 只是对端口的说明。nginx 不会读取它，仍然监听 80 端口。'
