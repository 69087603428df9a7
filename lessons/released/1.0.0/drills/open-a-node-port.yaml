# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  port: {from: 30010, to: 30090}
wait: '15s'
editions:
  task/1:
  - {id: port, points: 1, assert: {kind: Service, metadata: {name: __app__}, spec: {selector: {app: __app__}, ports: [{nodePort: __port__, targetPort: 80}]}}, en: 'The Service `__app__` forwards the node port `__port__` to its Pods', zh: 'Service `__app__` 把节点端口 `__port__` 转发到它的 Pod'}
  task/2:
  - {id: answers, points: 0, request: {to: 'http://control-plane:__port__', from: machine/laptop}, en: 'A request through the Service `__app__` succeeds', zh: '通过 Service `__app__` 发送的请求能够成功'}
  - {id: port, points: 1, needs: [answers], cel: 'svc["__app__"].spec.ports.exists(p, p.nodePort == __port__ && p.protocol == "TCP" && portOf(deploy["__app__"], p.targetPort) == 80) && isReady(deploy["__app__"]) && selects(svc["__app__"].spec.selector, deploy["__app__"].spec.template) && svc["__app__"].spec.externalTrafficPolicy != "Local"', en: 'On every node, the Service `__app__` forwards the node port `__port__` to its Pods', zh: 'Service `__app__` 在每个节点上都把节点端口 `__port__` 转发到它的 Pod'}
