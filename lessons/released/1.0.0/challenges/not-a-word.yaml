# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: runs, cel: 'deploy["web"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?nginx(:.*)?$")) && deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', holdFor: '4s', en: '`web` runs nginx, and is ready: `1/1`', zh: '`web` 运行 nginx 并已就绪：`1/1`', enFail: '', zhFail: ''}
  mend/2:
  - runs
  - {id: serves, request: {to: deploy/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', enFail: '', zhFail: ''}
