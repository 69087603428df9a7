title:
  en: A NetworkPolicy blocked the DNS lookups of web
  zh: NetworkPolicy 拦截了 web 的 DNS 查询
lesson: network-policies
challenge: down-since-the-security-review
break:
  - |-
    kubectl create -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: baseline}
    spec:
      podSelector: {matchLabels: {app: web}}
      policyTypes: [Egress]
      egress:
        - to: [{podSelector: {}}]
        - ports: [{port: 53}]
    EOF
fixed: >-
  __web__.exists(w, ["deployment/coredns in kube-system", "10.244.0.0/16"].exists(peer,
  missingTraffic("deployment/" + w.metadata.name + " in default", "to", [peer + " on 53/UDP"]) == []))
allow: ['network-policy Deployment/web egress:']
repair:
  - kubectl patch networkpolicy baseline --type=json -p '[{"op":"add","path":"/spec/egress/1/ports/-","value":{"port":53,"protocol":"UDP"}}]'
repairs:
  only-coredns:
    - kubectl patch networkpolicy baseline --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{},"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}}}]}}]'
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
  - en: The lookups of `web` time out, although CoreDNS runs. What may `web` send?
    zh: CoreDNS 在运行，`web` 的域名查询却超时。`web` 可以发出哪些流量？
    look: kubectl describe networkpolicies
  - en: The policy `baseline` allows port 53 only for TCP. Allow it for UDP too.
    zh: 策略 `baseline` 只放行了 TCP 的 53 端口。请把 UDP 也放行。
explanation:
  en: |-
    A new **NetworkPolicy** allowed port 53 without a `protocol`, which means TCP. Lookups use UDP, so `web` could not resolve any name.
    Lookups timed out in `web`, but worked in other Pods. `kubectl describe networkpolicies` showed `53/TCP`.
  zh: |-
    新的 **NetworkPolicy** 放行 53 端口时没有写 `protocol`，也就是只放行 TCP。域名查询用的是 UDP，所以 `web` 无法解析任何域名。
    `web` 里的查询超时，其他 Pod 里却正常。`kubectl describe networkpolicies` 显示的是 `53/TCP`。
