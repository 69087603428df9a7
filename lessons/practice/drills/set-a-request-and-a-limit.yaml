minutes: 1
lesson: requests-and-limits
bullets: [A3.5, D4.4, D4.3]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  cpu: [50, 100, 150, 200]
  memory: [128, 192, 256]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec: {template: {spec: {containers: [{image: nginx:1.30, name: nginx}]}}}
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Set a request and a limit
  zh: 设置请求和限制
text:
  en: Give the container of the Deployment `__app__` a CPU request of `__cpu__m` and a memory limit of `__memory__Mi`.
  zh: 为 Deployment `__app__` 的容器设置 `__cpu__m` 的 CPU 请求和 `__memory__Mi` 的内存限制。
wait: 15s
goals:
  - id: rolled-out
    points: 0
    cel: >-
      podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:1.30"] &&
      isReady(deploy["__app__"])
    en: '`__app__` is rolled out, and still has one container, with the same image'
    zh: '`__app__` 已完成上线，仍然只有一个容器，且镜像不变'
  - id: request
    points: 1
    assert:
      kind: Deployment
      metadata: {name: __app__}
      spec: {template: {spec: {containers: [{resources: {requests: {cpu: __cpu__m}}}]}}}
    en: The container requests `__cpu__m` of CPU
    zh: 容器的 CPU 请求是 `__cpu__m`
  - id: limit
    points: 1
    needs: [rolled-out]
    assert:
      kind: Deployment
      metadata: {name: __app__}
      spec:
        template: {spec: {containers: [{resources: {limits: {memory: __memory__Mi}}}]}}
    en: The container has a memory limit of `__memory__Mi`
    zh: 容器的内存限制是 `__memory__Mi`
explanation:
  en: '`kubectl set resources deployment NAME --requests=cpu=AMOUNT --limits=memory=AMOUNT` changes the Pod template. The scheduler reserves the request, and the kernel enforces the limit.'
  zh: '`kubectl set resources deployment NAME --requests=cpu=AMOUNT --limits=memory=AMOUNT` 会修改 Pod 模板。调度器按请求预留资源，内核负责执行限制。'
solutions:
  set:
    - kubectl set resources deployment __app__ --requests=cpu=__cpu__m --limits=memory=__memory__Mi
  patch:
    - kubectl patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/resources","value":{"requests":{"cpu":"__cpu__m"},"limits":{"memory":"__memory__Mi"}}}]'
wrong:
  two-requests:
    points: 1
    run:
      - kubectl set resources deployment __app__ --requests=cpu=__cpu__m,memory=__memory__Mi
  paused:
    points: 1
    run:
      - kubectl rollout pause deployment/__app__
      - kubectl set resources deployment __app__ --requests=cpu=__cpu__m --limits=memory=__memory__Mi
undo:
  - kubectl rollout undo deployment/__app__
