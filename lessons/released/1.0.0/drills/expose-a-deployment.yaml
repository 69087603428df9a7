# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  port: [8000, 8080, 9000]
wait: '15s'
editions:
  task/1:
  - {id: service, points: 1, assert: {kind: Service, metadata: {name: __app__}, spec: {selector: {app: __app__}, ports: [{port: __port__, targetPort: 80}]}}, en: 'The Service `__app__` forwards its port `__port__` to port `80` of the Pods with `app=__app__`', zh: 'Service `__app__` 把 `__port__` 端口转发到带有 `app=__app__` 的 Pod 的 `80` 端口'}
  task/2:
  - {id: answers, points: 0, request: {to: 'svc/__app__', port: __port__, from: machine/control-plane}, en: 'A request through the Service `__app__` succeeds', zh: '通过 Service `__app__` 发送的请求能够成功'}
  - {id: service, points: 1, needs: [answers], cel: 'svc["__app__"].spec.ports.exists(p, p.port == __port__ && p.protocol == "TCP" && portOf(deploy["__app__"], p.targetPort) == 80) && isReady(deploy["__app__"]) && selects(svc["__app__"].spec.selector, deploy["__app__"].spec.template) && !(svc["__app__"].spec.clusterIP in ["", "None"])', en: 'The Service `__app__` forwards TCP port `__port__` of its ClusterIP to port `80` of the Deployment''s Pods', zh: 'Service `__app__` 把 ClusterIP 的 TCP `__port__` 端口转发到该 Deployment 各 Pod 的 `80` 端口'}
