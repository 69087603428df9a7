minutes: 5
version: 1.37
random: by-purpose
topic: networking
difficulty: intermediate
requires: [nobody-lives-here]
apply:
  - visitor: {asks: web}
run:
  - kubectl create deployment web --image=nginx:1.30
  - kubectl expose deployment web --port=80
  - kubectl scale deployment coredns -n kube-system --replicas=0
symptom: 'deploy["web"].status.readyReplicas == 1 && "web" in svc && po["visitor"].status.containerStatuses.exists(c, has(c.state.running) && !c.ready) && events.exists(e, e.message.contains("timed out"))'
names: {address: 'svc["web"].spec.clusterIP'}
goals:
  - visited: {from: web}
  - same-visitor: {}
  - same-server: {of: web}
  - new-visitor-works: {}
repairs:
  - ['kubectl scale deployment coredns -n kube-system --replicas=2']
wrong:
  service-anew:
    run: ['kubectl delete service web', 'kubectl expose deployment web --port=80']
    misses: [visited]
    when: 'svc["web"].metadata.uid != start.svc["web"].metadata.uid'
    en: The original Service was correct, so creating it again does not fix the name.
    zh: 原来的 Service 是正确的，重新创建它并不能让名字恢复解析。
  restarted-nobody:
    run: ['kubectl rollout restart deployment coredns -n kube-system']
    misses: [visited]
    when: >-
      typed.exists(t, t.contains("rollout restart") && t.contains("coredns"))
      && allDeployments.byName("kube-system", "coredns").spec.replicas == 0
    en: A restart only replaces the Pods that a Deployment has. How many does `coredns` have?
    zh: 重启只会替换 Deployment 现有的 Pod。`coredns` 现在有几个 Pod？
  edited-hosts:
    run:
      - kubectl exec visitor -- sh -c "echo $(kubectl get service web -o jsonpath='{.spec.clusterIP}') web web.default.svc.cluster.local >> /etc/hosts"
    misses: [new-visitor-works]
title:
  en: It worked until this morning
  zh: 今天早上突然访问不了
complaint:
  en: >-
    “My Pod `visitor` has always loaded `http://web`. Since this morning it times out. We changed neither the
    Deployment nor the Service `web`.”
  zh: “我的 Pod `visitor` 一直能打开 `http://web`，今天早上开始却总是超时。`web` 的 Deployment 和 Service 我们都没动过。”
hints:
  - en: Test the address and the name separately. Can `visitor` load the page from the Service's ClusterIP?
    zh: 把地址和名字分开测试：`visitor` 能通过 Service 的 ClusterIP 打开网页吗？
    look: kubectl exec visitor -- wget -q -O - http://{address}
  - en: >-
      The address works, so the name is the problem. Pods look up names in the cluster's DNS server, CoreDNS. It
      runs in the namespace `kube-system`.
    zh: 地址能访问，说明问题出在名字上。Pod 通过集群的 DNS 服务器 CoreDNS 解析名字，它运行在命名空间 `kube-system` 里。
    look: kubectl get deployments -n kube-system
  - en: >-
      `0/0` means that `coredns` is scaled to zero replicas. Scale it to two with `kubectl scale`, and add `-n
      kube-system`.
    zh: '`0/0` 表示 `coredns` 被缩容到了零个副本。请用 `kubectl scale` 把它扩到两个，记得加上 `-n kube-system`。'
mended:
  en: >-
    The **cluster DNS** was down, because CoreDNS had been scaled to zero replicas. Kubernetes reported no error,
    since zero was the wanted number.

    When a Service works by its IP address but not by its name, check DNS: `kubectl get pods -n kube-system -l
    k8s-app=kube-dns`.

    Read more: [Debugging DNS Resolution](https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/)
  zh: |-
    **集群 DNS** 停止了工作，因为 CoreDNS 被缩容到了零个副本。期望的副本数就是零，所以 Kubernetes 没有报任何错。
    Service 用 IP 地址能访问、用名字却不行时，请检查 DNS：`kubectl get pods -n kube-system -l k8s-app=kube-dns`。
    延伸阅读：[调试 DNS 问题](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/dns-debugging-resolution/)
