# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [support, partners, library]
  app: [helpdesk, directory, calendar]
  name: [web, http-main, public]
  port: {from: 30210, to: 30290}
wait: '30s'
editions:
  task/3:
  - {id: named-port, points: 2, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{name: server, ports: [{name: __name__, containerPort: 8080, protocol: TCP}]}, {name: metrics, ports: [{name: metrics, containerPort: 9100}]}]}}}}, en: 'The container `server` declares TCP port `8080` with the name `__name__`, and the container `metrics` keeps its port', zh: '容器 `server` 声明了名为 `__name__` 的 TCP 端口 `8080`，容器 `metrics` 的端口保持不变'}
  - {id: service, points: 2, cel: 'allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__-external").map(s, s.spec.type) == ["NodePort"] && allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__-external")[0] .spec.ports.map(p, string(p.port) + " to " + string(p.targetPort)) == ["80 to __name__"]', en: 'The `NodePort` Service `__app__-external` has only the port `80`, with the `targetPort` `__name__`', zh: '`NodePort` 类型的 Service `__app__-external` 只有端口 `80`，其 `targetPort` 为 `__name__`'}
  - {id: node-port, points: 0, assert: {kind: Service, metadata: {name: __app__-external, namespace: __ns__}, spec: {ports: [{nodePort: __port__}]}}, en: 'The Service `__app__-external` has the node port `__port__`', zh: 'Service `__app__-external` 的节点端口为 `__port__`'}
  - {id: selector, points: 0, cel: 'selects(allServices.byName("__ns__", "__app__-external").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)', en: 'The Service''s selector matches the Deployment''s Pod template', zh: 'Service 的选择算符与 Deployment 的 Pod 模板匹配'}
  - {id: answers, points: 2, needs: [node-port, selector], run: "for node in control-plane worker-1 worker-2; do echo \"$node: $(curl -sS -m 3 http://$node:__port__ 2>&1)\"; done\n", values: {control-plane: 'Welcome to __app__', worker-1: 'Welcome to __app__', worker-2: 'Welcome to __app__'}, en: 'The application answers on port `__port__` of all three nodes', zh: '三个节点的 `__port__` 端口都能访问该应用'}
