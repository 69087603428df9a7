# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [imports, uploads, partners]
  app: [converter, parser, fetcher]
  data: [warehouse, vault]
  port: ['7000', '8200', '9400']
wait: '15s'
editions:
  task/3:
  - {id: policy, points: 0, cel: '"Egress" in allNetworkpolicies.byName("__ns__", "__app__-egress").spec.policyTypes && selects(allNetworkpolicies.byName("__ns__", "__app__-egress").spec.podSelector, allDeployments.byName("__ns__", "__app__").spec.template)', en: 'The NetworkPolicy `__app__-egress` restricts the outgoing traffic of `__app__`', zh: 'NetworkPolicy `__app__-egress` 限制 `__app__` 的出站流量'}
  - {id: only-this-app, points: 0, needs: [policy], run: 'ip=$(kubectl -n __data__ get pod reports -o jsonpath=''{.status.podIP}''); for from in monitor deploy/__app__; do echo $from: $(kubectl -n __ns__ exec $from -- wget -T 2 -qO- $ip:__port__ 2>/dev/null || echo blocked); done', values: {monitor: reports, 'deploy/__app__': blocked}, en: 'The Pod `reports` in `__data__` is blocked for `__app__`, but not for the Pod `monitor`', zh: '`__app__` 无法连接 `__data__` 中的 Pod `reports`，而 Pod `monitor` 可以'}
  - {id: store, points: 2, needs: [only-this-app], run: 'kubectl -n __ns__ exec deploy/__app__ -- wget -T 2 -qO- $(kubectl -n __data__ get service store -o jsonpath=''{.spec.clusterIP}'')', prints: '^store$', en: '`__app__` can connect to the ClusterIP of the Service `store`', zh: '`__app__` 可以连接 Service `store` 的 ClusterIP'}
  - {id: dns, points: 2, needs: [only-this-app], run: 'kubectl -n __ns__ exec deploy/__app__ -- nslookup store.__data__.svc.cluster.local', prints: 'Name:\s+store', en: '`__app__` can resolve names', zh: '`__app__` 可以解析域名'}
  - {id: nothing-else, points: 2, needs: [store], cel: 'extraTraffic("deployment/__app__ in __ns__", "to", ["deployment/store in __data__ on __port__", "any on 53,53/UDP", allServices.byName("__data__", "store").spec.clusterIP + "/32"]) == [] && missingTraffic("deployment/__app__ in __ns__", "to", ["deployment/store in __data__ on __port__"]) == []', en: 'Apart from DNS, `__app__` may connect to port __port__ of all `store` Pods in `__data__`, and to nothing else', zh: '除 DNS 之外，`__app__` 可以且只能连接 `__data__` 中所有 `store` Pod 的 __port__ 端口'}
  - {id: rest-is-open, points: 1, needs: [store], cel: 'extraSelectedPods("networkpolicy/__app__-egress in __ns__", ["deployment/__app__ in __ns__"]) == [] && missingTraffic("deployment/__app__ in __ns__", "from", ["any"]) == [] && ["deployment/store in __data__", "run=reports in __data__", "run=monitor in __ns__", "app=store in __ns__"].all(others, missingTraffic(others, "from", ["any"]) == [] && missingTraffic(others, "to", ["any"]) == [])', en: 'Other Pods and incoming traffic are not restricted', zh: '其他 Pod 和入站流量都没有受到限制'}
