minutes: 6
lesson: nodeport-and-loadbalancer
bullets: [D5.2, A2.5]
version: 1.37
random: by-purpose
vary:
  ns: [weather, traffic, tides]
  app: [radar, sensors, maps]
  nodePort: { from: 30110, to: 30990 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 2
      selector: { matchLabels: &public { app: __app__, component: frontend } }
      template:
        metadata: { labels: *public }
        spec:
          containers:
            - { image: 'hashicorp/http-echo:1.0', args: [-text=__app__ is up], ports: [{ name: web, containerPort: 5678 }] }
  - kind: Deployment
    metadata: { name: console, namespace: __ns__ }
    spec:
      selector: { matchLabels: &admin { app: __app__, component: admin } }
      template:
        metadata: { labels: *admin }
        spec:
          containers:
            - { image: 'hashicorp/http-echo:1.0', args: [-text=admin console], ports: [{ name: web, containerPort: 5678 }] }
  - kind: Service
    metadata: { name: __app__, namespace: __ns__ }
    spec: { selector: { app: __app__, tier: frontend }, ports: [{ port: 80, targetPort: http }] }
until: 'size(allPods.filter(p, p.metadata.namespace == "__ns__" && p.status.phase == "Running")) == 3'
wait: 15s
title: { en: Repair and publish a Service, zh: 修复并对外发布 Service }
text:
  en: |
    The Service `__app__` in the namespace `__ns__` does not answer. Change only the Service.

    - Its endpoints must be the Pods of the Deployment `__app__`, and no others, also after a future rollout.
    - The application must answer on the Service's port `80`.
    - Make it a NodePort Service, so that the application also answers on port `__nodePort__` of every node.
  zh: |
    命名空间 `__ns__` 中的 Service `__app__` 没有响应。只能修改该 Service。

    - 它的端点必须恰好是 Deployment `__app__` 的 Pod，以后再次上线后也是如此。
    - 应用必须能通过该 Service 的 `80` 端口访问。
    - 把它改为 NodePort 类型，使应用也能通过每个节点的 `__nodePort__` 端口访问。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
    en: Debug Services
    zh: 调试 Service
  - url: https://kubernetes.io/docs/concepts/services-networking/service/
    en: Service
    zh: 服务（Service）
repair: true
goals:
  - id: workloads-kept
    about: side-effects
    points: 0
    cel: changesIn("__ns__", ["Service/__app__"]) == []
    en: Nothing but the Service was changed
    zh: 除该 Service 外，其他对象未被修改
  - id: endpoints
    about: cause
    points: 2
    needs: [workloads-kept]
    cel: >-
      podsSelectedBy(allServices.byName("__ns__", "__app__")).map(p, p.metadata.name) ==
      podsOf(allDeployments.byName("__ns__", "__app__")).map(p, p.metadata.name) &&
      selects(allServices.byName("__ns__", "__app__").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)
    en: The Service selects the present and future Pods of `__app__`, and no others
    zh: Service 只选中 `__app__` 现有的和以后的 Pod
  - id: answers
    points: 2
    needs: [workloads-kept]
    run: ssh control-plane curl -sS -m 3 $(kubectl -n __ns__ get service __app__ -o jsonpath='{.spec.clusterIP}'):80
    prints: '__app__ is up|admin console'
    en: The Service answers on port `80`
    zh: Service 的 `80` 端口有响应
  - id: node-port
    about: evidence
    points: 2
    assert:
      kind: Service
      metadata: { name: __app__, namespace: __ns__ }
      spec: { type: NodePort, externalTrafficPolicy: Cluster, ports: [{ port: 80, nodePort: __nodePort__ }] }
    en: The Service has the type `NodePort`, and every node forwards port `__nodePort__`
    zh: Service 的类型是 `NodePort`，每个节点都转发 `__nodePort__` 端口
explanation:
  en: |
    The Service had two faults. Its selector asked for a label `tier` that no Pod has, and its `targetPort` named a port `http`, while the container calls it `web`. Removing `tier` is not enough, because the Pod of `console` has the same `app` label. Compare `kubectl describe service` with `kubectl get pods --show-labels`, and set `nodePort` yourself, or a random one is chosen. One `kubectl edit` of the Service can change `selector`, `targetPort`, `type` and `nodePort`. See [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/).
  zh: |
    这个 Service 有两处错误：选择算符要求的标签 `tier` 没有任何 Pod 具备；`targetPort` 写的端口名是 `http`，而容器的端口名是 `web`。只去掉 `tier` 还不够，因为 `console` 的 Pod 也有相同的 `app` 标签。请对照 `kubectl describe service` 和 `kubectl get pods --show-labels` 的输出；`nodePort` 要自己指定，否则会随机分配。对 Service 执行一次 `kubectl edit`，就能改好 `selector`、`targetPort`、`type` 和 `nodePort`。参阅[调试 Service](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-service/)。
solutions:
  patch:
    - k -n __ns__ describe service __app__
    - k -n __ns__ get pods --show-labels
    - k -n __ns__ describe deployment __app__ | grep Port
    - k -n __ns__ set selector service __app__ app=__app__,component=frontend
    - k -n __ns__ patch service __app__ -p '{"spec":{"type":"NodePort","ports":[{"port":80,"targetPort":"web","nodePort":__nodePort__}]}}'
  expose-again:
    - k -n __ns__ delete service __app__
    - k -n __ns__ expose deployment __app__ --type=NodePort --port=80 --target-port=5678
    - k -n __ns__ patch service __app__ --type=json -p '[{"op":"replace","path":"/spec/ports/0/nodePort","value":__nodePort__}]'
wrong:
  too-wide:
    points: 2
    run:
      - k -n __ns__ set selector service __app__ app=__app__
      - k -n __ns__ patch service __app__ -p '{"spec":{"type":"NodePort","ports":[{"port":80,"targetPort":5678}]}}'
  labelled-the-pods:
    points: 2
    run:
      - k -n __ns__ label pods -l component=frontend tier=frontend
      - k -n __ns__ patch service __app__ -p '{"spec":{"type":"NodePort","ports":[{"port":80,"targetPort":"web","nodePort":__nodePort__}]}}'
undo:
  - k -n __ns__ delete service __app__
