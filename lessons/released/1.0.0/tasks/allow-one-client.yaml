# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [billing, orders, payroll, catalog]
  app: [ledger, stock, quotes]
  client: [portal, checkout, kiosk]
wait: '20s'
editions:
  task/1:
  - {id: policy, points: 1, cel: 'allNetworkpolicies.filter(n, n.metadata.namespace == "__ns__" && n.metadata.name == "__app__-access") .map(n, n.spec.podSelector.matchLabels == {"app": "__app__"} || n.spec.podSelector.matchExpressions.exists(e, e.key == "app" && e.operator == "In" && e.values == ["__app__"])) == [true]', en: 'The NetworkPolicy `__app__-access` in `__ns__` selects only the Pods of `__app__`', zh: '`__ns__` 中的 NetworkPolicy `__app__-access` 只选中 `__app__` 的 Pod'}
  - {id: client-connects, points: 0, run: 'kubectl -n frontend exec __client__ -- wget -T 2 -qO- __app__.__ns__:8080', prints: 'Welcome to nginx', en: 'The Pod `__client__` in `frontend` can still connect to port `8080` of the Service', zh: '`frontend` 中的 Pod `__client__` 仍然可以连接 Service 的 `8080` 端口'}
  - {id: others-blocked, points: 3, needs: [policy, client-connects], run: 'kubectl -n frontend exec batch -- wget -T 2 -qO /dev/null __app__.__ns__:8080 && echo frontend/batch connects; kubectl -n __ns__ exec preview -- wget -T 2 -qO /dev/null __app__.__ns__:8080 && echo __ns__/preview connects', prints: 'timed out[^]*timed out', en: 'Pods without the label `role=__client__`, and Pods outside `frontend`, cannot connect', zh: '没有标签 `role=__client__` 的 Pod，以及 `frontend` 之外的 Pod，都无法连接'}
  - {id: one-port, points: 1, needs: [policy, client-connects], run: 'kubectl -n frontend exec __client__ -- wget -T 2 -qO- __app__.__ns__:9090', prints: 'timed out', en: 'The Pod `__client__` cannot connect to the other port, `9090`', zh: 'Pod `__client__` 无法连接另一个端口 `9090`'}
  - {id: address, points: 1, lesson: nobody-lives-here, cel: 'machines["control-plane"].files["/opt/answers/ip.txt"].trim() == allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__")[0].spec.clusterIP', en: '`/opt/answers/ip.txt` has the ClusterIP of the Service `__app__`', zh: '`/opt/answers/ip.txt` 中是 Service `__app__` 的 ClusterIP'}
  task/2:
  - {id: policy, points: 1, cel: 'extraSelectedPods("networkpolicy/__app__-access in __ns__", ["deployment/__app__ in __ns__"]) == [] && selects(allNetworkpolicies.byName("__ns__", "__app__-access").spec.podSelector, allDeployments.byName("__ns__", "__app__").spec.template)', en: 'The NetworkPolicy `__app__-access` in `__ns__` selects only the Pods of `__app__`', zh: '`__ns__` 中的 NetworkPolicy `__app__-access` 只选中 `__app__` 的 Pod'}
  - client-connects
  - {id: enforced, points: 0, request: {to: 'svc/__app__', namespace: __ns__, port: 8080, from: deploy/coredns, fromNamespace: kube-system, status: none}, en: 'A connection from a Pod in `kube-system` is blocked', zh: '来自 `kube-system` 中 Pod 的连接被阻止'}
  - {id: others-blocked, points: 2, needs: [policy, client-connects, enforced], cel: 'extraTraffic("deployment/__app__ in __ns__", "from", ["role=__client__ in frontend"]) == [] && missingTraffic("deployment/__app__ in __ns__", "from", ["role=__client__ in frontend on 80"]) == []', en: 'All Pods in `frontend` with the label `role=__client__` may connect, and no other Pod or address may', zh: '`frontend` 中带有标签 `role=__client__` 的 Pod 都可以连接，其他 Pod 和地址都不可以'}
  - {id: one-port, points: 1, needs: [policy, client-connects], cel: 'extraTraffic("deployment/__app__ in __ns__", "from", ["any on 80"]) == []', en: 'Only the Pods'' TCP port `80`, the target of the Service''s port `8080`, is open', zh: '只开放了 Pod 的 TCP 端口 `80`，即 Service 端口 `8080` 的目标端口'}
  - {id: rest-is-open, points: 1, needs: [policy, client-connects], cel: 'missingTraffic("deployment/__app__ in __ns__", "to", ["any"]) == [] && ["role=__client__ in __ns__", "role=__client__ in frontend", "role=batch in frontend"].all(others, missingTraffic(others, "from", ["any"]) == [] && missingTraffic(others, "to", ["any"]) == [])', en: 'Outgoing traffic and the traffic of other Pods are not restricted', zh: '出站流量和其他 Pod 的流量没有受到限制'}
  - address
