minutes: 6
points: 6
bullets: [D3.5]
version: 1.37
random: by-purpose
wait: 30s
causes:
  - challenges/never-heard-of-it
  - incidents/missing-image-tag@catalog
  - incidents/missing-config-key@cart
  - incidents/scaled-to-zero@payments
  - challenges/not-a-word
  - challenges/any-minute-now
  - challenges/stuck-after-review
  - challenges/update-does-not-arrive
  - challenges/out-of-the-blue
title: { en: Troubleshoot a Deployment, zh: 排查 Deployment 故障 }
text:
  en: A Deployment does not run as it should. The cluster itself is healthy.
  zh: 一个 Deployment 没有按预期运行。集群本身是正常的。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
    en: Debug Pods
    zh: 调试 Pod
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    en: Debug Running Pods
    zh: 调试运行中的 Pod
explanation:
  en: |
    In a task like this, go from the Deployment to its ReplicaSet and its Pods. Read the status and the events of each with `kubectl describe`.
  zh: |
    遇到这类题目，依次检查 Deployment、它的 ReplicaSet 和 Pod，用 `kubectl describe` 查看各自的状态和事件。
