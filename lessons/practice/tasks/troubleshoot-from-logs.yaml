minutes: 6
points: 6
bullets: [A2.4, D3.4, D3.5]
version: 1.37
random: by-purpose
wait: 30s
causes:
  - challenges/up-and-down
  - incidents/bad-release@cart
  - incidents/read-only-filesystem@catalog
  - incidents/wrong-upstream-name@payments
  - incidents/half-rotated-token@payments
  - incidents/newline-in-secret@payments
  - challenges/half-a-shop
  - challenges/password-rejected
  - challenges/crashes-with-a-clean-log
title: { en: Troubleshoot an application from its output, zh: 根据输出排查应用故障 }
text:
  en: An application fails. Use the output of its containers to find out why.
  zh: 一个应用出了故障。请根据容器的输出查明原因。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    en: Debug Running Pods
    zh: 调试运行中的 Pod
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
    en: Debug Pods
    zh: 调试 Pod
explanation:
  en: |
    In a task like this, cause the error once, and then read `kubectl logs --all-containers`. After a crash, add `--previous`.
  zh: |
    遇到这类题目，先重现一次错误，再查看 `kubectl logs --all-containers`。如果容器崩溃过，就加上 `--previous`。
