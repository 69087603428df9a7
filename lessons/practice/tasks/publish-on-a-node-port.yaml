minutes: 6
lesson: nodeport-and-loadbalancer
bullets: [A5.3]
version: 1.37
random: by-purpose
vary:
  ns: [support, partners, library]
  app: [helpdesk, directory, calendar]
  name: [web, http-main, public]
  port: { from: 30210, to: 30290 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 2
      selector: { matchLabels: { component: __app__ } }
      template:
        metadata: { labels: { component: __app__ } }
        spec:
          containers:
            - { name: metrics, image: hashicorp/http-echo, args: ['-listen=:9100', '-text=up 1'], ports: [{ name: metrics, containerPort: 9100 }] }
            - { name: server, image: hashicorp/http-echo, args: ['-listen=:8080', '-text=Welcome to __app__'] }
until: 'allDeployments.exists(d, d.metadata.namespace == "__ns__" && d.status.readyReplicas == 2)'
title: { en: Publish an application on every node, zh: 在每个节点上发布应用 }
text:
  en: |
    The container `server` of the Deployment `__app__` in the namespace `__ns__` listens on TCP port `8080`.

    - Declare this port on that container, with the name `__name__`.
    - Create a Service of type `NodePort` named `__app__-external`. Its only port, `80`, must refer to the container's port by name.
    - Through this Service, the application must answer on port `__port__` of every node, also after a future rollout.
  zh: |
    在命名空间 `__ns__` 中，Deployment `__app__` 的容器 `server` 监听 TCP 端口 `8080`。

    - 在该容器上声明这个端口，命名为 `__name__`。
    - 创建名为 `__app__-external` 的 `NodePort` 类型 Service。它只有一个端口 `80`，并且必须按名称引用容器的端口。
    - 这个 Service 必须让该应用在每个节点的 `__port__` 端口上都能访问，以后再次上线后也是如此。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/service/
    en: Service
    zh: 服务（Service）
wait: 30s
goals:
  - id: named-port
    points: 2
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        template:
          spec:
            containers:
              - { name: server, ports: [{ name: __name__, containerPort: 8080, protocol: TCP }] }
              - { name: metrics, ports: [{ name: metrics, containerPort: 9100 }] }
    en: The container `server` declares TCP port `8080` with the name `__name__`, and the container `metrics` keeps its port
    zh: 容器 `server` 声明了名为 `__name__` 的 TCP 端口 `8080`，容器 `metrics` 的端口保持不变
  - id: service
    points: 2
    cel: >-
      allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__-external").map(s, s.spec.type) == ["NodePort"]
      && allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__-external")[0]
      .spec.ports.map(p, string(p.port) + " to " + string(p.targetPort)) == ["80 to __name__"]
    en: The `NodePort` Service `__app__-external` has only the port `80`, with the `targetPort` `__name__`
    zh: '`NodePort` 类型的 Service `__app__-external` 只有端口 `80`，其 `targetPort` 为 `__name__`'
  - id: node-port
    points: 0
    assert: { kind: Service, metadata: { name: __app__-external, namespace: __ns__ }, spec: { ports: [{ nodePort: __port__ }] } }
    en: The Service `__app__-external` has the node port `__port__`
    zh: Service `__app__-external` 的节点端口为 `__port__`
  - id: selector
    points: 0
    cel: selects(allServices.byName("__ns__", "__app__-external").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)
    en: The Service's selector matches the Deployment's Pod template
    zh: Service 的选择算符与 Deployment 的 Pod 模板匹配
  - id: answers
    points: 2
    needs: [node-port, selector]
    run: |
      for node in control-plane worker-1 worker-2; do echo "$node: $(curl -sS -m 3 http://$node:__port__ 2>&1)"; done
    values:
      control-plane: 'Welcome to __app__'
      worker-1: 'Welcome to __app__'
      worker-2: 'Welcome to __app__'
    en: The application answers on port `__port__` of all three nodes
    zh: 三个节点的 `__port__` 端口都能访问该应用
explanation:
  en: |
    A `targetPort` may be a name, which Kubernetes looks up in the container ports of each Pod; a Pod without that name receives no traffic.
    `kubectl expose` copies the Deployment's selector, but cannot set the node port, so edit the Service afterwards.
    `kubectl create service nodeport` can set it, but selects `app=__app__-external`, which no Pod has.
    To declare the port, open the Deployment with `kubectl edit`, and add `ports` to the container `server`.
    See [Service](https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport).
  zh: |
    `targetPort` 可以是名称，Kubernetes 会在每个 Pod 的容器端口中查找它；没有这个名称的 Pod 收不到流量。`kubectl expose` 会复制 Deployment 的选择算符，但不能指定节点端口，需要之后再编辑 Service。`kubectl create service nodeport` 可以指定节点端口，但它的选择算符是 `app=__app__-external`，没有 Pod 带这个标签。要声明端口，用 `kubectl edit` 打开 Deployment，为容器 `server` 添加 `ports`。参见[服务](https://kubernetes.io/zh-cn/docs/concepts/services-networking/service/#type-nodeport)。
solutions:
  expose:
    - k -n __ns__ get deployment __app__ -o wide
    - |
      k -n __ns__ patch deployment __app__ -p '
      spec:
        template:
          spec:
            containers:
            - name: server
              ports:
              - name: __name__
                containerPort: 8080'
    - k -n __ns__ expose deployment __app__ --name=__app__-external --type=NodePort --port=80 --target-port=__name__
    - |
      k -n __ns__ edit service __app__-external
      :%s/nodePort: .*/nodePort: __port__/
      :wq
  manifest:
    - k -n __ns__ patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/1/ports","value":[{"name":"__name__","containerPort":8080}]}]'
    - >-
      echo '{"apiVersion":"v1","kind":"Service","metadata":{"name":"__app__-external"},"spec":{"type":"NodePort","selector":{"component":"__app__"},
      "ports":[{"name":"any","port":80,"targetPort":"__name__","nodePort":__port__}]}}' | k -n __ns__ create -f -
wrong:
  by-number:
    points: 2
    run:
      - k -n __ns__ expose deployment __app__ --name=__app__-external --type=NodePort --port=80 --target-port=8080
      - k -n __ns__ patch service __app__-external -p '{"spec":{"ports":[{"port":80,"nodePort":__port__}]}}'
  generated-selector:
    points: 4
    run:
      - k -n __ns__ patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/1/ports","value":[{"name":"__name__","containerPort":8080}]}]'
      - k -n __ns__ create service nodeport __app__-external --tcp=80:__name__ --node-port=__port__
undo:
  - k -n __ns__ delete service __app__-external
  - k -n __ns__ rollout undo deployment __app__
