minutes: 7
lesson: canary-and-blue-green
bullets: [D2.1]
version: 1.37
random: by-purpose
vary:
  ns: [travel, booking, tickets]
  app: [search, offers, planner]
  split:
    - { total: 5, percent: 20, stable: 4, canary: 1 }
    - { total: 4, percent: 25, stable: 3, canary: 1 }
    - { total: 5, percent: 40, stable: 3, canary: 2 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__-stable, namespace: __ns__ }
    spec:
      replicas: __split.total__
      selector: { matchLabels: { app: __app__, track: stable } }
      template:
        metadata: { labels: { app: __app__, track: stable } }
        spec: { containers: [{ image: 'nginx:1.30' }] }
  - kind: Service
    metadata: { name: __app__, namespace: __ns__ }
    spec: { selector: { app: __app__, track: stable }, ports: [{ port: 80 }] }
run:
  - kubectl -n __ns__ rollout status deployment __app__-stable
wait: 30s
title: { en: Release a canary, zh: 金丝雀发布 }
text:
  en: |
    In the namespace `__ns__`, the Service `__app__` sends all traffic to the Deployment `__app__-stable`. A new version must be tried on part of that traffic.

    - Create a Deployment `__app__-canary` with the image `nginx:1.31`. `__app__-stable` keeps its image.
    - The two Deployments must have __split.total__ ready Pods in total.
    - The Service must send about __split.percent__% of its connections to the canary, and the rest to `__app__-stable`.
  zh: |
    在命名空间 `__ns__` 中，Service `__app__` 把全部流量发往 Deployment `__app__-stable`。现在要用一部分流量试用新版本。

    - 创建 Deployment `__app__-canary`，使用镜像 `nginx:1.31`。`__app__-stable` 的镜像保持不变。
    - 两个 Deployment 合计必须有 __split.total__ 个就绪的 Pod。
    - 该 Service 必须把约 __split.percent__% 的连接发往金丝雀版本，其余发往 `__app__-stable`。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/management/
    en: Managing Workloads
    zh: 管理工作负载
  - url: https://kubernetes.io/docs/concepts/services-networking/service/
    en: Service
    zh: 服务（Service）
goals:
  - id: canary-answers
    points: 0
    request: { to: deploy/__app__-canary, namespace: __ns__, port: 80 }
    en: The canary answers on port `80`
    zh: 金丝雀版本的 `80` 端口有响应
  - id: canary
    points: 2
    needs: [canary-answers]
    assert:
      kind: Deployment
      metadata: { name: __app__-canary, namespace: __ns__ }
      spec: { template: { spec: { containers: [{ image: 'nginx:1.31' }] } } }
      status: { replicas: __split.canary__, updatedReplicas: __split.canary__, readyReplicas: __split.canary__ }
    en: '`__app__-canary` runs `nginx:1.31` in __split.canary__ of the __split.total__ Pods'
    zh: '`__app__-canary` 有 __split.canary__ 个运行 `nginx:1.31` 的就绪 Pod'
  - id: stable
    points: 2
    assert:
      kind: Deployment
      metadata: { name: __app__-stable, namespace: __ns__ }
      spec: { template: { spec: { containers: [{ image: 'nginx:1.30' }] } } }
      status: { replicas: __split.stable__, updatedReplicas: __split.stable__, readyReplicas: __split.stable__ }
    en: '`__app__-stable` runs `nginx:1.30` in __split.stable__ of the __split.total__ Pods'
    zh: '`__app__-stable` 有 __split.stable__ 个运行 `nginx:1.30` 的就绪 Pod'
  - id: service-answers
    points: 0
    request: { to: svc/__app__, namespace: __ns__, port: 80, from: machine/control-plane }
    en: The Service still answers on port `80`
    zh: Service 的 `80` 端口仍有响应
  - id: share
    points: 3
    needs: [service-answers]
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__-canary"), __split.canary__) &&
      isReady(allDeployments.byName("__ns__", "__app__-stable"), __split.stable__) &&
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name in ["__app__-canary", "__app__-stable"]).all(d,
      selects(allServices.byName("__ns__", "__app__").spec.selector, d.spec.template) &&
      allServices.byName("__ns__", "__app__").spec.ports.exists(p, portOf(d, p.targetPort) == 80)) &&
      size(podsSelectedBy(allServices.byName("__ns__", "__app__"))) == __split.total__
    en: The Service selects both Pod templates. Of its endpoints, the canary has __split.canary__, the stable version has __split.stable__, and there are no others
    zh: Service 与两个 Pod 模板都匹配；它的端点中，金丝雀版本有 __split.canary__ 个，稳定版本有 __split.stable__ 个，没有其他端点
explanation:
  en: |
    A Service spreads connections evenly over its ready Pods, so the replica counts set the share: __split.canary__ of __split.total__ is __split.percent__%. This Service also selects `track=stable`, which excludes a canary with another `track`. Remove that key from its selector, and give the canary's Pods the label `app=__app__`. Check the endpoints before you move on. See [Canary deployments](https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments).
  zh: |
    Service 把连接平均分配给就绪的 Pod，所以流量比例由副本数决定：__split.total__ 个中的 __split.canary__ 个就是 __split.percent__%。这个 Service 的选择算符中还有 `track=stable`，`track` 取其他值的金丝雀 Pod 不会被选中。应从选择算符中删除这个键，并给金丝雀 Pod 加上标签 `app=__app__`。最后要检查端点。参见[金丝雀部署](https://kubernetes.io/zh-cn/docs/concepts/workloads/management/#canary-deployments)。
solutions:
  manifest:
    - k -n __ns__ get deployments,services -o wide
    - |
      k apply -f - <<EOF
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: __app__-canary, namespace: __ns__}
      spec:
        replicas: __split.canary__
        selector:
          matchLabels: {app: __app__, track: canary}
        template:
          metadata:
            labels: {app: __app__, track: canary}
          spec:
            containers:
            - name: nginx
              image: nginx:1.31
      EOF
    - k -n __ns__ set selector service __app__ app=__app__
    - k -n __ns__ scale deployment __app__-stable --replicas=__split.stable__
    - k -n __ns__ rollout status deployment __app__-canary
    - k -n __ns__ describe service __app__
  copy:
    - k -n __ns__ get deployment __app__-stable -o yaml | sed 's/stable/canary/; s/1.30/1.31/' | k create -f -
    - k -n __ns__ scale deployment __app__-canary --replicas=__split.canary__
    - k -n __ns__ scale deployment __app__-stable --replicas=__split.stable__
    - k -n __ns__ patch service __app__ -p '{"spec":{"selector":{"track":null}}}'
wrong:
  not-selected:
    points: 4
    run:
      - k -n __ns__ create deployment __app__-canary --image=nginx:1.31 --replicas=__split.canary__
      - k -n __ns__ scale deployment __app__-stable --replicas=__split.stable__
  stable-not-scaled:
    points: 2
    run:
      - k -n __ns__ get deployment __app__-stable -o yaml | sed 's/stable/canary/; s/1.30/1.31/' | k create -f -
      - k -n __ns__ scale deployment __app__-canary --replicas=__split.canary__
      - k -n __ns__ set selector service __app__ app=__app__
  selects-nothing:
    points: 0
    run:
      - k -n __ns__ set selector service __app__ track=canary
undo:
  - k -n __ns__ delete deployment __app__-canary
  - k -n __ns__ scale deployment __app__-stable --replicas=__split.total__
