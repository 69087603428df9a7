minutes: 7
lesson: coredns
bullets: [A2.5, A5.6, A4.1]
version: 1.37
random: by-purpose
vary:
  ns: [media, survey, travel]
  app: [gallery, forms, routes]
  port: ['5353', '1053']
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
run:
  - kubectl -n __ns__ create service clusterip __app__ --tcp=80
  - kubectl -n __ns__ run client --image=busybox:1.36 -- sleep infinity
  - kubectl get clusterrole system:coredns -o yaml | sed '/- services$/d' | kubectl replace -f -
  - "kubectl -n kube-system get service kube-dns -o yaml | sed 's/targetPort: 53$/targetPort: __port__/' | kubectl replace -f -"
  - kubectl -n kube-system delete pods -l k8s-app=kube-dns
  - kubectl -n __ns__ wait pod client --for=condition=Ready
  - sleep 10
title: { en: Names do not resolve, zh: 域名无法解析 }
text:
  en: |
    No Pod can resolve the names of Services. For example, the Pod `client` in the namespace `__ns__` cannot resolve `__app__.__ns__.svc.cluster.local`.

    - Both replicas of the cluster's DNS server must be ready.
    - Service names must resolve through the address `10.96.0.10`, over UDP and TCP.
    - The DNS server must not be able to read Secrets or to change Services.
  zh: |
    所有 Pod 都无法解析 Service 的域名。例如，命名空间 `__ns__` 中的 Pod `client` 解析不了 `__app__.__ns__.svc.cluster.local`。

    - 集群 DNS 服务器的两个副本都必须就绪。
    - 必须能通过地址 `10.96.0.10` 解析 Service 的域名，UDP 和 TCP 都要可用。
    - DNS 服务器不得拥有读取 Secret 或修改 Service 的权限。
docs:
  - url: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
    en: Debugging DNS Resolution
    zh: 调试 DNS 问题
repair: true
goals:
  - id: few-rights
    about: side-effects
    points: 0
    lesson: rbac
    cel: >-
      podsOf(allDeployments.byName("kube-system", "coredns")).all(p, forbiddenPermissions("system:serviceaccount:kube-system:" + p.spec.serviceAccountName,
      ["get,list,watch secrets", "create,update,patch,delete,deletecollection services,services/status"]) == [])
    en: The ServiceAccount of CoreDNS cannot read Secrets or change Services, in any namespace
    zh: CoreDNS 的 ServiceAccount 在任何命名空间中都不能读取 Secret，也不能修改 Service
  - id: ready
    about: cause
    points: 3
    needs: [few-rights]
    cel: >-
      isReady(allDeployments.byName("kube-system", "coredns"), 2)
      && podsOf(allDeployments.byName("kube-system", "coredns")).all(p, urlPath(containerOf(p).readinessProbe.httpGet.path) == "/ready"
      && missingPermissions("system:serviceaccount:kube-system:" + p.spec.serviceAccountName, ["list,watch services,namespaces,endpointslices"]) == [])
    en: Both replicas of `coredns` pass their readiness probe, and may list and watch Services, Namespaces and EndpointSlices
    zh: '`coredns` 的两个副本都通过了就绪探针，且有权列举和监视 Service、Namespace 和 EndpointSlice'
  - id: resolves
    points: 2
    run: kubectl -n __ns__ exec client -- nslookup __app__.__ns__.svc.cluster.local 10.96.0.10
    prints: 'Name:\s+__app__'
    en: '`client` resolves `__app__.__ns__.svc.cluster.local` through `10.96.0.10`'
    zh: '`client` 能通过 `10.96.0.10` 解析 `__app__.__ns__.svc.cluster.local`'
  - id: over-tcp
    about: cause
    points: 1
    needs: [resolves]
    cel: >-
      allServices.byName("kube-system", "kube-dns").spec.ports.filter(p, p.port == 53 && p.protocol == "TCP")
      .map(p, portOf(allDeployments.byName("kube-system", "coredns"), p.targetPort))
      == allServices.byName("kube-system", "kube-dns").spec.ports.filter(p, p.port == 53 && p.protocol == "UDP")
      .map(p, portOf(allDeployments.byName("kube-system", "coredns"), p.targetPort))
    en: The Service `kube-dns` forwards port 53 to the same port for TCP as for UDP
    zh: Service `kube-dns` 把 TCP 和 UDP 的 53 端口转发到同一个端口
explanation:
  en: |
    There were two faults. CoreDNS was not ready, and its log said that it may not list Services: the ClusterRole `system:coredns` had lost that resource. The Service `kube-dns` also forwarded to port __port__, while CoreDNS listens on 53. Check in this order: the Pods, their log, then the Service and its EndpointSlices. With `kubectl edit`, add `services` to the ClusterRole's first rule. For the Service, save its YAML to a file, fix both `targetPort` fields in vim, and run `kubectl replace -f`. `kubectl edit` would change only the UDP entry: its patch identifies a port by its number, and the TCP entry has the same one. See [Debugging DNS Resolution](https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/).
  zh: |
    这里有两个故障。CoreDNS 没有就绪，日志显示它无权列举 Service：ClusterRole `system:coredns` 中少了这种资源。此外，Service `kube-dns` 把请求转发到 __port__ 端口，而 CoreDNS 监听的是 53。排查顺序是：先看 Pod，再看日志，最后看 Service 及其 EndpointSlice。用 `kubectl edit` 把 `services` 加回 ClusterRole 的第一条规则。Service 则要先导出为 YAML 文件，用 vim 改正两处 `targetPort`，再执行 `kubectl replace -f`。`kubectl edit` 生成的补丁只按端口号识别端口，而 UDP 和 TCP 两项的端口号相同，所以它只会改到 UDP 那一项。参见[调试 DNS 问题](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/dns-debugging-resolution/)。
solutions:
  edit:
    - k -n kube-system logs -l k8s-app=kube-dns
    - k -n kube-system describe service kube-dns
    - k get clusterrole system:coredns -o yaml | sed 's/- pods$/&\n  - services/' | k replace -f -
    - k -n kube-system get service kube-dns -o yaml > dns.yaml
    - |
      vim dns.yaml
      :%s/targetPort: __port__/targetPort: 53/
      :wq
    - k replace -f dns.yaml
    - k -n kube-system rollout restart deployment coredns
  another-role:
    - k create clusterrole list-services --verb=list,watch --resource=services
    - k create clusterrolebinding list-services --clusterrole=list-services --serviceaccount=kube-system:coredns
    - >-
      k -n kube-system patch service kube-dns --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":"dns"},
      {"op":"replace","path":"/spec/ports/1/targetPort","value":"dns-tcp"}]'
wrong:
  only-the-role:
    points: 3
    run: ["k get clusterrole system:coredns -o yaml | sed 's/- pods$/&\\n  - services/' | k replace -f -"]
  cluster-admin:
    points: 0
    run: ['k create clusterrolebinding dns --clusterrole=cluster-admin --serviceaccount=kube-system:coredns']
  only-udp:
    points: 5
    run:
      - k create clusterrolebinding dns --clusterrole=view --serviceaccount=kube-system:coredns
      - k -n kube-system patch service kube-dns --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":53}]'
undo:
  - k -n kube-system scale deployment coredns --replicas=0
