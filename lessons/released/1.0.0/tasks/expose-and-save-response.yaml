# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [weather, climate, marine]
  app: [forecast, tides, radar]
  port: [8081, 8088, 9000]
  target: [5000, 7070, 8090]
  nodePort: {from: 30110, to: 30190}
wait: '15s'
editions:
  task/1:
  - {id: one-port, points: 0, cel: 'size(allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__-public")[0].spec.ports) == 1', en: 'The Service `__app__-public` has exactly one port', zh: 'Service `__app__-public` 正好有一个端口'}
  - {id: service, points: 2, needs: [one-port], assert: {kind: Service, metadata: {name: __app__-public, namespace: __ns__}, spec: {type: NodePort, ports: [{port: __port__, nodePort: __nodePort__}]}}, en: 'It has the type `NodePort`, the port `__port__` and the node port `__nodePort__`', zh: '它的类型为 `NodePort`，端口为 `__port__`，节点端口为 `__nodePort__`'}
  - {id: forwards, points: 2, run: 'ssh control-plane curl -sS -m 3 $(kubectl -n __ns__ get service __app__-public -o jsonpath=''{.spec.clusterIP}:{.spec.ports[0].port}'')', prints: '__app__ is served by', en: 'The Service forwards to the Pods'' port `web`, which is `__target__`', zh: 'Service 转发到 Pod 的 `web` 端口，即 `__target__`'}
  - {id: response, points: 2, cel: 'machines["control-plane"].files["/opt/answers/response.txt"].contains("__app__ is served by __app__-")', en: '`/opt/answers/response.txt` contains the response, `__app__ is served by` and the name of a Pod', zh: '`/opt/answers/response.txt` 中是响应内容：`__app__ is served by` 加上某个 Pod 的名称'}
  task/2:
  - one-port
  - service
  - {id: selector, points: 0, cel: 'selects(allServices.byName("__ns__", "__app__-public").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)', en: 'Its selector matches the Deployment''s Pod template', zh: '它的选择算符与 Deployment 的 Pod 模板匹配'}
  - {id: forwards, points: 2, needs: [selector], run: 'ssh control-plane curl -sS -m 3 $(kubectl -n __ns__ get service __app__-public -o jsonpath=''{.spec.clusterIP}:{.spec.ports[0].port}'')', prints: '__app__ is served by', en: 'The Service forwards to the Pods'' port `web`, which is `__target__`', zh: 'Service 转发到 Pod 的 `web` 端口，即 `__target__`'}
  - {id: response, points: 2, cel: 'machines["control-plane"].files["/opt/answers/response.txt"].matches("__app__ is served by __app__-[a-z0-9]+-[a-z0-9]{5}") && !machines["control-plane"].files["/opt/answers/response.txt"].contains("HTTP/1")', en: '`/opt/answers/response.txt` has the body, `__app__ is served by` and the name of a Pod, without the headers', zh: '`/opt/answers/response.txt` 中是响应体（`__app__ is served by` 加上某个 Pod 的名称），不含响应头'}
