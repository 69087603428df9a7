# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/4:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 2 && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', holdFor: '4s', en: '`web` is ready: `2/2`', zh: '`web` 已就绪：`2/2`', enFail: '', zhFail: ''}
  - {id: serves, request: {to: deploy/web, port: 80, body: 'Welcome to nginx'}, en: '`web` serves its welcome page', zh: '`web` 能返回它的欢迎页', enFail: '', zhFail: ''}
  - {id: scheduled, about: cause, trial: ['kubectl delete pods --all -n default'], cel: 'podSpecOf(deploy["web"]).nodeName == "" && isReady(deploy["web"])', en: 'The scheduler still chooses the nodes for `web`, and new Pods need no manual change', zh: '`web` 的节点仍由调度器选择，新建的 Pod 也无需手动修改', enFail: '', zhFail: ''}
  - {id: control-plane-reserved, about: side-effects, trial: ['kubectl scale deployment web -n default --replicas=9', {wait: '5s'}], cel: 'no["control-plane"].spec.taints.exists(t, t.key == "node-role.kubernetes.io/control-plane" && t.effect == "NoSchedule") && podsOf(deploy["web"]).all(p, p.spec.nodeName != "control-plane")', en: 'The node `control-plane` stays reserved for the cluster''s own components', zh: '节点 `control-plane` 仍然只供集群自身的组件使用', enFail: '', zhFail: ''}
