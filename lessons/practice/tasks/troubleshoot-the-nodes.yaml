minutes: 7
points: 7
bullets: [A2.1]
version: 1.37
random: by-purpose
wait: 30s
causes:
  - challenges/a-ghost
  - incidents/kubelet-stopped@payments
  - incidents/node-left-cordoned@catalog
  - incidents/untolerated-taint@payments
  - challenges/the-morning-after
  - challenges/two-empty-machines
  - challenges/a-picky-database
  - challenges/not-ready-after-a-reboot
title: { en: Troubleshoot a cluster and its nodes, zh: 排查集群与节点故障 }
text:
  en: This cluster has one fault. From the laptop, you can log in to every node with `ssh`, and use `sudo` there.
  zh: 这个集群有一处故障。你可以从笔记本电脑用 `ssh` 登录每个节点，并在节点上使用 `sudo`。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-cluster/
    en: Troubleshooting Clusters
    zh: 集群故障排查
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
    en: Debug Pods
    zh: 调试 Pod
explanation:
  en: |
    In a task like this, start with `kubectl get nodes` and `kubectl describe node`. If a node is not ready, log in and read `sudo journalctl -u kubelet`.
  zh: |
    遇到这类题目，先执行 `kubectl get nodes` 和 `kubectl describe node`。如果节点未就绪，就登录该节点，查看 `sudo journalctl -u kubelet`。
