title:
  en: CoreDNS was scaled to zero
  zh: CoreDNS 被缩容到了零
lesson: coredns
challenge: what-was-the-name
break:
  - kubectl scale deployment coredns -n kube-system --replicas=0
  - {wait: 5s}
fixed: >-
  podsSelectedBy(allServices.byName("kube-system", "kube-dns")).exists(p, isReady(p) && size(p.metadata.ownerReferences) > 0)
repair:
  - kubectl scale deployment coredns -n kube-system --replicas=2
wrong:
  addresses:
    - ip_of() { kubectl get service $1 -o jsonpath='{.spec.clusterIP}'; }
    - kubectl set env deployment/web UPSTREAMS=/products=http://$(ip_of catalog),/cart=http://$(ip_of cart),/checkout=http://$(ip_of payments)
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: No name resolves, in any Pod. Is the cluster's DNS server running?
    zh: 所有 Pod 都无法解析域名。集群的 DNS 服务器在运行吗？
    look: kubectl get deployments,endpointslices -n kube-system
  - en: The Deployment `coredns` in `kube-system` has zero replicas. Scale it up.
    zh: >-
      `kube-system` 里的 Deployment `coredns` 副本数为零。请给它扩容。
explanation:
  en: |-
    A colleague scaled **CoreDNS** to zero to restart it, and did not scale it up again. The home page needs no lookup, but every call to another Service does.
    `web` logged failed lookups for all names, and the Service `kube-dns` had no endpoints.
  zh: |-
    同事为了重启 **CoreDNS** 把它缩容到零，之后忘了扩容。首页不需要域名查询，但调用其他 Service 都需要。
    `web` 的日志显示所有域名都解析失败，而 Service `kube-dns` 没有端点。
