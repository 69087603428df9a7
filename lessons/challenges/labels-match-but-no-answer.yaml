minutes: 5
version: 1.37
random: by-purpose
topic: networking
difficulty: beginner
requires: [namespaces]
bullets: [D5.2, A2.5]
apply:
  - {kind: Namespace, metadata: {name: shop}}
  - kind: Service
    metadata: {name: web}
    spec:
      type: NodePort
      selector: {app: web}
      ports: [{port: 80, nodePort: 30080}]
run:
  - kubectl create deployment web -n shop --image=nginx:1.30 --replicas=2
symptom: 'allDeployments.exists(d, d.metadata.name == "web" && d.status.readyReplicas == 2)'
goals:
  - id: port-reaches-the-shop
    about: cause
    cel: >-
      [allDeployments.byName("shop", "web")].all(web, isReady(web) && allServices.exists(s, s.metadata.namespace == "shop"
      && selects(s.spec.selector, web.spec.template)
      && s.spec.ports.exists(p, p.nodePort == 30080 && p.protocol == "TCP" && portOf(web, p.targetPort) == 80)))
    en: Port 30080 of the nodes forwards to the team's Pods
    zh: 节点的 30080 端口转发到这个团队的 Pod
  - id: answers
    request: {to: 'http://worker-1:30080', body: Welcome to nginx}
    en: '`worker-1:30080` serves their welcome page'
    zh: '`worker-1:30080` 能返回它们的欢迎页'
repairs:
  - - kubectl delete service web
    - kubectl create service nodeport web -n shop --tcp=80:80 --node-port=30080
wrong:
  copied-the-pods:
    run: ['kubectl create deployment web --image=nginx:1.30']
    misses: [port-reaches-the-shop]
    when: 'size(pods) > 0 && "web" in deploy'
    en: The Service finds these new Pods, but they are not the team's. What is different about the team's Pods?
    zh: Service 能找到这些新的 Pod，但它们不是这个团队的。团队的 Pod 有什么不同？
  another-port:
    run: ['kubectl expose deployment web -n shop --type=NodePort --port=80']
    when: 'allServices.exists(s, s.metadata.namespace == "shop" && s.spec.selector["app"] == "web" && s.spec.ports.all(p, p.nodePort != 30080))'
    en: This Service finds the Pods, but does not have node port 30080. Only one Service in the cluster can have that port.
    zh: 这个 Service 能找到 Pod，但它的节点端口不是 30080。整个集群里只能有一个 Service 使用这个端口。
wait: 15s
title:
  en: The labels match, but nothing answers
  zh: 标签完全匹配，却没有响应
complaint:
  en: “Our team's two Pods are ready, and have the label `app=web`. Our Service `web` selects exactly that label. But `worker-1:30080` refuses every connection.”
  zh: “我们团队的两个 Pod 都已就绪，带有 `app=web` 标签，Service `web` 选择的也正是这个标签。可是 `worker-1:30080` 拒绝所有连接。”
hints:
  - en: Check whether the Service has found any Pods.
    zh: 先看看 Service 有没有找到 Pod。
    look: kubectl describe service web
  - en: The selector is right. List the Pods and the Service together, and compare the first column.
    zh: 选择算符没有错。把 Pod 和 Service 一起列出来，比较第一列。
    look: kubectl get pods,services -A
  - en: The Service is in `default`, and the Pods are in `shop`. Delete the Service to free its node port, then create it in `shop`. Its manifest is `web.yaml`.
    zh: Service 在 `default` 里，Pod 却在 `shop` 里。先删除 Service 以释放节点端口，再在 `shop` 里创建它。它的清单是 `web.yaml`。
mended:
  en: >-
    The Service was in a different **namespace** from the Pods. A **selector** matches only Pods in its own namespace.

    This happens when a manifest names no namespace, and someone applies it without `-n`. Node ports, however, are
    shared by the whole cluster, so the old Service had to release its port first.

    Read more: [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
  zh: |-
    Service 和 Pod 不在同一个**命名空间**里，而**选择算符**只匹配同一个命名空间里的 Pod。
    清单里没有写命名空间，应用时又忘了 `-n`，就会出现这种情况。节点端口则是整个集群共用的，所以旧的 Service 必须先释放端口。
    延伸阅读：[调试 Service](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-service/)
