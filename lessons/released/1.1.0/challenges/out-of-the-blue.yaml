# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', holdFor: '4s', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: knows-its-colour, about: cause, cel: 'envSourcesOf(deploy["web"])["COLOUR"].startsWith("ConfigMap/settings/") && envOf(deploy["web"])["COLOUR"] == "blue" && runningContainersOf(deploy["web"]).exists(c, c.env["COLOUR"] == "blue")', en: 'The container gets `blue` from `settings`, in the variable `COLOUR`', zh: '容器的变量 `COLOUR` 从 `settings` 得到了值 `blue`', enFail: '', zhFail: ''}
