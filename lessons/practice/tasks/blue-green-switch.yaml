minutes: 7
lesson: canary-and-blue-green
bullets: [D2.1]
version: 1.37
random: by-purpose
vary:
  ns: [tickets, travel, rentals]
  app: [checkout, basket, planner]
  replicas: { from: 2, to: 3 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__-blue, namespace: __ns__ }
    spec:
      replicas: __replicas__
      selector: { matchLabels: &blue { app: __app__, slot: blue } }
      template:
        metadata: { labels: *blue }
        spec:
          containers:
            - image: nginx:1.30
              ports: [{ name: http, containerPort: 80 }]
              readinessProbe: { httpGet: { path: /, port: http }, initialDelaySeconds: 5, periodSeconds: 5 }
  - kind: Deployment
    metadata: { name: reviews-green, namespace: __ns__ }
    spec:
      selector: { matchLabels: &other { app: reviews, slot: green } }
      template:
        metadata: { labels: *other }
        spec: { containers: [{ image: 'nginx:1.30', ports: [{ name: http, containerPort: 80 }] }] }
  - kind: Service
    metadata: { name: __app__, namespace: __ns__ }
    spec: { selector: *blue, ports: [{ port: 80, targetPort: http }] }
run:
  - kubectl -n __ns__ rollout status deployment __app__-blue
  - kubectl -n __ns__ rollout status deployment reviews-green
wait: 30s
title: { en: Make a blue-green release, zh: 进行蓝绿发布 }
text:
  en: |
    In the namespace `__ns__`, the Service `__app__` sends its traffic to the Deployment `__app__-blue`. Do not change or delete other applications.

    - Create a Deployment `__app__-green` with the same number of replicas, ports and probe, but with the image `nginx:1.31` and the Pod label `slot=green`.
    - Switch the Service so that it selects the Pods of `__app__-green` and no others, even if `__app__-blue` has Pods.
    - The Service must have a ready endpoint at all times.
    - Afterwards, scale `__app__-blue` to 0, and keep it with its image for a rollback.
  zh: |
    在命名空间 `__ns__` 中，Service `__app__` 把流量发给 Deployment `__app__-blue`。不要修改或删除其他应用。

    - 创建 Deployment `__app__-green`，副本数、端口和探针与之相同，但镜像为 `nginx:1.31`，Pod 带有标签 `slot=green`。
    - 切换该 Service，使它只选中 `__app__-green` 的 Pod，即使 `__app__-blue` 还有 Pod 也是如此。
    - 该 Service 必须始终有就绪的端点。
    - 之后把 `__app__-blue` 缩容到 0，保留它和它的镜像以备回滚。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    en: Deployments
    zh: Deployment
  - url: https://kubernetes.io/docs/concepts/services-networking/service/
    en: Service
    zh: 服务（Service）
goals:
  - id: green
    points: 2
    assert:
      kind: Deployment
      metadata: { name: __app__-green, namespace: __ns__ }
      spec:
        template:
          metadata: { labels: { slot: green } }
          spec:
            containers:
              - image: nginx:1.31
                ports: [{ name: http, containerPort: 80 }]
                readinessProbe:
                  { httpGet: { path: / }, initialDelaySeconds: 5, periodSeconds: 5, timeoutSeconds: 1, successThreshold: 1, failureThreshold: 3 }
      status: { replicas: __replicas__, updatedReplicas: __replicas__, readyReplicas: __replicas__ }
    en: '`__app__-green` has __replicas__ ready Pods with `nginx:1.31`, `slot=green`, the port `http` and the same readiness probe'
    zh: '`__app__-green` 有 __replicas__ 个就绪的 Pod，带有 `nginx:1.31`、`slot=green`、端口 `http` 和相同的就绪探针'
  - id: answers
    points: 0
    request: { to: svc/__app__, namespace: __ns__, port: 80 }
    en: The Service still answers on port `80`
    zh: Service 的 `80` 端口仍有响应
  - id: switched
    points: 2
    needs: [answers]
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__-green")) &&
      podsSelectedBy(allServices.byName("__ns__", "__app__")).map(p, p.metadata.name) ==
      podsOf(allDeployments.byName("__ns__", "__app__-green")).map(p, p.metadata.name) &&
      !selects(allServices.byName("__ns__", "__app__").spec.selector, start.allDeployments.byName("__ns__", "__app__-blue").spec.template) &&
      changes(start.allDeployments.byName("__ns__", "reviews-green")) == [] &&
      !selects(allServices.byName("__ns__", "__app__").spec.selector, start.allDeployments.byName("__ns__", "reviews-green").spec.template)
    en: The Service selects the ready Pods of `__app__-green` and no others, and `reviews-green` is unchanged
    zh: Service 只选中 `__app__-green` 的就绪 Pod，且 `reviews-green` 未被修改
  - id: no-gap
    points: 1
    needs: [switched]
    always: >-
      allEndpointslices.exists(s, s.metadata.namespace == "__ns__" && s.metadata.labels["kubernetes.io/service-name"] == "__app__" &&
      s.endpoints.exists(e, e.conditions.ready))
    en: The Service had a ready endpoint at all times
    zh: Service 始终有就绪的端点
  - id: blue-kept
    points: 1
    needs: [green]
    cel: >-
      allDeployments.byName("__ns__", "__app__-blue").spec.replicas == 0 &&
      changes(start.allDeployments.byName("__ns__", "__app__-blue"), ["spec.replicas", "metadata"]) == []
    en: '`__app__-blue` has 0 replicas, and is otherwise unchanged'
    zh: '`__app__-blue` 的副本数为 0，其他设置未变'
explanation:
  en: |
    In a blue-green release, both versions run in full, and one change to the Service's selector moves all traffic. Copy the blue Deployment, so that the named port and the probe stay the same. Wait until the green Pods are ready before you switch, and scale down last. Keep `app` in the selector: `slot=green` alone also matches the Pod of `reviews-green`. To make the copy, save the output of `kubectl get -o yaml` to a file, and run `:%s/blue/green/g` on it in vim. See [Service](https://kubernetes.io/docs/concepts/services-networking/service/).
  zh: |
    蓝绿发布时两个版本都完整运行，只需修改一次 Service 的选择算符就能切换全部流量。复制蓝色版本的 Deployment，命名端口和探针就能保持一致。等绿色版本的 Pod 就绪后再切换，最后才缩容。选择算符中要保留 `app`：只写 `slot=green` 还会选中 `reviews-green` 的 Pod。复制时，把 `kubectl get -o yaml` 的输出存入文件，再在 vim 中执行 `:%s/blue/green/g`。参阅[服务](https://kubernetes.io/zh-cn/docs/concepts/services-networking/service/)。
solutions:
  copy-and-switch:
    - k -n __ns__ get pods --show-labels
    - &copy k -n __ns__ get deployment __app__-blue -o yaml | sed 's/blue/green/; s/nginx:1.30/nginx:1.31/' | k create -f -
    - &ready k -n __ns__ rollout status deployment __app__-green
    - k -n __ns__ set selector service __app__ app=__app__,slot=green
    - &down k -n __ns__ scale deployment __app__-blue --replicas=0
  in-the-editor:
    - k -n __ns__ get deployment __app__-blue -o yaml > green.yaml
    - |
      vim green.yaml
      :%s/blue/green/g
      :%s/nginx:1.30/nginx:1.31/
      :wq
    - k create -f green.yaml
    - *ready
    - |
      k -n __ns__ edit service __app__
      :%s/slot: blue/slot: green/
      :wq
    - *down
  own-labels:
    - >-
      echo '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"__app__-green"},"spec":{"replicas":__replicas__,"selector":{"matchLabels":{"app":"next"}},
      "template":{"metadata":{"labels":{"app":"next","slot":"green"}},"spec":{"containers":[{"name":"web","image":"nginx:1.31",
      "ports":[{"name":"http","containerPort":80}],"readinessProbe":{"httpGet":{"path":"/","port":80},"initialDelaySeconds":5,"periodSeconds":5}}]}}}}' | k -n __ns__ create -f -
    - *ready
    - k -n __ns__ patch service __app__ -p '{"spec":{"selector":{"app":"next","slot":"green"}}}'
    - *down
wrong:
  switched-too-early:
    points: 5
    run: [*copy, 'k -n __ns__ set selector service __app__ app=__app__,slot=green', *down]
  only-the-slot:
    points: 3
    run: [*copy, *ready, k -n __ns__ set selector service __app__ slot=green, *down]
  deleted-the-other-application:
    points: 3
    run:
      - *copy
      - *ready
      - k -n __ns__ delete deployment reviews-green
      - k -n __ns__ set selector service __app__ slot=green
      - *down
undo:
  - k -n __ns__ delete deployment __app__-green
