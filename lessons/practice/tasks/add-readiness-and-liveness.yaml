minutes: 5
lesson: probes
bullets: [D3.2, A3.4]
version: 1.37
random: by-purpose
vary:
  ns: [games, arcade, league]
  app: [lobby, scores, matches]
  port: [8080, 8081, 9090]
  delay: { from: 3, to: 7 }
  period: [15, 20, 30]
  failures: [2, 4, 5]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: ConfigMap
    metadata: { name: __app__, namespace: __ns__ }
    data:
      default.conf: |
        server {
          listen __port__;
          location /ready { return 200 "ready\n"; }
          location / { root /usr/share/nginx/html; }
        }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          volumes: [{ name: config, configMap: { name: __app__ } }]
          containers:
            - { image: 'nginx:1.30', volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }
run:
  - kubectl -n __ns__ expose deployment __app__ --port=80 --target-port=__port__
  - kubectl -n __ns__ rollout status deployment __app__
wait: 30s
title: { en: Add health checks, zh: 添加健康检查 }
text:
  en: |
    Add two probes to the Deployment `__app__` in the namespace `__ns__`. Both use the port on which the application already listens.

    - A Pod receives traffic only while an HTTP GET of `/ready` succeeds. This check starts after __delay__ seconds, and repeats every 5 seconds.
    - The container is restarted when a TCP connection fails __failures__ times in a row. This check repeats every __period__ seconds.
    - The Deployment's one replica must be up to date and ready afterwards.
  zh: |
    为命名空间 `__ns__` 中的 Deployment `__app__` 添加两个探针，都使用应用当前监听的端口。

    - 只有对 `/ready` 的 HTTP GET 请求成功时，Pod 才接收流量。这项检查在 __delay__ 秒后开始，每 5 秒执行一次。
    - TCP 连接连续失败 __failures__ 次时，重启容器。这项检查每 __period__ 秒执行一次。
    - 完成后，Deployment 的唯一副本必须已更新并就绪。
docs:
  - url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
    en: Configure Liveness, Readiness and Startup Probes
    zh: 配置存活、就绪和启动探针
goals:
  - id: readiness-port
    points: 0
    cel: >-
      portOf(allDeployments.byName("__ns__", "__app__"), containerOf(allDeployments.byName("__ns__", "__app__")).readinessProbe.httpGet.port) == __port__ &&
      containerOf(allDeployments.byName("__ns__", "__app__")).readinessProbe.httpGet.host == "" &&
      containerOf(allDeployments.byName("__ns__", "__app__")).readinessProbe.httpGet.scheme == "HTTP"
    en: A readiness probe sends an HTTP GET to the Pod's port `__port__`
    zh: 就绪探针向 Pod 的 `__port__` 端口发送 HTTP GET 请求
  - id: rolled-out
    points: 0
    # A liveness probe with a wrong target costs its own points, and not these too.
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__"), 1) ||
      allDeployments.byName("__ns__", "__app__").status.updatedReplicas == 1 &&
      podsOf(allDeployments.byName("__ns__", "__app__")).exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0) &&
      has(containerOf(p).livenessProbe) && [containerOf(p).livenessProbe].all(probe,
      !has(probe.tcpSocket) || probe.tcpSocket.host != "" || portOf(p, probe.tcpSocket.port) != __port__))
    en: The replica is up to date, and ready unless a wrong liveness probe restarts it
    zh: 副本已更新并就绪（被错误的存活探针重启的情况除外）
  - id: readiness
    points: 3
    needs: [readiness-port, rolled-out]
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        template:
          spec:
            containers:
              - readinessProbe: { httpGet: { path: /ready }, initialDelaySeconds: __delay__, periodSeconds: 5 }
    en: A readiness probe gets `/ready` after __delay__ seconds and then every 5 seconds
    zh: 就绪探针在 __delay__ 秒后开始，每 5 秒请求一次 `/ready`
  - id: liveness-port
    points: 0
    cel: >-
      portOf(allDeployments.byName("__ns__", "__app__"), containerOf(allDeployments.byName("__ns__", "__app__")).livenessProbe.tcpSocket.port) == __port__ &&
      containerOf(allDeployments.byName("__ns__", "__app__")).livenessProbe.tcpSocket.host == ""
    en: A liveness probe connects to the Pod's TCP port `__port__`
    zh: 存活探针连接 Pod 的 TCP 端口 `__port__`
  - id: liveness
    points: 2
    needs: [liveness-port]
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        template:
          spec: { containers: [{ livenessProbe: { periodSeconds: __period__, failureThreshold: __failures__ } }] }
    en: The liveness probe runs every __period__ seconds, with a `failureThreshold` of __failures__
    zh: 存活探针每 __period__ 秒执行一次，`failureThreshold` 为 __failures__
explanation:
  en: |
    A readiness probe decides whether a Pod receives traffic, and a liveness probe decides whether the kubelet restarts a container. Probes go straight to the Pod, so they need the container's port `__port__`, not the Service's port `80`. Do not set `host`: the kubelet sends the probe, so `localhost` is the node. The Pod template declares no port, but the Service's `targetPort` and the ConfigMap both show it. `kubectl explain pod.spec.containers.livenessProbe` lists the fields. Open the Deployment with `kubectl edit`, and add both probes to the container, with the same indentation as `name`. See [Configure Liveness, Readiness and Startup Probes](https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/).
  zh: |
    就绪探针决定 Pod 是否接收流量，存活探针决定 kubelet 是否重启容器。探针直接访问 Pod，所以要使用容器的端口 `__port__`，而不是 Service 的端口 `80`。不要设置 `host`：探测由 kubelet 发起，`localhost` 指的是节点。Pod 模板没有声明端口，但可以从 Service 的 `targetPort` 或 ConfigMap 中查到。`kubectl explain pod.spec.containers.livenessProbe` 会列出各个字段。用 `kubectl edit` 打开 Deployment，把两个探针加到容器中，缩进与 `name` 对齐。参见[配置存活、就绪和启动探针](https://kubernetes.io/zh-cn/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/)。
solutions:
  patch:
    - k -n __ns__ describe service __app__
    - &patch |
      cat > patch.yaml <<EOF
      spec:
        template:
          spec:
            containers:
            - name: nginx
              readinessProbe:
                httpGet: {path: /ready, port: __port__}
                initialDelaySeconds: __delay__
                periodSeconds: 5
              livenessProbe:
                tcpSocket: {port: __port__}
                periodSeconds: __period__
                failureThreshold: __failures__
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
    - k -n __ns__ rollout status deployment __app__
  named-port:
    - >-
      k -n __ns__ get deployment __app__ -o json | jq '.spec.template.spec.containers[0] += {ports: [{name: "web", containerPort: __port__}],
      readinessProbe: {httpGet: {path: "/ready", port: "web"}, initialDelaySeconds: __delay__, periodSeconds: 5},
      livenessProbe: {tcpSocket: {port: "web"}, periodSeconds: __period__, failureThreshold: __failures__}}' | k replace -f -
wrong:
  service-port:
    points: 0
    run:
      - >-
        k -n __ns__ get deployment __app__ -o json | jq '.spec.template.spec.containers[0] += {
        readinessProbe: {httpGet: {path: "/ready", port: 80}, initialDelaySeconds: __delay__, periodSeconds: 5},
        livenessProbe: {tcpSocket: {port: 80}, periodSeconds: __period__, failureThreshold: __failures__}}' | k replace -f -
  default-threshold:
    points: 3
    run:
      - >-
        k -n __ns__ get deployment __app__ -o json | jq '.spec.template.spec.containers[0] += {
        readinessProbe: {httpGet: {path: "/ready", port: __port__}, initialDelaySeconds: __delay__, periodSeconds: 5},
        livenessProbe: {tcpSocket: {port: __port__}, periodSeconds: __period__}}' | k replace -f -
  probes-the-node:
    points: 3
    run:
      - >-
        k -n __ns__ get deployment __app__ -o json | jq '.spec.template.spec.containers[0] += {
        readinessProbe: {httpGet: {path: "/ready", port: __port__}, initialDelaySeconds: __delay__, periodSeconds: 5},
        livenessProbe: {tcpSocket: {host: "localhost", port: __port__}, periodSeconds: __period__, failureThreshold: __failures__}}' | k replace -f -
  still-paused:
    points: 2
    run:
      - k -n __ns__ rollout pause deployment __app__
      - *patch
      - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
undo:
  - k -n __ns__ rollout undo deployment __app__
