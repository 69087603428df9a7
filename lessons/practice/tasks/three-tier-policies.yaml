minutes: 9
lesson: network-policies
bullets: [D5.1]
version: 1.37
random: by-purpose
vary:
  ns: [pharmacy, clinic, insurance]
  edge: [edge, entry, perimeter]
  port: [8080, 8000, 3000]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: Namespace, metadata: { name: __edge__ } }
  - kind: Deployment
    metadata: { name: web, namespace: __ns__ }
    spec:
      template:
        spec: &server
          containers:
            - image: busybox:1.36
              command: [sh, -c, 'httpd -p 9090; exec httpd -f -p __port__']
              ports: [{ name: http, containerPort: __port__ }, { name: admin, containerPort: 9090 }]
  - { kind: Deployment, metadata: { name: api, namespace: __ns__ }, spec: { template: { spec: *server } } }
  - kind: Deployment
    metadata: { name: db, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'redis:7', ports: [{ containerPort: 6379 }] }] } } }
  - kind: Service
    metadata: { name: web, namespace: __ns__ }
    spec: { selector: { app: web }, ports: &ports [{ name: http, port: 80, targetPort: http }, { name: admin, port: 9090 }] }
  - { kind: Service, metadata: { name: api, namespace: __ns__ }, spec: { selector: { app: api }, ports: *ports } }
  - { kind: Service, metadata: { name: db, namespace: __ns__ }, spec: { selector: { app: db }, ports: [{ port: 6379 }] } }
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/main/install.yaml
  - kubectl -n __ns__ run reports --image=busybox:1.36 -l app=reports --port=80 --expose -- httpd -f
  - kubectl -n __edge__ run proxy --image=busybox:1.36 -l app=web --port=80 --expose -- httpd -f
  - kubectl -n __edge__ run gateway --image=busybox:1.36 -l app=api -- sleep infinity
until: >-
  size(allPods.filter(p, p.metadata.namespace in ["__ns__", "__edge__"] && p.status.phase == "Running")) == 6 &&
  allDaemonsets.all(d, d.status.numberReady == 3)
wait: 10s
title: { en: Isolate three tiers, zh: 隔离三层应用 }
text:
  en: |
    The Deployments `web`, `api` and `db` run in the namespace `__ns__`, each behind a Service of the same name. Write NetworkPolicies in that namespace. Keep the Pods' labels and the Services as they are.

    - A policy `default-deny` denies all incoming traffic to all of the namespace's Pods, including future ones.
    - `web` accepts connections from all Pods in the namespace `__edge__` and no others, and `api` only from the Pods of `web`. Both accept them only on the port behind their Service's port `80`.
    - `db` accepts connections only from the Pods of `api`.
    - `api` may connect only to `db`, and to DNS. Do not restrict the outgoing traffic of other Pods.
  zh: |
    Deployment `web`、`api` 和 `db` 运行在命名空间 `__ns__` 中，各有一个同名的 Service。请在该命名空间中编写 NetworkPolicy，不要修改 Pod 的标签和 Service。

    - 策略 `default-deny` 拒绝发往该命名空间所有 Pod 的入站流量，包括以后创建的 Pod。
    - `web` 接受且只接受来自命名空间 `__edge__` 中任意 Pod 的连接，`api` 只接受来自 `web` 的 Pod 的连接。两者都只开放各自 Service 的 `80` 端口所对应的端口。
    - `db` 只接受来自 `api` 的 Pod 的连接。
    - `api` 只能连接 `db` 和 DNS。不要限制其他 Pod 的出站流量。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    en: Network Policies
    zh: 网络策略
goals:
  - id: unchanged
    points: 0
    cel: >-
      changesIn("__ns__", ["Namespace/*", "**.annotations", "spec.replicas", "**.containers[*].ports"]) == [] &&
      changesIn("__edge__", ["Namespace/*", "**.annotations"]) == [] && changes(start.allDaemonsets) == []
    en: The workloads, their labels, the Services and the network plugins are unchanged
    zh: 工作负载及其标签、Service 和网络插件都未被修改
  - id: other-pods
    points: 0
    cel: >-
      extraTraffic("pod/reports in __ns__", "from", []) == [] &&
      extraTraffic("pods in __ns__", "from", []) == [] &&
      missingTraffic("deployment/web in __ns__", "to", ["any"]) == [] &&
      missingTraffic("deployment/db in __ns__", "to", ["any"]) == [] &&
      missingTraffic("pod/reports in __ns__", "to", ["any"]) == [] &&
      missingTraffic("pods in __ns__", "to", ["any"]) == [] &&
      ["app=web in __edge__", "app=api in __edge__"].all(others, missingTraffic(others, "to", ["any"]) == [])
    en: Other Pods accept no traffic, and only `api` has limits on its outgoing traffic
    zh: 其他 Pod 不接受任何入站流量，且只有 `api` 的出站流量受到限制
  - id: default-deny
    points: 1
    needs: [other-pods]
    assert:
      kind: NetworkPolicy
      metadata: { name: default-deny, namespace: __ns__ }
      spec: { podSelector: { matchLabels: null, matchExpressions: [] }, policyTypes: [Ingress], ingress: [] }
    en: '`default-deny` selects all Pods, and allows no incoming traffic'
    zh: '`default-deny` 选中所有 Pod，且不允许任何入站流量'
  - id: web
    points: 2
    needs: [unchanged]
    cel: >-
      extraTraffic("deployment/web in __ns__", "from", ["pods in __edge__ on __port__"]) == [] &&
      missingTraffic("deployment/web in __ns__", "from", ["pods in __edge__ on __port__"]) == []
    en: '`web` accepts only Pods of `__edge__`, and only on port __port__'
    zh: '`web` 只接受 `__edge__` 中的 Pod，且只开放 __port__ 端口'
  - id: api
    points: 2
    needs: [unchanged]
    cel: >-
      extraTraffic("deployment/api in __ns__", "from", ["deployment/web in __ns__ on __port__"]) == [] &&
      missingTraffic("deployment/api in __ns__", "from", ["deployment/web in __ns__ on __port__"]) == [] &&
      missingTraffic("deployment/web in __ns__", "to", ["deployment/api in __ns__ on __port__"]) == []
    en: '`api` accepts only the Pods of `web`, and only on port __port__'
    zh: '`api` 只接受 `web` 的 Pod，且只开放 __port__ 端口'
  - id: db
    points: 1
    needs: [unchanged]
    cel: >-
      extraTraffic("deployment/db in __ns__", "from", ["deployment/api in __ns__"]) == [] &&
      missingTraffic("deployment/db in __ns__", "from", ["deployment/api in __ns__ on 6379"]) == []
    en: '`db` accepts only the Pods of `api`'
    zh: '`db` 只接受 `api` 的 Pod'
  - id: by-name
    points: 0
    run: kubectl -n __ns__ exec deploy/api -- nc -z -w 1 db 6379
    en: '`api` reaches `db` by its name'
    zh: '`api` 能通过名称访问 `db`'
  - id: egress
    points: 2
    needs: [unchanged, by-name]
    cel: >-
      extraTraffic("deployment/api in __ns__", "to", ["deployment/db in __ns__", "deployment/coredns in kube-system", "any on 53,53/UDP"]) == [] &&
      missingTraffic("deployment/api in __ns__", "to", ["deployment/db in __ns__ on 6379"]) == []
    en: '`api` may connect to `db` and DNS, and nowhere else'
    zh: '`api` 只能连接 `db` 和 DNS'
explanation:
  en: |
    Policies add up: one denies everything, and each of the others allows one connection. A policy's port is the Pod's port, here __port__ or its name `http`, and not the Service's port 80. Every namespace has the label `kubernetes.io/metadata.name` for a `namespaceSelector`; a `podSelector` alone matches only Pods in the policy's own namespace. Once a Pod has an egress policy, it also needs a rule for port 53, or it cannot resolve names. See [Network Policies](https://kubernetes.io/docs/concepts/services-networking/network-policies/).
  zh: |
    多个策略的效果是叠加的：一个拒绝全部流量，其余的各放行一种连接。策略中的端口是 Pod 的端口，这里是 __port__ 或它的名称 `http`，而不是 Service 的 80 端口。每个命名空间都有标签 `kubernetes.io/metadata.name`，可供 `namespaceSelector` 使用；单独的 `podSelector` 只匹配策略所在命名空间的 Pod。Pod 一旦有了出站策略，就还需要一条放行 53 端口的规则，否则无法解析域名。参阅[网络策略](https://kubernetes.io/zh-cn/docs/concepts/services-networking/network-policies/)。
solutions:
  one-for-each-tier:
    - k -n __ns__ get pods --show-labels
    - k -n __ns__ describe service api
    - &policies |
      cat > policies.yaml <<EOF
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: default-deny}
      spec:
        podSelector: {}
        policyTypes: [Ingress]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {matchLabels: {app: web}}
        ingress:
        - from:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: __edge__}}
          ports:
          - port: __port__
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress, Egress]
        ingress:
        - from:
          - podSelector: {matchLabels: {app: web}}
          ports:
          - port: __port__
        egress:
        - to:
          - podSelector: {matchLabels: {app: db}}
        - ports:
          - {port: 53, protocol: UDP}
          - {port: 53, protocol: TCP}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: db}
      spec:
        podSelector: {matchLabels: {app: db}}
        ingress:
        - from:
          - podSelector: {matchLabels: {app: api}}
      EOF
    - k -n __ns__ apply -f policies.yaml
  named-ports:
    - *policies
    - k label namespace __edge__ zone=public
    - >-
      sed 's/port: __port__/port: http/; s/kubernetes.io.metadata.name: __edge__/zone: public/; s/podSelector: {}/podSelector: {matchLabels: {}}/;
      s/^  - ports:/  - to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]\n    ports:/' policies.yaml | k -n __ns__ create -f -
wrong:
  service-port-and-no-dns:
    points: 2
    run:
      - *policies
      - "sed 's/port: __port__/port: 80/; /^  - ports:/d; /port: 53/d' policies.yaml | k -n __ns__ apply -f -"
  relabelled:
    points: 1
    run:
      - *policies
      - k -n __edge__ label pod proxy app=proxy --overwrite
      - k -n __ns__ apply -f policies.yaml
  any-namespace:
    points: 5
    run:
      - *policies
      - "sed '/- from:/{n;s/- podSelector: \\(.*\\)/- {namespaceSelector: {}, podSelector: \\1}/}' policies.yaml | k -n __ns__ apply -f -"
  egress-by-port-only:
    points: 6
    run:
      - *policies
      - "sed '/- to:/{N;s/.*/  - ports: [{port: 6379}]/}' policies.yaml | k -n __ns__ apply -f -"
  all-but-a-few:
    points: 4
    run:
      - *policies
      - >-
        sed 's/matchLabels: {kubernetes.io.metadata.name: __edge__}/matchExpressions: [{key: kubernetes.io\/metadata.name, operator: NotIn, values: [__ns__]}]/;
        s/- podSelector: {matchLabels: {app: web}}/- podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [reports]}]}/' policies.yaml | k -n __ns__ apply -f -
undo:
  - k -n __ns__ delete networkpolicies --all
