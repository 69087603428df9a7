# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/4:
  - {id: ready, cel: 'deploy["reports"].spec.replicas == 1 && deploy["reports"].status.replicas == 1 && deploy["reports"].status.updatedReplicas == 1 && deploy["reports"].status.readyReplicas == 1', holdFor: '4s', en: '`reports` is ready: `1/1`', zh: '`reports` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: by-name, about: side-effects, cel: 'size(podSpecOf(deploy["reports"]).hostAliases) == 0 && commandOf(deploy["reports"]) == commandOf(start.deploy["reports"]) && containerOf(deploy["reports"]).readinessProbe.exec.command.join(" ") .matches("wget .* (http://)?web([.]default([.]svc([.]cluster[.]local[.]?)?)?)?(:80)?/?$")', en: '`reports` still checks `web` by its name, with no fixed IP address', zh: '`reports` 仍然通过名字检查 `web`，没有写死 IP 地址', enFail: '', zhFail: ''}
  - {id: new-pods-work, about: cause, trial: ['kubectl delete pods --all -n default'], cel: 'isReady(deploy["reports"])', holdFor: '20s', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', enFail: '', zhFail: ''}
