minutes: 6
points: 6
bullets: [A2.5, D5.2]
version: 1.37
random: by-purpose
wait: 30s
causes:
  - challenges/an-empty-house
  - incidents/wrong-target-port@catalog
  - incidents/service-in-wrong-namespace@payments
  - incidents/selector-too-broad@cart
  - incidents/renamed-service-port@web
  - challenges/nobody-opens
  - challenges/labels-match-but-no-answer
  - challenges/sometimes-the-wrong-page
  - challenges/works-only-with-port-forward
  - incidents/wrong-selector@cart
title: { en: Troubleshoot access to an application, zh: 排查应用的访问故障 }
text:
  en: An application runs, but its clients do not get the right response.
  zh: 应用在运行，但客户端得不到正确的响应。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
    en: Debug Services
    zh: 调试 Service
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
    en: Debug Pods
    zh: 调试 Pod
explanation:
  en: |
    In a task like this, follow the request: the name and port of the Service, its EndpointSlices, and then the address and port on which the Pod listens.
  zh: |
    遇到这类题目，沿着请求的路径检查：先看 Service 的名称和端口，再看它的 EndpointSlice，最后看 Pod 监听的地址和端口。
