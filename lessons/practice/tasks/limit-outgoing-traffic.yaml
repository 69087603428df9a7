minutes: 7
lesson: network-policies
bullets: [A5.2, A5.1]
version: 1.37
random: by-purpose
vary:
  ns: [imports, uploads, partners]
  app: [converter, parser, fetcher]
  data: [warehouse, vault]
  port: ['7000', '8200', '9400']
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: Namespace, metadata: { name: __data__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'busybox:1.36', command: [sleep, infinity] }] } } }
  - kind: Deployment
    metadata: { name: store, namespace: __data__ }
    spec:
      template:
        spec:
          containers:
            - { name: api, image: hashicorp/http-echo, args: ['-listen=:__port__', -text=store] }
            - { name: admin, image: hashicorp/http-echo, args: ['-listen=:9901', -text=admin] }
  - kind: Service
    metadata: { name: store, namespace: __data__ }
    spec: { selector: { app: store }, ports: [{ port: 80, targetPort: __port__ }] }
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/main/install.yaml
  - kubectl -n __data__ run reports --image=hashicorp/http-echo -- -listen=:__port__ -text=reports
  - kubectl -n __ns__ run test-store --image=hashicorp/http-echo -l app=store -- -listen=:__port__ -text=test-store
  - kubectl -n __ns__ run monitor --image=busybox:1.36 -- sleep infinity
until: 'size(allPods.filter(p, p.metadata.namespace in ["__ns__", "__data__"] && p.status.phase == "Running")) == 5'
title: { en: Limit an application's outgoing traffic, zh: 限制应用的出站流量 }
text:
  en: |
    The Deployment `__app__` in the namespace `__ns__` processes untrusted files. Restrict its outgoing traffic with a NetworkPolicy named `__app__-egress`. Its incoming traffic and other Pods must not be affected.

    - Its Pods can use the Service `store` in the namespace `__data__`.
    - They can resolve names through the cluster's DNS. You may open the DNS port to any destination.
    - They can connect to nothing else, not even to other ports of the `store` Pods.
  zh: |
    命名空间 `__ns__` 中的 Deployment `__app__` 要处理不可信的文件。请用名为 `__app__-egress` 的 NetworkPolicy 限制它的出站流量，且不得影响它的入站流量和其他 Pod。

    - 它的 Pod 可以访问命名空间 `__data__` 中的 Service `store`。
    - 它们可以通过集群 DNS 解析域名。DNS 端口可以对任意目标开放。
    - 它们不能连接其他任何目标，包括 `store` Pod 的其他端口。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    en: Network Policies
    zh: 网络策略
goals:
  - id: policy
    points: 0
    cel: >-
      "Egress" in allNetworkpolicies.byName("__ns__", "__app__-egress").spec.policyTypes
      && selects(allNetworkpolicies.byName("__ns__", "__app__-egress").spec.podSelector, allDeployments.byName("__ns__", "__app__").spec.template)
    en: The NetworkPolicy `__app__-egress` restricts the outgoing traffic of `__app__`
    zh: NetworkPolicy `__app__-egress` 限制 `__app__` 的出站流量
  - id: only-this-app
    points: 0
    needs: [policy]
    run: >-
      ip=$(kubectl -n __data__ get pod reports -o jsonpath='{.status.podIP}');
      for from in monitor deploy/__app__; do echo $from: $(kubectl -n __ns__ exec $from -- wget -T 2 -qO- $ip:__port__ 2>/dev/null || echo blocked); done
    values:
      monitor: 'reports'
      deploy/__app__: 'blocked'
    en: The Pod `reports` in `__data__` is blocked for `__app__`, but not for the Pod `monitor`
    zh: '`__app__` 无法连接 `__data__` 中的 Pod `reports`，而 Pod `monitor` 可以'
  - id: store
    points: 2
    needs: [only-this-app]
    run: kubectl -n __ns__ exec deploy/__app__ -- wget -T 2 -qO- $(kubectl -n __data__ get service store -o jsonpath='{.spec.clusterIP}')
    prints: ^store$
    en: '`__app__` can connect to the ClusterIP of the Service `store`'
    zh: '`__app__` 可以连接 Service `store` 的 ClusterIP'
  - id: dns
    points: 2
    needs: [only-this-app]
    run: kubectl -n __ns__ exec deploy/__app__ -- nslookup store.__data__.svc.cluster.local
    prints: 'Name:\s+store'
    en: '`__app__` can resolve names'
    zh: '`__app__` 可以解析域名'
  - id: nothing-else
    points: 2
    needs: [store]
    cel: >-
      extraTraffic("deployment/__app__ in __ns__", "to", ["deployment/store in __data__ on __port__", "any on 53,53/UDP",
      allServices.byName("__data__", "store").spec.clusterIP + "/32"]) == []
      && missingTraffic("deployment/__app__ in __ns__", "to", ["deployment/store in __data__ on __port__"]) == []
    en: Apart from DNS, `__app__` may connect to port __port__ of all `store` Pods in `__data__`, and to nothing else
    zh: 除 DNS 之外，`__app__` 可以且只能连接 `__data__` 中所有 `store` Pod 的 __port__ 端口
  - id: rest-is-open
    points: 1
    needs: [store]
    cel: >-
      extraSelectedPods("networkpolicy/__app__-egress in __ns__", ["deployment/__app__ in __ns__"]) == []
      && missingTraffic("deployment/__app__ in __ns__", "from", ["any"]) == []
      && ["deployment/store in __data__", "run=reports in __data__", "run=monitor in __ns__", "app=store in __ns__"].all(others,
      missingTraffic(others, "from", ["any"]) == [] && missingTraffic(others, "to", ["any"]) == [])
    en: Other Pods and incoming traffic are not restricted
    zh: 其他 Pod 和入站流量都没有受到限制
explanation:
  en: |
    A policy sees a connection after the Service's address has been translated, so it needs the Pods' port __port__, not the Service's port 80. Put `namespaceSelector` and `podSelector` in one list item, which means "and"; two items mean "or". Every namespace has the label `kubernetes.io/metadata.name`. An egress policy also blocks DNS, so add a second rule for port 53, over UDP and TCP. See [Network Policies](https://kubernetes.io/docs/concepts/services-networking/network-policies/).
  zh: |
    策略看到的是 Service 地址转换之后的连接，所以要写 Pod 的端口 __port__，而不是 Service 的端口 80。把 `namespaceSelector` 和 `podSelector` 写在同一个列表项中表示“且”，写成两项则表示“或”。每个命名空间都带有标签 `kubernetes.io/metadata.name`。出站策略也会拦截 DNS，所以要再加一条规则，放行 UDP 和 TCP 的 53 端口。参见[网络策略](https://kubernetes.io/zh-cn/docs/concepts/services-networking/network-policies/)。
wait: 15s
solutions:
  labels:
    - k -n __ns__ get pods --show-labels; k -n __data__ describe service store
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: __app__-egress
      spec:
        podSelector:
          matchLabels: {app: __app__}
        policyTypes: [Egress]
        egress:
        - to:
          - namespaceSelector:
              matchLabels: {kubernetes.io/metadata.name: __data__}
            podSelector:
              matchLabels: {app: store}
          ports:
          - port: __port__
        - to:
          - namespaceSelector:
              matchLabels: {kubernetes.io/metadata.name: kube-system}
            podSelector:
              matchLabels: {k8s-app: kube-dns}
          ports:
          - {port: 53, protocol: UDP}
          - {port: 53, protocol: TCP}
      EOF
  own-label:
    - k label namespace __data__ tier=data
    - >-
      echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: __app__-egress}, spec: {
      podSelector: {matchExpressions: [{key: app, operator: In, values: [__app__]}]}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]},
      {to: [{namespaceSelector: {matchLabels: {tier: data}}, podSelector: {matchLabels: {app: store}}}], ports: [{port: __port__}]}]}}'
      | sed '1i ---' | k -n __ns__ create -f -
wrong:
  service-port:
    points: 2
    run:
      - >-
        echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: __app__-egress}, spec: {
        podSelector: {matchLabels: {app: __app__}}, egress: [{ports: [{port: 53, protocol: UDP}]},
        {to: [{namespaceSelector: {}, podSelector: {matchLabels: {app: store}}}], ports: [{port: 80}]}]}}'
        | sed '1i ---' | k -n __ns__ create -f -
  any-namespace-and-no-dns:
    points: 2
    run:
      - >-
        echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: __app__-egress}, spec: {
        podSelector: {matchLabels: {app: __app__}},
        egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {app: store}}}], ports: [{port: __port__}]}]}}'
        | sed '1i ---' | k -n __ns__ create -f -
undo:
  - k -n __ns__ delete networkpolicy __app__-egress
