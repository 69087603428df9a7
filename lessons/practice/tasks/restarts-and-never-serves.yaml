minutes: 5
lesson: probes
bullets: [D3.2]
version: 1.37
random: by-purpose
vary:
  ns: [routing, pricing, scoring]
  app: [engine, solver, ranker]
  seconds: [{ least: 90, most: 120 }, { least: 120, most: 150 }, { least: 150, most: 180 }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 2
          containers:
            - name: server
              image: kubarium/slow-start:1.0
              env: &env [{ name: START_SECONDS, value: '35' }]
              ports: [{ name: http, containerPort: 8080 }]
              livenessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 4, failureThreshold: 2 }
              readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 5 }
until: 'allPods.exists(p, p.metadata.namespace == "__ns__" && p.status.containerStatuses.exists(c, c.restartCount > 0))'
wait: 70s
title: { en: A Pod never becomes ready, zh: Pod 始终无法就绪 }
text:
  en: |
    The container of the Deployment `__app__` in the namespace `__ns__` restarts before it has served a request. Its environment and its existing probes must stay as they are.

    - Add a probe that gives the application between __seconds.least__ and __seconds.most__ seconds to start. It sends the same request as the liveness probe, every 5 seconds.
    - The Deployment's Pod must become ready without a restart.
  zh: |
    命名空间 `__ns__` 中 Deployment `__app__` 的容器还没处理任何请求就会重启。它的环境变量和现有的探针必须保持不变。

    - 添加一个探针，给应用留出 __seconds.least__ 到 __seconds.most__ 秒的启动时间。它每 5 秒发送一次与存活探针相同的请求。
    - 该 Deployment 的 Pod 必须就绪，且没有发生重启。
docs:
  - url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
    en: Configure Liveness, Readiness and Startup Probes
    zh: 配置存活、就绪和启动探针
repair: true
goals:
  - id: kept
    about: side-effects
    points: 0
    cel: >-
      containerOf(allDeployments.byName("__ns__", "__app__")).env == containerOf(start.allDeployments.byName("__ns__", "__app__")).env &&
      containerOf(allDeployments.byName("__ns__", "__app__")).livenessProbe == containerOf(start.allDeployments.byName("__ns__", "__app__")).livenessProbe &&
      containerOf(allDeployments.byName("__ns__", "__app__")).readinessProbe == containerOf(start.allDeployments.byName("__ns__", "__app__")).readinessProbe &&
      containerOf(allDeployments.byName("__ns__", "__app__")).image == containerOf(start.allDeployments.byName("__ns__", "__app__")).image &&
      commandOf(allDeployments.byName("__ns__", "__app__")) == commandOf(start.allDeployments.byName("__ns__", "__app__"))
    en: The image, the command, the environment, the liveness probe and the readiness probe are unchanged
    zh: 镜像、命令、环境变量、存活探针和就绪探针都未被修改
  - id: probe
    about: evidence
    points: 1
    cel: >-
      urlPath(containerOf(allDeployments.byName("__ns__", "__app__")).startupProbe.httpGet.path) == "/healthz" &&
      containerOf(allDeployments.byName("__ns__", "__app__")).startupProbe.httpGet.host == "" &&
      containerOf(allDeployments.byName("__ns__", "__app__")).startupProbe.httpGet.scheme == "HTTP" &&
      portOf(allDeployments.byName("__ns__", "__app__"), containerOf(allDeployments.byName("__ns__", "__app__")).startupProbe.httpGet.port) == 8080 &&
      containerOf(allDeployments.byName("__ns__", "__app__")).startupProbe.periodSeconds == 5
    en: A startup probe requests `/healthz` on the Pod's port `8080` every 5 seconds
    zh: 启动探针每 5 秒请求一次 Pod 的 `8080` 端口的 `/healthz`
  - id: time-to-start
    about: evidence
    points: 2
    cel: >-
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__").map(d, d.spec.template.spec.containers[0].startupProbe)
      .map(p, p.initialDelaySeconds + p.periodSeconds * p.failureThreshold)[0] >= __seconds.least__ &&
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__").map(d, d.spec.template.spec.containers[0].startupProbe)
      .map(p, p.initialDelaySeconds + p.periodSeconds * p.failureThreshold)[0] <= __seconds.most__
    en: The startup probe allows between __seconds.least__ and __seconds.most__ seconds
    zh: 启动探针允许的时间在 __seconds.least__ 到 __seconds.most__ 秒之间
  - id: ready
    points: 2
    needs: [kept]
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__")) &&
      podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.status.containerStatuses.all(c, c.restartCount == 0))
    en: The Pod is ready, with 0 restarts
    zh: Pod 已就绪，重启次数为 0
explanation:
  en: |
    The application needs 35 seconds to open its port, and the liveness probe gives up after about 8. A startup probe holds back the other probes until it has succeeded once. It allows `failureThreshold` times `periodSeconds`, plus any initial delay; with the default threshold of 3, that is only 15 seconds. Unlike a long delay on the liveness probe, it ends as soon as the application is up. In `kubectl edit`, copy the `livenessProbe` block (`V`, `y` and `p` in vim), rename the copy to `startupProbe`, and change its period and threshold. See [Configure Liveness, Readiness and Startup Probes](https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/).
  zh: |
    应用需要 35 秒才会打开端口，而存活探针大约 8 秒后就判定失败。启动探针成功之前，其他探针不会运行。它允许的时间是 `failureThreshold` 乘以 `periodSeconds`，再加上初始延迟；阈值默认为 3，也就是只有 15 秒。与给存活探针设置很长的延迟不同，应用一启动完，启动探针就结束了。在 `kubectl edit` 中复制 `livenessProbe` 块（vim 中用 `V`、`y` 和 `p`），把复制出的块改名为 `startupProbe`，再修改其周期和阈值。参阅[配置存活、就绪和启动探针](https://kubernetes.io/zh-cn/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/)。
solutions:
  threshold:
    - k -n __ns__ describe pods -l app=__app__ --show-events
    - |
      cat > patch.yaml <<EOF
      spec:
        template:
          spec:
            containers:
            - name: server
              startupProbe:
                httpGet: {path: /healthz, port: http}
                periodSeconds: 5
                failureThreshold: $((__seconds.most__ / 5))
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
  with-a-delay:
    - >-
      k -n __ns__ patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe",
      "value":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":5,"initialDelaySeconds":15,"failureThreshold":'$((__seconds.least__ / 5))'}}]'
wrong:
  default-threshold:
    points: 1
    run:
      - >-
        k -n __ns__ patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe",
        "value":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":5}}]'
  delayed-liveness:
    points: 0
    run:
      - k -n __ns__ patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/livenessProbe/initialDelaySeconds","value":__seconds.least__}]'
  probes-the-node:
    points: 2
    run:
      - >-
        k -n __ns__ patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe",
        "value":{"httpGet":{"host":"localhost","path":"/healthz","port":8080},"periodSeconds":5,"failureThreshold":'$((__seconds.most__ / 5))'}}]'
undo:
  - k -n __ns__ delete deployment __app__
