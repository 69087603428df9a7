minutes: 1
lesson: canary-and-blue-green
bullets: [D2.1]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  version: [{old: blue, new: green}, {old: green, new: blue}, {old: v1, new: v2}]
apply:
  - kind: Pod
    metadata:
      name: __app__-__version.old__
      labels: {app: __app__, version: __version.old__}
    spec: {containers: [{name: main, image: nginx:1.30}]}
  - kind: Pod
    metadata:
      name: __app__-__version.new__
      labels: {app: __app__, version: __version.new__}
    spec: {containers: [{name: main, image: nginx:1.30}]}
  - kind: Service
    metadata: {name: __app__}
    spec: {selector: {app: __app__, version: __version.old__}, ports: [{port: 80}]}
until: size(pods.filter(p, p.status.phase == "Running")) == 2
title:
  en: Switch traffic to a new version
  zh: 把流量切换到新版本
text:
  en: Make the Service `__app__` send all traffic to version `__version.new__` of the application. Leave the old version running.
  zh: 让 Service `__app__` 把全部流量发往应用的 `__version.new__` 版本，旧版本保持运行。
wait: 15s
goals:
  - id: kept
    points: 0
    cel: >-
      isReady(po["__app__-__version.old__"]) && po["__app__-__version.old__"].metadata.labels.version == "__version.old__" &&
      isReady(po["__app__-__version.new__"]) && po["__app__-__version.new__"].metadata.labels.version == "__version.new__"
    en: Both versions are still running, each with its own label `version`
    zh: 两个版本都仍在运行，且各自的 `version` 标签不变
  - id: answers
    points: 0
    request: {to: svc/__app__, port: 80, from: machine/control-plane}
    en: A request through the Service `__app__` succeeds
    zh: 通过 Service `__app__` 发送的请求能够成功
  - id: selector
    points: 1
    needs:
      - kept
      - answers
    cel: >-
      selects(svc["__app__"].spec.selector, po["__app__-__version.new__"]) &&
      !selects(svc["__app__"].spec.selector, po["__app__-__version.old__"]) &&
      svc["__app__"].spec.ports.exists(p, p.port == 80 && p.protocol == "TCP" && p.targetPort == 80)
    en: The Service `__app__` forwards port `80` only to the Pod with `version=__version.new__`
    zh: Service `__app__` 只把 `80` 端口转发到带有 `version=__version.new__` 的 Pod
explanation:
  en: '`kubectl set selector service NAME app=APP,version=VERSION` switches all new connections at once. The old version keeps running, so the same command can switch back.'
  zh: '`kubectl set selector service NAME app=APP,version=VERSION` 一次切换所有新连接。旧版本仍在运行，所以用同一条命令就能切换回去。'
solutions:
  selector:
    - kubectl get pods --show-labels
    - kubectl set selector service __app__ app=__app__,version=__version.new__
  patch:
    - kubectl patch service __app__ -p '{"spec":{"selector":{"version":"__version.new__"}}}'
wrong:
  old-deleted:
    points: 0
    run:
      - kubectl set selector service __app__ app=__app__
      - kubectl delete pod __app__-__version.old__
  only-on-its-node:
    points: 0
    run:
      - kubectl patch service __app__ -p '{"spec":{"selector":{"version":"__version.new__"},"internalTrafficPolicy":"Local"}}'
undo:
  - kubectl set selector service __app__ app=__app__,version=__version.old__
