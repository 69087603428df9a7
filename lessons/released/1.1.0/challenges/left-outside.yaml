# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 2 && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', holdFor: '4s', en: '`web` is ready: `2/2`', zh: '`web` 已就绪：`2/2`', enFail: '', zhFail: ''}
  - {id: newcomers, about: cause, cel: 'changes(start.deploy["web"], ["**.metadata", "spec.replicas", "**.ports", "**.initialDelaySeconds", "**.periodSeconds", "**.timeoutSeconds", "**.failureThreshold"]) != [] && podsOf(deploy["web"]).exists(p, !(p.metadata.name in start.po) && isReady(p))', en: 'Newly created Pods become ready, too', zh: '新建的 Pod 也能就绪', enFail: '', zhFail: ''}
  - {id: safeguards, forbid: [safeguards], en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  - {id: serves, request: {to: svc/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', enFail: '', zhFail: ''}
