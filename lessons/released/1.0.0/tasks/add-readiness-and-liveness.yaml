# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [games, arcade, league]
  app: [lobby, scores, matches]
  port: [8080, 8081, 9090]
  delay: {from: 3, to: 7}
  period: [15, 20, 30]
  failures: [2, 4, 5]
wait: '30s'
editions:
  task/1:
  - {id: readiness, points: 3, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{readinessProbe: {httpGet: {path: '/ready'}, initialDelaySeconds: __delay__, periodSeconds: 5}}]}}}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}, en: 'A readiness probe gets `/ready` after __delay__ seconds and then every 5 seconds, and the new Pod passes it on the port `__port__`', zh: '就绪探针在 __delay__ 秒后开始，每 5 秒请求一次 `/ready`，新的 Pod 在端口 `__port__` 上通过了检查'}
  - {id: liveness-port, points: 0, cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers.exists(c, string(c.livenessProbe.tcpSocket.port) == "__port__" || c.ports.exists(p, p.containerPort == __port__ && p.name == string(c.livenessProbe.tcpSocket.port)))', en: 'A liveness probe connects to the TCP port `__port__`', zh: '存活探针连接 TCP 端口 `__port__`'}
  - {id: liveness, points: 2, needs: [liveness-port], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{livenessProbe: {periodSeconds: __period__, failureThreshold: __failures__}}]}}}}, en: 'The liveness probe runs every __period__ seconds, with a `failureThreshold` of __failures__', zh: '存活探针每 __period__ 秒执行一次，`failureThreshold` 为 __failures__'}
  task/2:
  - {id: readiness-port, points: 0, cel: 'portOf(allDeployments.byName("__ns__", "__app__"), containerOf(allDeployments.byName("__ns__", "__app__")).readinessProbe.httpGet.port) == __port__', en: 'A readiness probe sends an HTTP GET to the port `__port__`', zh: '就绪探针向端口 `__port__` 发送 HTTP GET 请求'}
  - {id: readiness, points: 3, needs: [readiness-port], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{readinessProbe: {httpGet: {path: '/ready'}, initialDelaySeconds: __delay__, periodSeconds: 5}}]}}}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}, en: 'A readiness probe gets `/ready` after __delay__ seconds and then every 5 seconds, and the new Pod passes it', zh: '就绪探针在 __delay__ 秒后开始，每 5 秒请求一次 `/ready`，新的 Pod 通过了检查'}
  - liveness-port
  - liveness
