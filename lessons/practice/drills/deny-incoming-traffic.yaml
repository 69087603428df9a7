minutes: 2
lesson: network-policies
bullets: [A5.2, D5.1]
version: 1.37
random: by-purpose
vary:
  ns: [billing, staging, sales, support]
  name: [deny-all, default-deny, isolate]
apply: [{kind: Namespace, metadata: {name: __ns__}}]
title:
  en: Deny all incoming traffic
  zh: 拒绝所有入站流量
text:
  en: Create a NetworkPolicy `__name__` that denies all incoming traffic to every Pod in the namespace `__ns__`. It must not restrict outgoing traffic.
  zh: 创建名为 `__name__` 的 NetworkPolicy，拒绝发往命名空间 `__ns__` 中所有 Pod 的入站流量，但不限制出站流量。
wait: 15s
goals:
  - id: policy
    points: 1
    cel: >-
      size(allNetworkpolicies.byName("__ns__", "__name__").spec.podSelector.matchLabels) == 0 &&
      size(allNetworkpolicies.byName("__ns__", "__name__").spec.podSelector.matchExpressions) == 0 &&
      "Ingress" in allNetworkpolicies.byName("__ns__", "__name__").spec.policyTypes &&
      allNetworkpolicies.filter(n, n.metadata.namespace == "__ns__").all(n, size(n.spec.ingress) == 0) &&
      missingTraffic("pods in __ns__", "to", ["any"]) == []
    en: '`__name__` in `__ns__` selects all Pods. No incoming traffic is allowed, and all outgoing traffic is'
    zh: '`__ns__` 中的 `__name__` 选中所有 Pod；入站流量全部被拒绝，出站流量不受限制'
explanation:
  en: An empty `podSelector` selects every Pod of the namespace, and the type `Ingress` without rules allows nothing in. No command generates a policy, so write the manifest and use `kubectl apply -f`.
  zh: 空的 `podSelector` 选中命名空间中的所有 Pod，类型为 `Ingress` 而没有规则，就不放行任何入站流量。没有命令能生成策略，需要自己编写清单，再用 `kubectl apply -f` 应用。
solutions:
  manifest:
    - |
      kubectl apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: __name__
        namespace: __ns__
      spec:
        podSelector: {}
        policyTypes: [Ingress]
      EOF
  defaults:
    - echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"__name__","namespace":"__ns__"},"spec":{"podSelector":{},"ingress":[]}}' | kubectl create -f -
  egress-allowed:
    - echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"__name__","namespace":"__ns__"},"spec":{"podSelector":{},"egress":[{}]}}' | kubectl create -f -
wrong:
  empty-rule:
    points: 0
    run:
      - echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"__name__","namespace":"__ns__"},"spec":{"podSelector":{},"ingress":[{}]}}' | kubectl create -f -
undo:
  - kubectl delete networkpolicy __name__ -n __ns__
