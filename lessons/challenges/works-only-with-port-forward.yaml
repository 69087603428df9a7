minutes: 7
version: 1.37
random: by-purpose
topic: networking
difficulty: advanced
requires: [exec-and-debug, one-node-cluster]
bullets: [D3.5, A2.5]
apply:
  - kind: Deployment
    metadata: {name: api}
    spec:
      replicas: 1
      template:
        spec:
          containers:
            - {name: api, image: 'hashicorp/http-echo:1.0', args: [-text=ok, '-listen=127.0.0.1:8080']}
  - kind: Service
    metadata: {name: api}
    spec:
      selector: {app: api}
      ports: [{port: 80, targetPort: 8080}]
  - visitor: {asks: api}
symptom: 'deploy["api"].status.readyReplicas == 1 && po["visitor"].status.phase == "Running"'
goals:
  - visited: {from: api}
  - runs: {of: api, image: http-echo, count: 1}
  - same-visitor: {}
  - same-server: {of: api}
repairs:
  - - >-
      kubectl patch deployment api --type=json
      -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/args/1", "value": "-listen=0.0.0.0:8080"}]'
wrong:
  restarted: {run: ['kubectl rollout restart deployment api'], misses: [visited]}
  changed-the-port:
    run:
      - >-
        kubectl patch service api -p '{"spec": {"ports": [{"port": 80, "targetPort": 80}]}}'
    misses: [visited]
    when: 'svc["api"].spec.ports.all(p, string(p.targetPort) != "8080") && deploy["api"].spec.template.spec.containers[0].args.exists(a, a.contains(":8080"))'
    en: The `targetPort` 8080 was right. A program listens on a port and on an address. Check both.
    zh: '`targetPort` 原来的 8080 是对的。程序监听的不只是端口，还有地址，两者都要检查。'
  another-pod:
    run:
      - >-
        kubectl run api-fixed --image=hashicorp/http-echo:1.0 -l app=api --port=5678 --dry-run=client -o yaml -- -text=ok
        | sed 's/containerPort: 5678/{name: http, &}/' | kubectl create -f -
      - >-
        kubectl patch service api -p '{"spec": {"ports": [{"port": 80, "targetPort": "http"}]}}'
    misses: [same-server]
    when: 'podsSelectedBy(svc["api"]).exists(p, size(p.metadata.ownerReferences) == 0)'
    en: The Service also selects your own Pod. Fix the Deployment, and delete that Pod.
    zh: Service 也选中了你自己创建的 Pod。请修复 Deployment，并删除那个 Pod。
wait: 25s
title:
  en: It works only with port-forward
  zh: 只有 port-forward 能访问
complaint:
  en: “With `kubectl port-forward deployment/api 8080`, our API answers. But the Pod `visitor` gets `Connection refused` from the Service `api`.”
  zh: “用 `kubectl port-forward deployment/api 8080` 时，我们的 API 能正常响应。可是 Pod `visitor` 访问 Service `api` 却得到 `Connection refused`。”
hints:
  - en: The Service has an endpoint with the right port. Does a request from `visitor` directly to that endpoint work?
    zh: Service 有端点，端口也是对的。从 `visitor` 直接请求这个端点，能成功吗？
    look: kubectl describe service api
  - en: The Pod itself refuses the connection. Its image has no shell, so run `netstat -ltn` in an ephemeral container, with `kubectl debug`. Read `Local Address`.
    zh: 是 Pod 自己拒绝了连接。它的镜像里没有 Shell，请用 `kubectl debug` 在临时容器里执行 `netstat -ltn`，看看 `Local Address`。
  - en: '`127.0.0.1` can be reached only from inside the Pod. Change the address in `-listen` to `0.0.0.0`, which means all of the Pod''s addresses.'
    zh: '`127.0.0.1` 只能从 Pod 内部访问。请把 `-listen` 里的地址改成 `0.0.0.0`，它表示 Pod 的所有地址。'
    look: kubectl edit deployment api
mended:
  en: >-
    The program listened only on `127.0.0.1`, the loopback address. A **Service** forwards to the Pod's IP address,
    where nothing listened. `kubectl port-forward` connects from inside the Pod's network, so it hid the problem.

    Many development servers use this address by default. In a container, listen on `0.0.0.0`.

    Read more: [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
  zh: |-
    程序只监听了回环地址 `127.0.0.1`。**Service** 把连接转发到 Pod 的 IP 地址，而那里没有程序在监听。`kubectl port-forward` 是从 Pod 的网络内部发起连接的，所以掩盖了这个问题。
    很多开发用的服务器默认使用这个地址。在容器里，应当监听 `0.0.0.0`。
    延伸阅读：[调试 Service](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-service/)
