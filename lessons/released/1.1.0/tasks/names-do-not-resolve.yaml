# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [media, survey, travel]
  app: [gallery, forms, routes]
repair: true
editions:
  task/3:
  - {id: few-rights, about: side-effects, points: 0, lesson: rbac, cel: 'podsOf(allDeployments.byName("kube-system", "coredns")).all(p, forbiddenPermissions("system:serviceaccount:kube-system:" + p.spec.serviceAccountName, ["get,list,watch secrets", "create,update,patch,delete,deletecollection services,services/status"]) == [])', en: 'The ServiceAccount of CoreDNS cannot read Secrets or change Services, in any namespace', zh: 'CoreDNS 的 ServiceAccount 在任何命名空间中都不能读取 Secret，也不能修改 Service'}
  - {id: ready, about: cause, points: 3, needs: [few-rights], cel: 'isReady(allDeployments.byName("kube-system", "coredns"), 2) && podsOf(allDeployments.byName("kube-system", "coredns")).all(p, urlPath(containerOf(p).readinessProbe.httpGet.path) == "/ready" && missingPermissions("system:serviceaccount:kube-system:" + p.spec.serviceAccountName, ["list,watch services,namespaces,endpointslices"]) == [])', en: 'Both replicas of `coredns` pass their readiness probe, and may list and watch Services, Namespaces and EndpointSlices', zh: '`coredns` 的两个副本都通过了就绪探针，且有权列举和监视 Service、Namespace 和 EndpointSlice'}
  - {id: resolves, points: 2, run: 'kubectl -n __ns__ exec client -- nslookup __app__.__ns__.svc.cluster.local 10.96.0.10', prints: 'Name:\s+__app__', en: '`client` resolves `__app__.__ns__.svc.cluster.local` through `10.96.0.10`', zh: '`client` 能通过 `10.96.0.10` 解析 `__app__.__ns__.svc.cluster.local`'}
  - {id: over-tcp, about: cause, points: 1, needs: [resolves], cel: 'allServices.byName("kube-system", "kube-dns").spec.ports.filter(p, p.port == 53 && p.protocol == "TCP") .map(p, portOf(allDeployments.byName("kube-system", "coredns"), p.targetPort)) == allServices.byName("kube-system", "kube-dns").spec.ports.filter(p, p.port == 53 && p.protocol == "UDP") .map(p, portOf(allDeployments.byName("kube-system", "coredns"), p.targetPort))', en: 'The Service `kube-dns` forwards port 53 to the same port for TCP as for UDP', zh: 'Service `kube-dns` 把 TCP 和 UDP 的 53 端口转发到同一个端口'}
