minutes: 7
points: 7
bullets: [A2.2]
version: 1.37
random: by-purpose
wait: 30s
causes:
  - challenges/no-comment
  - incidents/scheduler-missing@cart
  - incidents/kube-proxy-down@catalog
  - incidents/dns-scaled-to-zero@dns
  - incidents/wrong-dns-zone@dns
  - challenges/new-service-does-not-answer
  - challenges/empty-after-the-restore
  - challenges/the-fix-has-no-effect
title: { en: Troubleshoot a cluster after maintenance, zh: 排查维护后的集群故障 }
text:
  en: An administrator has worked on this cluster, and left one fault. From the laptop, you can log in to every node with `ssh`, and use `sudo` there.
  zh: 管理员操作过这个集群，留下了一处故障。你可以从笔记本电脑用 `ssh` 登录每个节点，并在节点上使用 `sudo`。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-cluster/
    en: Troubleshooting Clusters
    zh: 集群故障排查
  - url: https://kubernetes.io/docs/concepts/overview/components/
    en: Kubernetes Components
    zh: Kubernetes 组件
explanation:
  en: |
    In a task like this, start with `kubectl get pods -n kube-system`. Look for a component that is missing, as well as for one that crashes.
  zh: |
    遇到这类题目，先执行 `kubectl get pods -n kube-system`。既要找崩溃的组件，也要留意缺少了哪个组件。
