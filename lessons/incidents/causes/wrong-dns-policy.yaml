title:
  en: web did not use the cluster DNS
  zh: web 没有使用集群 DNS
lesson: service-dns
challenge: one-app-cannot-connect
break:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"dnsPolicy":"Default"}}}}'
  - kubectl rollout status deployment web
release: {of: deployment/__place__, note: write out the defaults}
fixed: >-
  __deployment__.exists(d, isReady(d)
  && (podSpecOf(d).dnsPolicy.startsWith("ClusterFirst") || "10.96.0.10" in podSpecOf(d).dnsConfig.nameservers))
repair:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst"}}}}'
repairs:
  own-settings:
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"dnsPolicy":"None","dnsConfig":{"nameservers":["10.96.0.10"],"searches":["default.svc.cluster.local"]}}}}}'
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
  - en: >-
      `web` cannot resolve the name of any Service. Which name server does it ask? The cluster's is `10.96.0.10`.
    zh: >-
      `web` 解析不了任何 Service 的名字。它查询的是哪个域名服务器？集群的是 `10.96.0.10`。
    look: kubectl exec deployment/web -- cat /etc/resolv.conf
  - en: The `dnsPolicy` of `web` is `Default`, which uses the node's settings. Change it to `ClusterFirst`.
    zh: >-
      `web` 的 `dnsPolicy` 是 `Default`，也就是使用节点的设置。请改成 `ClusterFirst`。
explanation:
  en: |-
    A colleague set the **DNS policy** of `web` to `Default`. Despite its name, that is not the default: the Pod gets the node's name server, which knows no Services.
    Lookups of Services failed in `web`, but worked in other Pods. Its `/etc/resolv.conf` showed the difference.
  zh: |-
    同事把 `web` 的 **DNS 策略**设成了 `Default`。虽然叫这个名字，它却不是默认值：Pod 会使用节点的域名服务器，而后者无法解析 Service 名称。
    `web` 里解析不了 Service 名称，其他 Pod 里却正常。差别就在它的 `/etc/resolv.conf` 里。
