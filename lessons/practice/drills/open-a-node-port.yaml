minutes: 2
lesson: nodeport-and-loadbalancer
bullets: [A5.3, D5.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  port: {from: 30010, to: 30090}
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec: {template: {spec: {containers: [{image: nginx:1.30}]}}}
  - kind: Service
    metadata: {name: __app__}
    spec: {selector: {app: __app__}, ports: [{port: 80}]}
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Open a node port
  zh: 开放节点端口
text:
  en: Change the Service `__app__` so that your laptop can reach it on port `__port__` of every node.
  zh: 修改 Service `__app__`，使笔记本电脑可以通过任一节点的 `__port__` 端口访问它。
wait: 15s
goals:
  - id: answers
    points: 0
    request: {to: 'http://control-plane:__port__', from: machine/laptop}
    en: A request through the Service `__app__` succeeds
    zh: 通过 Service `__app__` 发送的请求能够成功
  - id: port
    points: 1
    needs: [answers]
    cel: >-
      svc["__app__"].spec.ports.exists(p, p.nodePort == __port__ && p.protocol == "TCP" && portOf(deploy["__app__"], p.targetPort) == 80) &&
      isReady(deploy["__app__"]) &&
      selects(svc["__app__"].spec.selector, deploy["__app__"].spec.template) &&
      svc["__app__"].spec.externalTrafficPolicy != "Local"
    en: On every node, the Service `__app__` forwards the node port `__port__` to its Pods
    zh: Service `__app__` 在每个节点上都把节点端口 `__port__` 转发到它的 Pod
explanation:
  en: 'Set `type: NodePort`, and `nodePort` in the entry of the port, with `kubectl edit service NAME` or a patch. Without `nodePort`, the API server chooses a free port from 30000 to 32767.'
  zh: '用 `kubectl edit service NAME` 或补丁设置 `type: NodePort`，并在端口条目中写上 `nodePort`。不写 `nodePort` 时，API 服务器会在 30000 到 32767 之间选一个空闲端口。'
solutions:
  patch:
    - |
      kubectl patch service __app__ -p '
      spec:
        type: NodePort
        ports:
        - port: 80
          nodePort: __port__'
  recreate:
    - kubectl delete service __app__
    - kubectl create service nodeport __app__ --tcp=80:80 --node-port=__port__
wrong:
  any-port:
    points: 0
    run:
      - kubectl patch service __app__ -p '{"spec":{"type":"NodePort"}}'
undo:
  - kubectl delete service __app__
