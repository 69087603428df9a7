title:
  en: CoreDNS served the wrong cluster domain
  zh: CoreDNS 配置了错误的集群域名
lesson: coredns
break:
  - kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/kubernetes shop.internal/' | kubectl replace -f -
  - kubectl rollout restart deployment coredns -n kube-system
  - kubectl rollout status deployment coredns -n kube-system
  - {wait: 5s}
fixed: >-
  allConfigmaps.exists(c, c.metadata.namespace == "kube-system" && "Corefile" in c.data
  && lines(c.data["Corefile"]).exists(l, l.matches("^(kubernetes|rewrite|name)[^#]*cluster.{1,3}local"))
  && allDeployments.exists(d, ("ConfigMap/" + c.metadata.name) in mountAt(d, "/etc/coredns/Corefile").sources))
  || ["worker-1", "worker-2"].all(n, machines[n].files["/var/lib/kubelet/config.yaml"].contains("shop.internal"))
repair:
  - kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes shop.internal/kubernetes cluster.local/' | kubectl replace -f -
  - kubectl rollout restart deployment coredns -n kube-system
repairs:
  both-domains:
    - kubectl get configmap coredns -n kube-system -o yaml | sed 's/shop.internal/shop.internal cluster.local/' | kubectl replace -f -
    - kubectl rollout restart deployment coredns -n kube-system
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: CoreDNS answers, but knows no Service. Pods look for names below `cluster.local`. Which domain does CoreDNS serve?
    zh: CoreDNS 有响应，却无法解析 Service 名称。Pod 查询的是 `cluster.local` 下的名字。CoreDNS 负责的是哪个域？
    look: kubectl describe configmap coredns -n kube-system
  - en: In the Corefile, change `shop.internal` to `cluster.local`. Then restart CoreDNS, or wait until it reloads the file.
    zh: 在 Corefile 里把 `shop.internal` 改成 `cluster.local`，然后重启 CoreDNS，或者等它重新加载。
explanation:
  en: |-
    A colleague wanted a second domain, but replaced `cluster.local` in the **Corefile**. The Pods still asked for names in that domain, and CoreDNS no longer knew them.
    Every lookup gave `no such host`, and the Pods of CoreDNS were as old as the errors. Compare the Corefile with a Pod's `/etc/resolv.conf`.
  zh: |-
    同事想增加一个域名，却把 **Corefile** 里的 `cluster.local` 替换掉了。Pod 仍然查询这个域下的名字，CoreDNS 却无法再解析它们。
    所有查询都报 `no such host`，而 CoreDNS 的 Pod 正是在错误出现时创建的。请对比 Corefile 和 Pod 里的 `/etc/resolv.conf`。
