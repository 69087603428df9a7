minutes: 8
lesson: network-policies
bullets: [A5.2, A5.1]
version: 1.37
random: by-purpose
vary:
  ns: [billing, orders, payroll, catalog]
  app: [ledger, stock, quotes]
  client: [portal, checkout, kiosk]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: Namespace, metadata: { name: frontend } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          containers:
            - { image: 'nginx:1.30', ports: [{ name: http, containerPort: 80 }] }
            - name: admin
              image: hashicorp/http-echo
              args: ['-listen=:9090', '-text=admin']
              ports: [{ name: admin, containerPort: 9090 }]
  - kind: Service
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      selector: { app: __app__ }
      ports:
        - { name: web, port: 8080, targetPort: http }
        - { name: admin, port: 9090, targetPort: admin }
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/main/install.yaml
  - kubectl -n frontend run __client__ --image=busybox:1.36 -l role=__client__ -- sleep infinity
  - kubectl -n frontend run batch --image=busybox:1.36 -l role=batch -- sleep infinity
  - kubectl -n __ns__ run preview --image=busybox:1.36 -l role=__client__ -- sleep infinity
until: 'size(allPods.filter(p, p.metadata.namespace in ["__ns__", "frontend"] && p.status.phase == "Running")) == 4'
title: { en: Restrict access to an application, zh: 限制对应用的访问 }
text:
  en: |
    Any Pod can connect to the Deployment `__app__` in the namespace `__ns__`.

    - Create a NetworkPolicy named `__app__-access` that applies only to the Pods of this Deployment.
    - They must accept connections only from Pods that are in the namespace `frontend` and have the label `role=__client__`.
    - These clients must reach port `8080` of the Service `__app__`, and no other port.
    - Do not restrict outgoing traffic, or the traffic of other Pods.
    - Write the ClusterIP of that Service, and nothing else, to `/opt/answers/ip.txt`.
  zh: |
    目前任何 Pod 都能连接命名空间 `__ns__` 中的 Deployment `__app__`。

    - 创建名为 `__app__-access` 的 NetworkPolicy，只作用于该 Deployment 的 Pod。
    - 这些 Pod 只接受位于命名空间 `frontend` 且带有标签 `role=__client__` 的 Pod 发起的连接。
    - 这些客户端必须能访问 Service `__app__` 的 `8080` 端口，且不能访问其他端口。
    - 不要限制出站流量，也不要限制其他 Pod 的流量。
    - 把该 Service 的 ClusterIP 写入 `/opt/answers/ip.txt`，不要包含其他内容。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    en: Network Policies
    zh: 网络策略
wait: 20s
goals:
  - id: policy
    points: 1
    cel: >-
      extraSelectedPods("networkpolicy/__app__-access in __ns__", ["deployment/__app__ in __ns__"]) == []
      && selects(allNetworkpolicies.byName("__ns__", "__app__-access").spec.podSelector, allDeployments.byName("__ns__", "__app__").spec.template)
    en: The NetworkPolicy `__app__-access` in `__ns__` selects only the Pods of `__app__`
    zh: '`__ns__` 中的 NetworkPolicy `__app__-access` 只选中 `__app__` 的 Pod'
  - id: client-connects
    points: 0
    run: kubectl -n frontend exec __client__ -- wget -T 2 -qO- __app__.__ns__:8080
    prints: Welcome to nginx
    en: The Pod `__client__` in `frontend` can still connect to port `8080` of the Service
    zh: '`frontend` 中的 Pod `__client__` 仍然可以连接 Service 的 `8080` 端口'
  - id: enforced
    points: 0
    request: { to: svc/__app__, namespace: __ns__, port: 8080, from: deploy/coredns, fromNamespace: kube-system, status: none }
    en: A connection from a Pod in `kube-system` is blocked
    zh: 来自 `kube-system` 中 Pod 的连接被阻止
  - id: others-blocked
    points: 2
    needs: [policy, client-connects, enforced]
    cel: >-
      extraTraffic("deployment/__app__ in __ns__", "from", ["role=__client__ in frontend"]) == []
      && missingTraffic("deployment/__app__ in __ns__", "from", ["role=__client__ in frontend on 80"]) == []
    en: All Pods in `frontend` with the label `role=__client__` may connect, and no other Pod or address may
    zh: '`frontend` 中带有标签 `role=__client__` 的 Pod 都可以连接，其他 Pod 和地址都不可以'
  - id: one-port
    points: 1
    needs: [policy, client-connects]
    cel: 'extraTraffic("deployment/__app__ in __ns__", "from", ["any on 80"]) == []'
    en: Only the Pods' TCP port `80`, the target of the Service's port `8080`, is open
    zh: 只开放了 Pod 的 TCP 端口 `80`，即 Service 端口 `8080` 的目标端口
  - id: rest-is-open
    points: 1
    needs: [policy, client-connects]
    cel: >-
      missingTraffic("deployment/__app__ in __ns__", "to", ["any"]) == []
      && ["role=__client__ in __ns__", "role=__client__ in frontend", "role=batch in frontend"].all(others,
      missingTraffic(others, "from", ["any"]) == [] && missingTraffic(others, "to", ["any"]) == [])
    en: Outgoing traffic and the traffic of other Pods are not restricted
    zh: 出站流量和其他 Pod 的流量没有受到限制
  - id: address
    points: 1
    lesson: nobody-lives-here
    cel: >-
      machines["control-plane"].files["/opt/answers/ip.txt"].trim() ==
      allServices.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__")[0].spec.clusterIP
    en: '`/opt/answers/ip.txt` has the ClusterIP of the Service `__app__`'
    zh: '`/opt/answers/ip.txt` 中是 Service `__app__` 的 ClusterIP'
explanation:
  en: |
    A `namespaceSelector` and a `podSelector` in the same item of `from` must both match; as two items, either one is enough.
    Every namespace has the label `kubernetes.io/metadata.name`, so you need not add one.
    A policy sees the connection after the Service has forwarded it, so it must allow the Pod's port `80`, not the Service's port `8080`.
    No command generates a policy: copy the example from [Network Policies](https://kubernetes.io/docs/concepts/services-networking/network-policies/).
  zh: |
    `namespaceSelector` 和 `podSelector` 写在 `from` 的同一项中时，两者必须同时匹配；写成两项时，匹配其一即可。每个命名空间都带有标签 `kubernetes.io/metadata.name`，无需另加标签。策略看到的是 Service 转发之后的连接，所以要放行 Pod 的 `80` 端口，而不是 Service 的 `8080` 端口。没有命令能生成策略，可以复制[网络策略](https://kubernetes.io/zh-cn/docs/concepts/services-networking/network-policies/)中的示例。
solutions:
  manifest:
    - k -n __ns__ describe service __app__
    - |
      k apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: __app__-access
        namespace: __ns__
      spec:
        podSelector:
          matchLabels:
            app: __app__
        policyTypes: [Ingress]
        ingress:
        - from:
          - namespaceSelector:
              matchLabels:
                kubernetes.io/metadata.name: frontend
            podSelector:
              matchLabels:
                role: __client__
          ports:
          - port: 80
      EOF
    - k -n __ns__ get service __app__ -o jsonpath='{.spec.clusterIP}' > /opt/answers/ip.txt
  expressions:
    - k label namespace frontend zone=front
    - >-
      echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"__app__-access"},
      "spec":{"podSelector":{"matchExpressions":[{"key":"app","operator":"In","values":["__app__"]}]},"ingress":[{"ports":[{"port":"http"}],
      "from":[{"namespaceSelector":{"matchLabels":{"zone":"front"}},"podSelector":{"matchExpressions":[{"key":"role","operator":"In","values":["__client__"]}]}}]}]}}' | k -n __ns__ create -f -
    - k -n __ns__ get service __app__ --no-headers | awk '{print $3}' > /opt/answers/ip.txt
wrong:
  deny-all:
    points: 1
    run:
      - >-
        echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"__app__-access"},"spec":{"podSelector":{"matchLabels":{"app":"__app__"}}}}' | k -n __ns__ create -f -
  either-selector:
    points: 3
    run:
      - >-
        echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"__app__-access"},"spec":{"podSelector":{"matchLabels":{"app":"__app__"}},"ingress":[{"ports":[{"port":80}],
        "from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"frontend"}}},{"podSelector":{"matchLabels":{"role":"__client__"}}}]}]}}' | k -n __ns__ create -f -
      - k -n frontend get pod batch -o jsonpath='{.status.podIP}' > /opt/answers/ip.txt
  example-not-trimmed:
    points: 2
    run:
      - >-
        echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"__app__-access"},"spec":{"podSelector":{"matchLabels":{"app":"__app__"}},
        "policyTypes":["Ingress","Egress"],"ingress":[{"ports":[{"port":80}],"from":[{"ipBlock":{"cidr":"172.17.0.0/16"}},
        {"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"frontend"}},"podSelector":{"matchLabels":{"role":"__client__"}}}]}]}}' | k -n __ns__ create -f -
undo:
  - k -n __ns__ delete networkpolicy __app__-access
  - rm /opt/answers/ip.txt
