minutes: 6
lesson: nodeport-and-loadbalancer
bullets: [A5.3]
docs:
  - url: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
    en: Create an External Load Balancer
    zh: 创建外部负载均衡器
  - url: https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer
    en: Services of type LoadBalancer
    zh: LoadBalancer 类型的 Service
version: 1.37
random: by-purpose
vary:
  ns: [tickets, travel, library]
  app: [portal, kiosk, finder]
  port: [8000, 8080, 9080]
  host: { from: 242, to: 249 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 2
      selector: { matchLabels: { app: __app__, track: live } }
      template:
        metadata: { labels: { app: __app__, track: live } }
        spec: { containers: [{ image: 'nginx:1.30', ports: [{ name: http, containerPort: 80 }] }] }
  - kind: Deployment
    metadata: { name: __app__-preview, namespace: __ns__ }
    spec:
      selector: { matchLabels: { app: __app__, track: preview } }
      template:
        metadata: { labels: { app: __app__, track: preview } }
        spec: { containers: [{ image: 'nginx:1.30', ports: [{ name: http, containerPort: 80 }] }] }
run:
  - kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml
  - kubectl -n metallb-system rollout status deployment controller
  - kubectl -n metallb-system rollout status daemonset speaker
  - |
    kubectl -n metallb-system create -f - <<EOF
    apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata: {name: office}
    spec: {addresses: [192.168.56.240-192.168.56.249]}
    ---
    apiVersion: metallb.io/v1beta1
    kind: L2Advertisement
    metadata: {name: office}
    EOF
until: 'isReady(allDeployments.byName("__ns__", "__app__"), 2)'
title: { en: Publish an application through a load balancer, zh: 通过负载均衡器发布应用 }
text:
  en: |
    MetalLB provides this cluster's load balancers. Create a LoadBalancer Service `__app__-public` in the namespace `__ns__`. Do not change the Deployments there, or MetalLB's address pool.

    - It must select the Pods of the Deployment `__app__`, and no others, also after a rollout.
    - MetalLB must assign it the address `192.168.56.__host__`.
    - Its only port must be `__port__`. The application must answer there, also from outside the cluster.
    - The Pods must see the real IP addresses of external clients.
  zh: |
    本集群的负载均衡器由 MetalLB 提供。请在命名空间 `__ns__` 中创建 LoadBalancer 类型的 Service `__app__-public`。不要修改其中的 Deployment，也不要修改 MetalLB 的地址池。

    - 它必须只选中 Deployment `__app__` 的 Pod，滚动更新之后也是如此。
    - MetalLB 分配给它的地址必须是 `192.168.56.__host__`。
    - 它只能有 `__port__` 这一个端口。应用必须在该端口上响应，从集群外部也能访问。
    - Pod 必须能看到外部客户端的真实 IP 地址。
goals:
  - id: rest-kept
    points: 0
    cel: >-
      changes(start.allDeployments.filter(d, d.metadata.namespace == "__ns__")) == [] && changes(start.custom["IPAddressPool"]) == []
    en: The Deployments and the address pool are unchanged
    zh: Deployment 和地址池未被修改
  - id: type
    points: 0
    needs: [rest-kept]
    assert: { kind: Service, metadata: { name: __app__-public, namespace: __ns__ }, spec: { type: LoadBalancer } }
    en: The Service `__app__-public` is of type `LoadBalancer`
    zh: Service `__app__-public` 的类型是 `LoadBalancer`
  - id: selector
    points: 1
    needs: [type]
    cel: >-
      selects(allServices.byName("__ns__", "__app__-public").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)
      && !selects(allServices.byName("__ns__", "__app__-public").spec.selector, allDeployments.byName("__ns__", "__app__-preview").spec.template)
    en: It selects the Pods of `__app__`, and not those of `__app__-preview`
    zh: 它选中了 `__app__` 的 Pod，没有选中 `__app__-preview` 的 Pod
  - id: address
    points: 2
    needs: [type]
    assert:
      kind: Service
      metadata: { name: __app__-public, namespace: __ns__ }
      status: { loadBalancer: { ingress: [{ ip: 192.168.56.__host__ }] } }
    en: MetalLB has assigned it `192.168.56.__host__`
    zh: MetalLB 已为它分配 `192.168.56.__host__`
  - id: one-port
    points: 0
    cel: 'allServices.byName("__ns__", "__app__-public").spec.ports.map(p, p.port) == [__port__]'
    en: Its only port is `__port__`
    zh: 它只有 `__port__` 这一个端口
  - id: answers
    points: 2
    needs: [type, one-port]
    # A wrong address costs only the points of `address`.
    run: >-
      curl -sS -m 5 http://$(kubectl -n __ns__ get service __app__-public -o jsonpath='{.status.loadBalancer.ingress[0].ip}'):__port__
    prints: Welcome to nginx
    en: The laptop reaches the application at the load balancer's address, on port `__port__`
    zh: 笔记本电脑能通过负载均衡器的地址和端口 `__port__` 访问应用
  - id: client-address
    points: 1
    needs: [type]
    assert: { kind: Service, metadata: { name: __app__-public, namespace: __ns__ }, spec: { externalTrafficPolicy: Local } }
    en: 'It has `externalTrafficPolicy: Local`'
    zh: '它设置了 `externalTrafficPolicy: Local`'
explanation:
  en: |
    Kubernetes has no load balancer of its own: a controller, here MetalLB, assigns an address and writes it to the Service's status. Request one with the annotation `metallb.io/loadBalancerIPs`, or with the deprecated field `loadBalancerIP`. `externalIPs` requests nothing from a load balancer. By default, kube-proxy replaces the client's address, so that it can forward to any node. With `externalTrafficPolicy: Local`, it keeps the address and uses only the node's own Pods. `kubectl expose` copies the Deployment's whole selector; the label `app` alone also selects the preview. See [Create an External Load Balancer](https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/).
  zh: |
    Kubernetes 本身不带负载均衡器：地址由控制器（这里是 MetalLB）分配，并写入 Service 的状态。要指定地址，可以使用注解 `metallb.io/loadBalancerIPs`，或者已弃用的字段 `loadBalancerIP`；`externalIPs` 不会向负载均衡器申请地址。默认情况下，kube-proxy 会替换客户端地址，以便把流量转发到任意节点。设置 `externalTrafficPolicy: Local` 后，它会保留客户端地址，只转发给本节点的 Pod。`kubectl expose` 会复制 Deployment 的完整选择算符；只用标签 `app` 会把预览版也选中。参见[创建外部负载均衡器](https://kubernetes.io/zh-cn/docs/tasks/access-application-cluster/create-external-load-balancer/)。
wait: 15s
solutions:
  expose:
    - k -n __ns__ describe deployment __app__ | grep -E 'Selector|Port'
    - >-
      k -n __ns__ expose deployment __app__ --name=__app__-public --type=LoadBalancer --port=__port__ --target-port=80
      --load-balancer-ip=192.168.56.__host__
    - k -n __ns__ patch service __app__-public -p '{"spec":{"externalTrafficPolicy":"Local"}}'
  manifest-and-annotation:
    - |
      k apply -f - <<EOF
      apiVersion: v1
      kind: Service
      metadata:
        name: __app__-public
        namespace: __ns__
      spec:
        type: LoadBalancer
        externalTrafficPolicy: Local
        selector: {app: __app__, track: live}
        ports:
          - {port: __port__, targetPort: http}
      EOF
    - k -n __ns__ annotate service __app__-public metallb.io/loadBalancerIPs=192.168.56.__host__
wrong:
  external-ip:
    points: 3
    run:
      - >-
        k -n __ns__ expose deployment __app__ --name=__app__-public --type=LoadBalancer --port=__port__ --target-port=80
        --external-ip=192.168.56.__host__
  one-label-and-no-target-port:
    points: 2
    run:
      - >-
        k -n __ns__ expose deployment __app__ --name=__app__-public --type=LoadBalancer --port=__port__ --selector=app=__app__
        --load-balancer-ip=192.168.56.__host__
  narrowed-the-pool:
    points: 0
    run:
      - k -n metallb-system patch ipaddresspool office --type=merge -p '{"spec":{"addresses":["192.168.56.__host__/32"]}}'
      - k -n __ns__ expose deployment __app__ --name=__app__-public --type=LoadBalancer --port=__port__ --target-port=80
undo:
  - k -n __ns__ delete service __app__-public
