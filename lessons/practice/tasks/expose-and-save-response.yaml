minutes: 5
lesson: nodeport-and-loadbalancer
bullets: [D5.2]
version: 1.37
random: by-purpose
vary:
  ns: [weather, climate, marine]
  app: [forecast, tides, radar]
  port: [8081, 8088, 9000]
  target: [5000, 7070, 8090]
  nodePort: { from: 30110, to: 30190 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: ConfigMap
    metadata: { name: __app__, namespace: __ns__ }
    data:
      default.conf: |
        server {
          listen 9113;
          location / { return 200 "requests_total 0\n"; }
        }
        server {
          listen __target__;
          location / { return 200 "__app__ is served by $hostname\n"; }
        }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 2
      selector: { matchLabels: { app.kubernetes.io/name: __app__ } }
      template:
        metadata: { labels: { app.kubernetes.io/name: __app__ } }
        spec:
          volumes: [{ name: config, configMap: { name: __app__ } }]
          containers:
            - image: nginx:1.30
              ports: [{ name: metrics, containerPort: 9113 }, { name: web, containerPort: __target__ }]
              volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
run:
  - kubectl -n __ns__ rollout status deployment __app__
wait: 15s
title: { en: Expose and test an application, zh: 暴露并测试应用 }
text:
  en: |
    The Deployment `__app__` in the namespace `__ns__` has no Service.

    - Create a Service `__app__-public` of the type `NodePort`, with only the port `__port__` and the node port `__nodePort__`.
    - It must forward to the application's web port, not to its metrics, in all of the Deployment's present and future Pods.
    - Request `/` through the Service, and save the response body to `/opt/answers/response.txt`.
  zh: |
    命名空间 `__ns__` 中的 Deployment `__app__` 还没有 Service。

    - 创建 `NodePort` 类型的 Service `__app__-public`，它只有一个端口 `__port__`，节点端口为 `__nodePort__`。
    - 它必须转发到该 Deployment 所有 Pod（包括以后创建的）的 Web 端口，而不是指标端口。
    - 通过该 Service 请求 `/`，把响应体保存到 `/opt/answers/response.txt`。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/service/
    en: Service
    zh: 服务（Service）
goals:
  - id: one-port
    points: 0
    cel: size(allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__-public")[0].spec.ports) == 1
    en: The Service `__app__-public` has exactly one port
    zh: Service `__app__-public` 正好有一个端口
  - id: service
    points: 2
    needs: [one-port]
    assert:
      kind: Service
      metadata: { name: __app__-public, namespace: __ns__ }
      spec: { type: NodePort, ports: [{ port: __port__, nodePort: __nodePort__ }] }
    en: It has the type `NodePort`, the port `__port__` and the node port `__nodePort__`
    zh: 它的类型为 `NodePort`，端口为 `__port__`，节点端口为 `__nodePort__`
  - id: selector
    points: 0
    cel: selects(allServices.byName("__ns__", "__app__-public").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)
    en: Its selector matches the Deployment's Pod template
    zh: 它的选择算符与 Deployment 的 Pod 模板匹配
  - id: forwards
    points: 2
    needs: [selector]
    run: ssh control-plane curl -sS -m 3 $(kubectl -n __ns__ get service __app__-public -o jsonpath='{.spec.clusterIP}:{.spec.ports[0].port}')
    prints: __app__ is served by
    en: The Service forwards to the Pods' port `web`, which is `__target__`
    zh: Service 转发到 Pod 的 `web` 端口，即 `__target__`
  - id: response
    points: 2
    cel: >-
      machines["control-plane"].files["/opt/answers/response.txt"].matches("__app__ is served by __app__-[a-z0-9]+-[a-z0-9]{5}") &&
      !machines["control-plane"].files["/opt/answers/response.txt"].contains("HTTP/1")
    en: '`/opt/answers/response.txt` has the body, `__app__ is served by` and the name of a Pod, without the headers'
    zh: '`/opt/answers/response.txt` 中是响应体（`__app__ is served by` 加上某个 Pod 的名称），不含响应头'
explanation:
  en: |
    `port` is the Service's own port, `targetPort` is the Pod's, and `nodePort` is opened on every node. `kubectl expose` copies the Deployment's selector, but has no flag for the node port, so set that afterwards with `kubectl edit`. `kubectl create service nodeport` has the flag, but selects `app=__app__-public`, which no Pod has. A node cannot resolve a Service's name: use the node port or the ClusterIP, or send the request from a Pod. See [Service](https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport).
  zh: |
    `port` 是 Service 自己的端口，`targetPort` 是 Pod 的端口，`nodePort` 则在每个节点上开放。`kubectl expose` 会复制 Deployment 的选择算符，但没有指定节点端口的参数，需要之后再用 `kubectl edit` 设置。`kubectl create service nodeport` 有这个参数，但它选择的是 `app=__app__-public`，而没有 Pod 带这个标签。节点无法解析 Service 的名称，所以要使用节点端口或 ClusterIP，或者从 Pod 中发送请求。参见[服务](https://kubernetes.io/zh-cn/docs/concepts/services-networking/service/#type-nodeport)。
solutions:
  expose:
    - k -n __ns__ get deployment __app__ -o jsonpath='{..ports}{"\n"}'
    - k -n __ns__ expose deployment __app__ --name=__app__-public --type=NodePort --port=__port__ --target-port=web
    - |
      k -n __ns__ edit service __app__-public
      :%s/nodePort: .*/nodePort: __nodePort__/
      :wq
    - { wait: 3s }
    - curl -s worker-1:__nodePort__ | tee /opt/answers/response.txt
  from-a-pod:
    - k -n __ns__ create service nodeport __app__-public --tcp=__port__:__target__ --node-port=__nodePort__
    - k -n __ns__ set selector service __app__-public app.kubernetes.io/name=__app__
    - k -n __ns__ run test --image=busybox:1.36 --restart=Never --rm -i -- wget -qO- __app__-public:__port__ > /opt/answers/response.txt
wrong:
  generated-selector:
    points: 2
    run:
      - k -n __ns__ create service nodeport __app__-public --tcp=__port__:__target__ --node-port=__nodePort__
      - curl -s -m 3 worker-1:__nodePort__ > /opt/answers/response.txt
  random-node-port:
    points: 2
    run: ['k -n __ns__ expose deployment __app__ --name=__app__-public --type=NodePort --port=__port__ --target-port=web']
undo:
  - k -n __ns__ delete service __app__-public
  - rm /opt/answers/response.txt
