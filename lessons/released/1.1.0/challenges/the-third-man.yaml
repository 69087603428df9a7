# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 3 && deploy["web"].status.replicas == 3 && deploy["web"].status.updatedReplicas == 3 && deploy["web"].status.readyReplicas == 3', holdFor: '4s', en: '`web` is ready: `3/3`', zh: '`web` 已就绪：`3/3`', enFail: '', zhFail: ''}
  - {id: serves, request: {to: deploy/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', enFail: '', zhFail: ''}
  - {id: unedited-pods, about: cause, forbid: [edited-pod], en: 'No Pod was changed by hand, so new Pods will behave the same', zh: '没有 Pod 被手动修改，新建的 Pod 也会有同样的表现', enFail: '', zhFail: ''}
