title:
  en: __place__ listened only on 127.0.0.1
  zh: __place__ 只监听了 127.0.0.1
lesson: exec-and-debug
challenge: works-only-with-port-forward
break:
  - kubectl set env deployment/__place__ BIND=127.0.0.1
release: {of: deployment/__place__, note: use the settings from development}
fixed: >-
  __deployment__.exists(d, isReady(d)
  && !("BIND" in envOf(d) && envOf(d)["BIND"].matches("^(127[.]|localhost)")))
repair:
  - kubectl set env deployment/__place__ BIND-
repairs:
  all-addresses:
    - kubectl set env deployment/__place__ BIND=0.0.0.0
hints:
  - en: Start with the Pods. Does each of the four Deployments have a ready one?
    zh: 先看 Pod。四个 Deployment 是不是都有就绪的 Pod？
    look: kubectl get deployments,pods
  - en: The program in `__place__` runs, but its probe's connections are refused. On which address does it listen?
    zh: >-
      `__place__` 里的程序在运行，探针的连接却被拒绝。它监听的是哪个地址？
    look: kubectl logs deployment/__place__
  - en: Only the Pod itself can reach `127.0.0.1`. Remove the variable `BIND` from the Deployment.
    zh: 只有 Pod 自己能访问 `127.0.0.1`。请从 Deployment 里删除变量 `BIND`。
    look: kubectl set env deployment/__place__ --list
explanation:
  en: |-
    `BIND=127.0.0.1`, a setting for local development, made `__place__` listen on the **loopback address**. The kubelet's probes and the Service connect to the Pod's IP address, where nothing listened.
    The probe's event said `connection refused` although the port was right. The log showed the address.
  zh: |-
    本地开发用的配置 `BIND=127.0.0.1` 让 `__place__` 只监听**回环地址**。探针和 Service 访问的都是 Pod IP，而程序没有监听该地址。
    端口没有错，探针的事件却报 `connection refused`。日志里写着监听的地址。
