title:
  en: A NetworkPolicy blocked the requests to __place__
  zh: NetworkPolicy 拦截了发往 __place__ 的请求
lesson: network-policies
break:
  - |-
    kubectl create -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: backend}
    spec:
      podSelector: {matchLabels: {app: __place__}}
      ingress:
        - from: [{podSelector: {matchLabels: {app: frontend}}}]
    EOF
fixed: >-
  __deployment__.exists(d, __web__.exists(w, ["deployment/" + w.metadata.name + " in default", "10.244.0.0/16"].exists(peer,
  missingTraffic("deployment/" + d.metadata.name + " in default", "from", [peer + " on 8080"]) == [])))
allow: ['network-policy Deployment/__place__ ingress:']
repair:
  - kubectl patch networkpolicy backend -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"web"}}}]}]}}'
repairs:
  one-port:
    - kubectl patch networkpolicy backend -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"web"}}}],"ports":[{"port":8080}]}]}}'
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: >-
      `__place__` is ready, but connections to it time out. Something drops the packets.
    zh: >-
      `__place__` 已就绪，连接却超时。数据包在途中被丢弃了。
    look: kubectl describe networkpolicies
  - en: The policy `backend` allows only Pods with `app=frontend`. Make it allow `app=web`.
    zh: 策略 `backend` 只放行带有 `app=frontend` 的 Pod。请让它放行 `app=web`。
explanation:
  en: |-
    A new **NetworkPolicy** allowed connections to `__place__` only from `app=frontend`, but the caller has `app=web`. The Pod stayed ready, because its own node can always reach it.
    A connection that times out, instead of being refused, suggests dropped packets. `kubectl get all` does not list NetworkPolicies, so ask for them by name.
  zh: |-
    新的 **NetworkPolicy** 只允许 `app=frontend` 连接 `__place__`，而调用方的标签是 `app=web`。Pod 一直是就绪的，因为它所在的节点总能访问它。
    连接超时而不是被拒绝，多半是数据包被丢弃了。`kubectl get all` 不会列出 NetworkPolicy，需要单独查询。
