minutes: 6
points: 6
bullets: [D3.5]
version: 1.37
random: by-purpose
wait: 30s
causes:
  - challenges/in-mid-sentence
  - incidents/out-of-memory@catalog
  - incidents/cpu-throttled@cart
  - incidents/request-too-high@payments
  - incidents/quota-exceeded@cart
  - challenges/nobody-is-ill
  - challenges/the-third-man
title: { en: Troubleshoot a workload, zh: 排查工作负载故障 }
text:
  en: A workload does not run as it should. The cluster itself is healthy.
  zh: 一个工作负载没有按预期运行。集群本身是正常的。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
    en: Debug Pods
    zh: 调试 Pod
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    en: Debug Running Pods
    zh: 调试运行中的 Pod
explanation:
  en: |
    In a task like this, read `kubectl get events` and the container's last state. Compare its requests and limits with what it needs, and with what the nodes and the quota allow.
  zh: |
    遇到这类题目，先看 `kubectl get events` 和容器上一次的状态，再把它的请求和限制与实际需求、节点容量和配额对照。
