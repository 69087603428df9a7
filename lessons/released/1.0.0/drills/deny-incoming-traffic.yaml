# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [billing, staging, sales, support]
  name: [deny-all, default-deny, isolate]
wait: '15s'
editions:
  task/1:
  - {id: policy, points: 1, cel: 'allNetworkpolicies.exists(n, n.metadata.namespace == "__ns__" && n.metadata.name == "__name__" && size(n.spec.podSelector.matchLabels) == 0 && size(n.spec.podSelector.matchExpressions) == 0 && n.spec.policyTypes == ["Ingress"] && size(n.spec.ingress) == 0)', en: '`__name__` in `__ns__` selects all Pods, has only the type `Ingress`, and has no rule', zh: '`__ns__` 中的 `__name__` 选中所有 Pod，类型只有 `Ingress`，且没有任何规则'}
  task/2:
  - {id: policy, points: 1, cel: 'size(allNetworkpolicies.byName("__ns__", "__name__").spec.podSelector.matchLabels) == 0 && size(allNetworkpolicies.byName("__ns__", "__name__").spec.podSelector.matchExpressions) == 0 && "Ingress" in allNetworkpolicies.byName("__ns__", "__name__").spec.policyTypes && allNetworkpolicies.filter(n, n.metadata.namespace == "__ns__").all(n, size(n.spec.ingress) == 0) && missingTraffic("pods in __ns__", "to", ["any"]) == []', en: '`__name__` in `__ns__` selects all Pods. No incoming traffic is allowed, and all outgoing traffic is', zh: '`__ns__` 中的 `__name__` 选中所有 Pod；入站流量全部被拒绝，出站流量不受限制'}
