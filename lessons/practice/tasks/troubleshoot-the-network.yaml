minutes: 7
points: 7
bullets: [A2.5]
version: 1.37
random: by-purpose
wait: 30s
causes:
  - challenges/what-was-the-name
  - incidents/overlay-blocked@worker-2
  - incidents/policy-blocks-caller@payments
  - incidents/policy-blocks-dns@web
  - incidents/wrong-dns-policy@web
  - incidents/exact-ingress-path@ingress
  - challenges/down-since-the-security-review
  - challenges/one-app-cannot-connect
title: { en: Troubleshoot traffic in a cluster, zh: 排查集群中的通信故障 }
text:
  en: Some requests do not arrive. The fault can be in an application or in the cluster. From the laptop, you can log in to every node with `ssh`, and use `sudo` there.
  zh: 有些请求无法送达。故障可能在应用中，也可能在集群中。你可以从笔记本电脑用 `ssh` 登录每个节点，并在节点上使用 `sudo`。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
    en: Debug Services
    zh: 调试 Service
  - url: https://kubernetes.io/docs/tasks/debug/debug-cluster/
    en: Troubleshooting Clusters
    zh: 集群故障排查
explanation:
  en: |
    In a task like this, test from the client's Pod: first the name, then the Service's address, then a Pod's address. The results show which layer fails.
  zh: |
    遇到这类题目，从客户端 Pod 内依次测试名称、Service 的地址和 Pod 的地址，由结果判断是哪一层出了问题。
