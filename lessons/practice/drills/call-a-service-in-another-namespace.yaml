minutes: 2
lesson: service-dns
bullets: [A5.6, A5.1, D5.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  ns: [billing, staging, sales, support]
  n: {from: 100, to: 999}
apply:
  - {kind: Namespace, metadata: {name: __ns__}}
  - kind: Deployment
    metadata: {name: __app__, namespace: __ns__}
    spec:
      template:
        spec:
          containers: [{image: hashicorp/http-echo, args: [-listen=:80, -text=order __n__]}]
  - kind: Service
    metadata: {name: __app__, namespace: __ns__}
    spec: {selector: {app: __app__}, ports: [{port: 80}]}
  - kind: Pod
    metadata: {name: client}
    spec:
      containers: [{name: main, image: busybox:1.36, command: [sh, -c, sleep infinity]}]
until: po["client"].status.phase == "Running" && allDeployments.exists(d, d.metadata.name == "__app__" && d.status.readyReplicas == 1)
title:
  en: Call a Service in another namespace
  zh: 访问其他命名空间中的 Service
text:
  en: Run `wget -qO-` in the Pod `client` to call the Service `__app__` in the namespace `__ns__`. Save the response in `~/response.txt` on your laptop.
  zh: 在 Pod `client` 中运行 `wget -qO-`，访问命名空间 `__ns__` 中的 Service `__app__`。把响应保存到笔记本电脑上的 `~/response.txt`。
wait: 15s
goals:
  - id: answer
    points: 1
    cel: files["response.txt"].trim() == "order __n__"
    en: '`response.txt` contains `order __n__`'
    zh: '`response.txt` 的内容是 `order __n__`'
explanation:
  en: 'The name of a Service alone works only in its own namespace. From another one, add the namespace: `kubectl exec POD -- wget -qO- SERVICE.NAMESPACE`.'
  zh: 只写 Service 的名称，仅在它自己的命名空间中有效。从其他命名空间访问时要加上命名空间：`kubectl exec POD -- wget -qO- SERVICE.NAMESPACE`。
solutions:
  short:
    - kubectl exec client -- wget -qO- __app__.__ns__ > ~/response.txt
  full:
    - kubectl exec client -- wget -qO- http://__app__.__ns__.svc.cluster.local > response.txt
wrong:
  name-only:
    points: 0
    run:
      - kubectl exec client -- wget -qO- __app__ > response.txt
undo:
  - rm response.txt
