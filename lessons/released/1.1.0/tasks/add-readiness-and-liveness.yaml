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
  task/3:
  - {id: readiness-port, points: 0, cel: 'portOf(allDeployments.byName("__ns__", "__app__"), containerOf(allDeployments.byName("__ns__", "__app__")).readinessProbe.httpGet.port) == __port__ && containerOf(allDeployments.byName("__ns__", "__app__")).readinessProbe.httpGet.host == "" && containerOf(allDeployments.byName("__ns__", "__app__")).readinessProbe.httpGet.scheme == "HTTP"', en: 'A readiness probe sends an HTTP GET to the Pod''s port `__port__`', zh: '就绪探针向 Pod 的 `__port__` 端口发送 HTTP GET 请求'}
  - {id: rolled-out, points: 0, cel: 'isReady(allDeployments.byName("__ns__", "__app__"), 1) || allDeployments.byName("__ns__", "__app__").status.updatedReplicas == 1 && podsOf(allDeployments.byName("__ns__", "__app__")).exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0) && has(containerOf(p).livenessProbe) && [containerOf(p).livenessProbe].all(probe, !has(probe.tcpSocket) || probe.tcpSocket.host != "" || portOf(p, probe.tcpSocket.port) != __port__))', en: 'The replica is up to date, and ready unless a wrong liveness probe restarts it', zh: '副本已更新并就绪（被错误的存活探针重启的情况除外）'}
  - {id: readiness, points: 3, needs: [readiness-port, rolled-out], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{readinessProbe: {httpGet: {path: '/ready'}, initialDelaySeconds: __delay__, periodSeconds: 5}}]}}}}, en: 'A readiness probe gets `/ready` after __delay__ seconds and then every 5 seconds', zh: '就绪探针在 __delay__ 秒后开始，每 5 秒请求一次 `/ready`'}
  - {id: liveness-port, points: 0, cel: 'portOf(allDeployments.byName("__ns__", "__app__"), containerOf(allDeployments.byName("__ns__", "__app__")).livenessProbe.tcpSocket.port) == __port__ && containerOf(allDeployments.byName("__ns__", "__app__")).livenessProbe.tcpSocket.host == ""', en: 'A liveness probe connects to the Pod''s TCP port `__port__`', zh: '存活探针连接 Pod 的 TCP 端口 `__port__`'}
  - {id: liveness, points: 2, needs: [liveness-port], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{livenessProbe: {periodSeconds: __period__, failureThreshold: __failures__}}]}}}}, en: 'The liveness probe runs every __period__ seconds, with a `failureThreshold` of __failures__', zh: '存活探针每 __period__ 秒执行一次，`failureThreshold` 为 __failures__'}
