title:
  en: The Service __place__ was in another namespace
  zh: Service __place__ 建在了别的命名空间
lesson: namespaces
challenge: labels-match-but-no-answer
break:
  - kubectl create namespace staging
  - kubectl delete service __place__
  - kubectl create service clusterip __place__ -n staging --tcp=80:8080
fixed: >-
  allDeployments.exists(d, "NAME" in envOf(d) && envOf(d)["NAME"] == "__place__"
  && allServices.exists(s, s.metadata.namespace == d.metadata.namespace && selects(s.spec.selector, d.spec.template)))
repair:
  - kubectl expose deployment __place__ --port=80 --target-port=8080
  - kubectl delete service __place__ -n staging
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: The name `__place__` does not resolve. A short name finds only a Service in the caller's namespace.
    zh: 域名 `__place__` 无法解析。短域名只能解析到调用方所在命名空间的 Service。
    look: kubectl get services -A
  - en: The Service `__place__` is in `staging`, but its Pod is in `default`. Create it there, with port 80 and target port 8080.
    zh: Service `__place__` 在 `staging`，它的 Pod 却在 `default`。请在 `default` 创建它，端口为 80，目标端口为 8080。
explanation:
  en: |-
    A colleague deleted the Service `__place__`, and created it again in the wrong **namespace**. There it had another DNS name, and selected no Pods.
    `web` logged `no such host` for this name. `kubectl get services -A` showed where the Service was.
  zh: |-
    同事删除了 Service `__place__`，重建时却用错了**命名空间**。它的域名因此变了，也选不到任何 Pod。
    `web` 的日志显示，解析该域名时报 `no such host`。`kubectl get services -A` 能看出 Service 在哪里。
