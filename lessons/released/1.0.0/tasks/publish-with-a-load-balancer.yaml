# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [tickets, travel, library]
  app: [portal, kiosk, finder]
  port: [8000, 8080, 9080]
  host: {from: 242, to: 249}
wait: '15s'
editions:
  task/1:
  - {id: rest-kept, points: 0, cel: 'changes(start.allDeployments.filter(d, d.metadata.namespace == "__ns__")) == [] && changes(start.custom["IPAddressPool"]) == []', en: 'The Deployments and the address pool are unchanged', zh: 'Deployment 和地址池未被修改'}
  - {id: type, points: 0, needs: [rest-kept], assert: {kind: Service, metadata: {name: __app__-public, namespace: __ns__}, spec: {type: LoadBalancer}}, en: 'The Service `__app__-public` is of type `LoadBalancer`', zh: 'Service `__app__-public` 的类型是 `LoadBalancer`'}
  - {id: selector, points: 1, needs: [type], cel: 'selects(allServices.byName("__ns__", "__app__-public").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template) && !selects(allServices.byName("__ns__", "__app__-public").spec.selector, allDeployments.byName("__ns__", "__app__-preview").spec.template)', en: 'It selects the Pods of `__app__`, and not those of `__app__-preview`', zh: '它选中了 `__app__` 的 Pod，没有选中 `__app__-preview` 的 Pod'}
  - {id: address, points: 2, needs: [type], assert: {kind: Service, metadata: {name: __app__-public, namespace: __ns__}, status: {loadBalancer: {ingress: [{ip: 192.168.56.__host__}]}}}, en: 'MetalLB has assigned it `192.168.56.__host__`', zh: 'MetalLB 已为它分配 `192.168.56.__host__`'}
  - {id: one-port, points: 0, cel: 'allServices.byName("__ns__", "__app__-public").spec.ports.map(p, p.port) == [__port__]', en: 'Its only port is `__port__`', zh: '它只有 `__port__` 这一个端口'}
  - {id: answers, points: 2, needs: [type, one-port], run: 'curl -sS -m 5 http://$(kubectl -n __ns__ get service __app__-public -o jsonpath=''{.status.loadBalancer.ingress[0].ip}''):__port__', prints: 'Welcome to nginx', en: 'The laptop reaches the application at the load balancer''s address, on port `__port__`', zh: '笔记本电脑能通过负载均衡器的地址和端口 `__port__` 访问应用'}
  - {id: client-address, points: 1, needs: [type], assert: {kind: Service, metadata: {name: __app__-public, namespace: __ns__}, spec: {externalTrafficPolicy: Local}}, en: 'It has `externalTrafficPolicy: Local`', zh: '它设置了 `externalTrafficPolicy: Local`'}
