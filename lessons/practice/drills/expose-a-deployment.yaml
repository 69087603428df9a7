minutes: 1
lesson: nobody-lives-here
bullets: [A5.3, D5.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  port: [8000, 8080, 9000]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec: {template: {spec: {containers: [{image: nginx:1.30}]}}}
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Create a Service
  zh: 创建 Service
text:
  en: The Pods of the Deployment `__app__` listen on port `80`. Create a Service `__app__` that reaches them through its port `__port__`, also after a rollout.
  zh: Deployment `__app__` 的 Pod 监听 `80` 端口。创建名为 `__app__` 的 Service，通过它的 `__port__` 端口访问这些 Pod。滚动更新之后也应能访问。
wait: 15s
goals:
  - id: answers
    points: 0
    request: {to: svc/__app__, port: __port__, from: machine/control-plane}
    en: A request through the Service `__app__` succeeds
    zh: 通过 Service `__app__` 发送的请求能够成功
  - id: service
    points: 1
    needs: [answers]
    cel: >-
      svc["__app__"].spec.ports.exists(p, p.port == __port__ && p.protocol == "TCP" && portOf(deploy["__app__"], p.targetPort) == 80) &&
      isReady(deploy["__app__"]) &&
      selects(svc["__app__"].spec.selector, deploy["__app__"].spec.template) &&
      !(svc["__app__"].spec.clusterIP in ["", "None"])
    en: The Service `__app__` forwards TCP port `__port__` of its ClusterIP to port `80` of the Deployment's Pods
    zh: Service `__app__` 把 ClusterIP 的 TCP `__port__` 端口转发到该 Deployment 各 Pod 的 `80` 端口
explanation:
  en: '`kubectl expose deployment NAME --port=PORT --target-port=PORT` creates a Service with the selector of the Deployment. Without `--target-port`, it forwards to the same port that it listens on.'
  zh: '`kubectl expose deployment NAME --port=PORT --target-port=PORT` 用 Deployment 的选择算符创建 Service。不写 `--target-port` 时，目标端口与 Service 的端口相同。'
solutions:
  expose:
    - kubectl expose deployment __app__ --port=__port__ --target-port=80
  create:
    - kubectl create service clusterip __app__ --tcp=__port__:80
wrong:
  same-port:
    points: 0
    run:
      - kubectl expose deployment __app__ --port=__port__
undo:
  - kubectl delete service __app__
