minutes: 8
lesson: api-versions
bullets: [D3.1]
version: 1.37
random: by-purpose
vary:
  ns: [treasury, exchange, payroll]
  backend: [rates, ledger, quotes]
  port: [8410, 8520, 8630]
  node: [{ key: os, value: linux }, { key: arch, value: amd64 }]
files:
  - path: /opt/manifests/web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        namespace: __ns__
      spec:
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            nodeSelector:
              beta.kubernetes.io/__node.key__: __node.value__
            containers:
            - name: web
              image: nginx:1.30
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        namespace: __ns__
      spec:
        selector:
          app: web
        trafficDistribution: PreferClose
        ports:
        - port: 80
  - path: /opt/manifests/__backend__.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: __backend__
        namespace: __ns__
      spec:
        ports:
        - name: api
          port: 80
          targetPort: __port__
  - path: /opt/manifests/__backend__-address.yaml
    text: |
      apiVersion: v1
      kind: Endpoints
      metadata:
        name: __backend__
        namespace: __ns__
      subsets:
      - addresses:
        - ip: 192.168.56.11
        ports:
        - name: api
          port: __port__
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: Namespace, metadata: { name: legacy } }
  - kind: Deployment
    metadata: { name: server, namespace: legacy }
    spec:
      template:
        spec:
          hostNetwork: true
          nodeSelector: { kubernetes.io/hostname: worker-1 }
          containers: [{ image: 'hashicorp/http-echo:1.0', args: ['-listen=:__port__', -text=legacy __backend__] }]
run:
  - kubectl -n legacy rollout status deployment server
wait: 20s
title: { en: Replace deprecated kinds and settings, zh: 替换已弃用的类别和设置 }
text:
  en: |
    The manifests in `/opt/manifests` are for the namespace `__ns__`. They still work, but creating their objects gives three deprecation warnings.

    - In that directory, replace each deprecated kind or setting with its successor. Keep its meaning, and change nothing else.
    - Apply the directory. The Deployment `web` must be ready, and the Service `__backend__` must reach the server that the manifests name.
    - No object of a deprecated kind may remain for `__backend__`, in the manifests or in the cluster.
  zh: |
    `/opt/manifests` 中的清单用于命名空间 `__ns__`。它们仍然可用，但创建其中的对象时会出现三条弃用警告。

    - 在该目录中，把每个已弃用的类别或设置换成它的替代项。保持原有含义，不要改动其他内容。
    - 应用该目录。Deployment `web` 必须就绪，Service `__backend__` 必须能访问到清单中指定的服务器。
    - 无论在清单中还是在集群中，`__backend__` 都不得留有已弃用类别的对象。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/service/
    en: Service
    zh: 服务（Service）
  - url: https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/
    en: EndpointSlices
    zh: EndpointSlice
goals:
  - id: node-label
    points: 1
    cel: >-
      [allDeployments.byName("__ns__", "web")].all(d, isReady(d, 1) && containerOf(d).image == "nginx:1.30" &&
      podSpecOf(d).nodeSelector == {"kubernetes.io/__node.key__": "__node.value__"})
    en: 'The Deployment `web` has 1 ready replica with its image, and its only node selector is `kubernetes.io/__node.key__: __node.value__`'
    zh: 'Deployment `web` 有 1 个就绪的副本，镜像不变，节点选择算符只有 `kubernetes.io/__node.key__: __node.value__`'
  - id: distribution
    points: 1
    assert:
      kind: Service
      metadata: { name: web, namespace: __ns__ }
      spec: { type: ClusterIP, trafficDistribution: PreferSameZone, selector: { app: web }, ports: [{ port: 80, targetPort: 80 }] }
    en: 'The Service `web` has `trafficDistribution: PreferSameZone`, and its other settings'
    zh: 'Service `web` 设置了 `trafficDistribution: PreferSameZone`，其他设置不变'
  - id: no-endpoints
    points: 0
    error: { kind: Endpoints, metadata: { name: __backend__, namespace: __ns__ } }
    en: The cluster has no Endpoints object `__backend__`
    zh: 集群中没有 Endpoints 对象 `__backend__`
  - id: slice
    points: 1
    needs: [no-endpoints]
    assert:
      kind: EndpointSlice
      metadata: { namespace: __ns__, labels: { kubernetes.io/service-name: __backend__ } }
      endpoints: [{ addresses: [192.168.56.11] }]
      ports: [{ port: __port__ }]
    en: An EndpointSlice of the Service `__backend__` lists `192.168.56.11` and port __port__
    zh: Service `__backend__` 的一个 EndpointSlice 列出了 `192.168.56.11` 和端口 __port__
  - id: reaches
    points: 2
    needs: [slice]
    request: { to: svc/__backend__, namespace: __ns__, port: 80, body: legacy __backend__ }
    en: Port 80 of the Service `__backend__` reaches that server
    zh: 通过 Service `__backend__` 的 80 端口能访问到该服务器
  - id: files
    points: 1
    needs: [node-label, distribution]
    run: >-
      ssh control-plane 'cd /opt/manifests && kubectl -n __ns__ diff -f . &&
      kubectl -n __ns__ create --dry-run=client -o json -f .' |
      jq -r '(.items // [.])[] | [.kind, .spec.trafficDistribution, .spec.template.spec.nodeSelector["kubernetes.io/__node.key__"]] | map(select(.)) | join(" ")' | sort -u
    prints: ^Deployment __node.value__\s+EndpointSlice\s+Service\s+Service PreferSameZone$
    en: The manifests have all three replacements, and match the cluster
    zh: 清单包含全部三处替换，并且与集群一致
explanation:
  en: |
    Kinds, labels and values can be deprecated even in a stable API version. `kubectl apply --dry-run=server` shows the API server's warnings, which name the successors. Run it first: applying an unchanged object again may give no warning.

    A Service without a selector gets its addresses from an object that you write. An Endpoints object belongs to the Service with the same name. An EndpointSlice may have any name, and needs the label `kubernetes.io/service-name` instead. It also needs `addressType`, and its port must have the same name as the Service's port, here `api`.

    `kubectl apply` does not delete an object whose manifest is gone. If you applied the old files, delete the Endpoints object yourself. Until then, Kubernetes mirrors it to a second EndpointSlice, which can hide an error in yours. See [Services without selectors](https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors).
  zh: |
    即使在稳定的 API 版本中，类别、标签和取值也可能被弃用。`kubectl apply --dry-run=server` 会显示 API 服务器的警告，其中给出了替代项。要先运行它：再次应用没有变化的对象时，可能不会出现警告。

    没有选择算符的 Service 从你编写的对象中获得地址。Endpoints 对象属于同名的 Service；EndpointSlice 可以任意命名，靠标签 `kubernetes.io/service-name` 关联。它还需要 `addressType`，而且端口名称必须与 Service 的端口名称相同，这里是 `api`。

    清单被移除后，`kubectl apply` 不会删除对应的对象。如果应用过旧文件，就要自己删除 Endpoints 对象。删除之前，Kubernetes 会把它镜像为另一个 EndpointSlice，这可能掩盖你写的那个中的错误。参见[没有选择算符的 Service](https://kubernetes.io/zh-cn/docs/concepts/services-networking/service/#services-without-selectors)。
solutions:
  dry-run-first:
    - &look cd /opt/manifests && k apply --dry-run=server -f .
    - &settings sed -i 's/beta.kubernetes/kubernetes/; s/PreferClose/PreferSameZone/' web.yaml
    - cat __backend__-address.yaml
    - &slice |
      cat > __backend__-address.yaml <<EOF
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: __backend__-1
        namespace: __ns__
        labels:
          kubernetes.io/service-name: __backend__
      addressType: IPv4
      endpoints:
      - addresses: [192.168.56.11]
      ports:
      - name: api
        port: __port__
      EOF
    - k apply --warnings-as-errors -f .
  copy-the-mirrored-slice:
    - &old cd /opt/manifests && k apply -f .
    - { wait: 5s }
    - >-
      k -n __ns__ get endpointslices -l kubernetes.io/service-name=__backend__ -o json |
      jq '.items[0] | .metadata = {name: "manual", labels: {"kubernetes.io/service-name": "__backend__"}}' > slice.json
    - k delete -f __backend__-address.yaml && mv __backend__-address.yaml address.bak
    - *settings
    - k -n __ns__ apply -f .
wrong:
  other-port-name:
    points: 4
    run: [*look, *settings, *slice, "sed -i 's/name: api/name: http/' __backend__-address.yaml", k apply -f .]
  endpoints-left:
    points: 3
    run: [*old, *settings, *slice, k apply -f .]
  settings-deleted:
    points: 3
    run: [*look, "sed -i '/nodeSelector/d; /beta/d; /PreferClose/d' web.yaml", *slice, k apply -f .]
undo:
  - k delete -f .
