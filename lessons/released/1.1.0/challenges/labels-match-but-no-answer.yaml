# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: port-reaches-the-shop, about: cause, cel: '[allDeployments.byName("shop", "web")].all(web, isReady(web) && allServices.exists(s, s.metadata.namespace == "shop" && selects(s.spec.selector, web.spec.template) && s.spec.ports.exists(p, p.nodePort == 30080 && p.protocol == "TCP" && portOf(web, p.targetPort) == 80)))', en: 'Port 30080 of the nodes forwards to the team''s Pods', zh: '节点的 30080 端口转发到这个团队的 Pod', enFail: '', zhFail: ''}
  - {id: answers, request: {to: 'http://worker-1:30080', body: 'Welcome to nginx'}, en: '`worker-1:30080` serves their welcome page', zh: '`worker-1:30080` 能返回它们的欢迎页', enFail: '', zhFail: ''}
