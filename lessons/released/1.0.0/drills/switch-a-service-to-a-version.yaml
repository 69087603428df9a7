# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  version: [{old: blue, new: green}, {old: green, new: blue}, {old: v1, new: v2}]
wait: '15s'
editions:
  task/1:
  - {id: kept, points: 0, cel: 'po["__app__-__version.old__"].status.phase == "Running"', en: 'The old version is still running', zh: '旧版本仍在运行'}
  - {id: selector, points: 1, needs: [kept], cel: 'svc["__app__"].spec.selector.version == "__version.new__" && svc["__app__"].spec.selector.all(k, svc["__app__"].spec.selector[k] == po["__app__-__version.new__"].metadata.labels[k])', en: 'The Service `__app__` selects only the Pod with `version=__version.new__`', zh: 'Service `__app__` 只选中带有 `version=__version.new__` 的 Pod'}
  task/2:
  - {id: kept, points: 0, cel: 'isReady(po["__app__-__version.old__"]) && po["__app__-__version.old__"].metadata.labels.version == "__version.old__" && isReady(po["__app__-__version.new__"]) && po["__app__-__version.new__"].metadata.labels.version == "__version.new__"', en: 'Both versions are still running, each with its own label `version`', zh: '两个版本都仍在运行，且各自的 `version` 标签不变'}
  - {id: answers, points: 0, request: {to: 'svc/__app__', port: 80, from: machine/control-plane}, en: 'A request through the Service `__app__` succeeds', zh: '通过 Service `__app__` 发送的请求能够成功'}
  - {id: selector, points: 1, needs: [kept, answers], cel: 'selects(svc["__app__"].spec.selector, po["__app__-__version.new__"]) && !selects(svc["__app__"].spec.selector, po["__app__-__version.old__"]) && svc["__app__"].spec.ports.exists(p, p.port == 80 && p.protocol == "TCP" && p.targetPort == 80)', en: 'The Service `__app__` forwards port `80` only to the Pod with `version=__version.new__`', zh: 'Service `__app__` 只把 `80` 端口转发到带有 `version=__version.new__` 的 Pod'}
