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
  # The text names no safeguard, because that would reveal the cause.
  safeguards:
    forbid: [safeguards]
    en: The existing safeguards are still in place
    zh: 原有的保护措施仍然保留
  # Only for a challenge in which no valid repair changes a command.
  programs:
    forbid: [program, arguments]
    en: The existing containers keep their programs and arguments
    zh: 原有容器的程序和参数保持不变
  # Combines `safeguards` and `programs`.
  intact:
    forbid: [safeguards, program, arguments]
    en: The existing programs, their arguments and all safeguards are still in place
    zh: 原有的程序、参数和保护措施都仍然保留
  # For a safeguard that `forbid` cannot express.
  own-safeguard:
    about: side-effects
    cel: '<if>'
    en: The existing safeguards are still in place
    zh: 原有的保护措施仍然保留
  same-visitor:
    about: side-effects
    cel: 'changes(start.po["visitor"], ["metadata"]) == []'
    en: '`visitor` is unchanged'
    zh: '`visitor` 保持不变'
  # For a Service and a Deployment that have the same name.
  same-server:
    about: side-effects
    cel: >-
      podSpecOf(deploy["<of>"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["<of>"]).image.split(":")[0])
      && selects(svc["<of>"].spec.selector, deploy["<of>"].spec.template) && deploy["<of>"].spec.replicas > 0
      && podsSelectedBy(svc["<of>"]).all(p, podsOf(deploy["<of>"]).exists(own, own.metadata.uid == p.metadata.uid))
    holdFor: 4s
    en: No other application or Pod answers in place of `<of>`
    zh: 没有别的应用或 Pod 代替 `<of>` 应答
  # A running Pod's image and resources can be changed, but its replacement comes from the template.
  unedited-pods:
    about: cause
    forbid: [edited-pod]
    en: No Pod was changed by hand, so new Pods will behave the same
    zh: 没有 Pod 被手动修改，新建的 Pod 也会有同样的表现
  # For a workaround that is lost when a Pod is replaced.
  new-pods-work:
    about: cause
    trial: ['kubectl delete pods --all -n default']
    cel: 'isReady(deploy["<of>"])'
    holdFor: 20s
    en: The repair also works for new Pods
    zh: 修复对新建的 Pod 同样有效
  # The same for a challenge with `visitor`.
  new-visitor-works:
    about: cause
    trial:
      - kubectl delete pods -n default --field-selector metadata.name!=visitor
      - kubectl get pod visitor -n default -o yaml | kubectl replace --force -f -
    cel: 'isReady(po["visitor"])'
    holdFor: 40s
    en: The repair also works for new Pods
    zh: 修复对新建的 Pod 同样有效
  serves:
    request: {to: '<kind>/<of>', port: 80, body: Welcome to nginx}
    en: '`<of>` serves its welcome page'
    zh: '`<of>` 能返回它的欢迎页'
  # No built-in challenge uses the goals below. Teachers' challenges do, so they must not change.
  new-pods:
    about: cause
    cel: '<if>'
    en: The repair also works for new Pods
    zh: 修复对新建的 Pod 同样有效
  house-rules:
    cel: '<are>'
    en: The existing safeguards are still in place
    zh: 原有的保护措施仍然保留
  same-program:
    cel: >-
      podSpecOf(start.deploy["<of>"]).containers.all(s, podSpecOf(deploy["<of>"]).containers.exists(c,
      c.image.split(":")[0] == s.image.split(":")[0] && c.command + c.args == s.command + s.args))
    en: '`<of>` still runs the same program, with the same arguments'
    zh: '`<of>` 运行的程序和参数保持不变'
  matches-template:
    cel: >-
      !isReady(deploy["<of>"]) || podsOf(deploy["<of>"]).all(p, podSpecOf(deploy["<of>"]).containers.all(c,
      containerOf(p, c.name).image == c.image && [containerOf(p, c.name).resources].all(r,
      c.resources.limits.all(k, r.limits[k] == c.resources.limits[k]) && c.resources.requests.all(k, r.requests[k] == c.resources.requests[k])
      && (size(limitranges) > 0 || r.requests.all(k, k in c.resources.requests || k in c.resources.limits)))))
    en: The Pods of `<of>` were not changed by hand, so new Pods will behave the same
    zh: '`<of>` 的 Pod 没有被手动修改，新建的 Pod 也会有同样的表现'
  same-client-and-server:
    cel: >-
      changes(start.po["visitor"], ["metadata"]) == []
      && podSpecOf(deploy["<of>"]).containers.exists(c, c.image.split(":")[0] == containerOf(start.deploy["<of>"]).image.split(":")[0])
      && selects(svc["<of>"].spec.selector, deploy["<of>"].spec.template) && deploy["<of>"].spec.replicas > 0
      && podsSelectedBy(svc["<of>"]).all(p, podsOf(deploy["<of>"]).exists(own, own.metadata.uid == p.metadata.uid))
    holdFor: 4s
    en: '`visitor` is unchanged, and no other application or Pod answers in place of `<of>`'
    zh: '`visitor` 保持不变，也没有别的应用或 Pod 代替 `<of>` 应答'
  lasts:
    cel: 'isReady(po["visitor"]) && (<if>)'
    en: The repair also works for new Pods
    zh: 修复对新建的 Pod 同样有效
  full-name:
    request: {to: 'http://<of>.default.svc.cluster.local', from: pod/visitor}
    en: '`visitor` can also load `http://<of>.default.svc.cluster.local`'
    zh: '`visitor` 也能打开 `http://<of>.default.svc.cluster.local`'
# Why common repairs do not help, keyed by their names under `wrong`.
advice:
  restarted:
    when: 'typed.exists(t, t.contains("rollout restart"))'
    en: A restart only replaces Pods with new ones from the template. It helps only if you have already fixed the cause.
    zh: 重启只是按模板换一批新的 Pod。只有先消除了原因，重启才有用。
  deleted-the-pod:
    when: 'typed.exists(t, t.matches("delete (pods?|po)[ /]"))'
    en: Deleting a Pod does not remove the cause. Unless you have fixed that, a new Pod has the same problem.
    zh: 删除 Pod 并不能消除原因。只要原因还在，新的 Pod 就会有同样的问题。
  more-of-them:
    when: 'typed.exists(t, t.contains(" scale "))'
    en: The number of replicas is not the cause, so scaling alone does not fix this.
    zh: 原因不在副本数量，所以只靠扩缩容解决不了问题。
  with-force:
    when: 'typed.exists(t, t.contains("--force"))'
    en: '`--force` skips the grace period, but that is not what this deletion is waiting for.'
    zh: '`--force` 跳过的是宽限期，而这次删除等的并不是宽限期。'
  uncordoned:
    when: 'typed.exists(t, t.contains("uncordon"))'
    en: No node was cordoned when the problem began. The cause is something else.
    zh: 问题出现时并没有节点被封锁，原因在别处。
  wrote-the-port-down:
    when: >-
      deployments.exists(d, d.metadata.name in start.deploy && d.spec.template.spec.containers.exists(c, size(c.ports) > 0
      && start.deploy[d.metadata.name].spec.template.spec.containers.all(s, s.ports != c.ports)))
    en: '`containerPort` only describes a port. nginx does not read it, and listens on port 80 unless its own configuration names another.'
    zh: '`containerPort` 只是对端口的说明。nginx 不会读取它；只要它自己的配置没有指定别的端口，就仍然监听 80 端口。'
  only-sleeps:
    when: >-
      deployments.exists(d, d.metadata.name in start.deploy
      && podSpecOf(d).containers.exists(c, (c.command + c.args).join(" ").matches("^(sh -c )?(sleep [a-z0-9]+|tail -f /dev/null)$")))
    en: The container now stays up, but it no longer runs the application. That helps you to look inside, but it is not a repair.
    zh: 容器现在不再退出，但它也不再运行应用了。这样便于进入容器排查，却不算修复。
  changed-the-visitor:
    when: 'pods.exists(p, p.metadata.name == "visitor" && !has(p.metadata.deletionTimestamp)) && changes(start.po["visitor"], ["metadata"]) != []'
    en: '`visitor` only shows the problem, and other clients have it too. Create it again from the original `visitor.yaml`.'
    zh: '`visitor` 只是让问题显现出来，其他客户端也有同样的问题。请用原来的 `visitor.yaml` 重新创建它。'
  resized-the-pod:
    when: 'pods.exists(p, p.metadata.name in start.po && p.spec.containers.map(c, c.resources) != start.po[p.metadata.name].spec.containers.map(c, c.resources))'
    en: You resized an existing Pod. A new Pod comes from the Deployment's template, so make the change there.
    zh: 你调整的是现有 Pod 的资源。新的 Pod 来自 Deployment 的模板，所以要修改模板。
  edited-hosts:
    when: 'typed.exists(t, t.matches("(>|tee ).*/etc/hosts"))'
    en: A line in `/etc/hosts` helps only this Pod, and is lost with it. Find out why the DNS lookup fails.
    zh: '`/etc/hosts` 里的记录只对这个 Pod 有效，也会随它一起消失。请查明 DNS 查询为什么失败。'
  another-image:
    when: >-
      deployments.exists(d, d.metadata.name in start.deploy
      && containerOf(d).image.split(":")[0] != containerOf(start.deploy[d.metadata.name]).image.split(":")[0])
    en: The image is not the cause, and the team needs the original one. Put it back.
    zh: 原因不在镜像，而且团队需要原来的镜像。请把它改回去。
