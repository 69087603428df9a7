minutes: 6
points: 6
bullets: [D3.2, D3.5]
version: 1.37
random: by-purpose
wait: 30s
causes:
  - challenges/left-outside
  - incidents/wrong-readiness-path@cart
  - incidents/early-liveness-probe@catalog
  - incidents/hung-process@payments
  - incidents/loopback-address@cart
  - challenges/no-morning-person
title: { en: Troubleshoot an unhealthy application, zh: 排查不健康的应用 }
text:
  en: The containers of an application start, but it does not serve its clients. The cluster itself is healthy.
  zh: 应用的容器能够启动，却无法为客户端提供服务。集群本身是正常的。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
    en: Debug Pods
    zh: 调试 Pod
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    en: Debug Running Pods
    zh: 调试运行中的 Pod
explanation:
  en: |
    In a task like this, read the events in `kubectl describe pod`. They say which probe failed, and how. Then decide whether the probe or the application is wrong.
  zh: |
    遇到这类题目，先看 `kubectl describe pod` 中的事件，了解哪个探针失败、如何失败，再判断问题出在探针还是应用。
