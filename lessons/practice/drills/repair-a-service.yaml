minutes: 2
lesson: nobody-lives-here
bullets: [A2.5, D5.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  fault: [{label: site, port: '80'}, {label: web, port: '8080'}]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{image: nginx:1.30, name: nginx, ports: [{containerPort: 80}]}]}
  - kind: Service
    metadata: {name: __app__}
    spec:
      selector: {app: __fault.label__}
      ports: [{port: 80, targetPort: __fault.port__}]
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Repair a Service
  zh: 修复 Service
text:
  en: The Pod of the Deployment `__app__` is ready, but the Service `__app__` does not answer on its port `80`. Fix the Service.
  zh: Deployment `__app__` 的 Pod 已就绪，但 Service `__app__` 的 `80` 端口没有响应。请修复这个 Service。
wait: 15s
goals:
  - id: selects
    points: 0
    cel: 'svc["__app__"].spec.selector == {"app": "web"}'
    en: The Service selects the label that the Deployment gives its Pods
    zh: Service 选择的是 Deployment 给 Pod 设置的标签
  - id: answers
    points: 1
    needs: [selects]
    request: {to: svc/__app__, port: 80, body: Welcome}
    en: The Service `__app__` answers on port `80`
    zh: Service `__app__` 在 `80` 端口上有响应
explanation:
  en: '`kubectl describe service NAME` shows its endpoints. If there are none, compare its selector with the labels of the Pods. Otherwise compare its `targetPort` with the port of the container.'
  zh: '`kubectl describe service NAME` 会显示端点。如果没有端点，就对比选择算符和 Pod 的标签；如果有，就对比 `targetPort` 和容器的端口。'
solutions:
  patch:
    - kubectl describe service __app__
    - kubectl get pods --show-labels
    - kubectl patch service __app__ -p '{"spec":{"selector":{"app":"web"},"ports":[{"port":80,"targetPort":80}]}}'
  expose:
    - kubectl delete service __app__
    - kubectl expose deployment __app__
wrong:
  name-as-label:
    points: 0
    run:
      - kubectl set selector service __app__ app=__app__
undo:
  - kubectl delete service __app__
