minutes: 7
lesson: requests-and-limits
bullets: [D4.4, D4.3]
version: 1.37
random: by-purpose
vary:
  ns: [analytics, research, forecast]
  cpu: [50m, 100m, 150m]
  memory: [{ max: 512Mi, half: 256Mi }, { max: 384Mi, half: 192Mi }, { max: 640Mi, half: 320Mi }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: portal, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'nginx:1.30' }] } } }
  - kind: Deployment
    metadata: { name: search, namespace: __ns__ }
    spec:
      template:
        spec:
          containers:
            - name: proxy
              image: nginx:1.30
              resources: &proxy { requests: { cpu: 20m, memory: 32Mi }, limits: { cpu: 200m, memory: 48Mi } }
            - name: index
              image: redis:7
              resources: { requests: { cpu: 100m, memory: 768Mi }, limits: { cpu: 400m, memory: 1Gi } }
until: 'size(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.status.readyReplicas == 1)) == 2'
wait: 25s
title: { en: Set default and maximum resources, zh: 设置资源的默认值和上限 }
text:
  en: |
    The namespace `__ns__` needs rules for the resources of its containers.

    - Create a LimitRange `containers`. By default, a container requests `__cpu__` CPU and `64Mi` of memory, and is limited to `500m` CPU and `128Mi`. No container may have a memory limit above `__memory.max__`.
    - The running Pod of the Deployment `portal` must have these defaults. Do not add resources to its Pod template.
    - One container of the Deployment `search` exceeds the maximum. Roll it out with the maximum as its memory limit, and half of that as its memory request. Keep all other resource values of `search`.
  zh: |
    命名空间 `__ns__` 需要对容器的资源加以约束。

    - 创建 LimitRange `containers`：容器默认请求 `__cpu__` CPU 和 `64Mi` 内存，默认限制为 `500m` CPU 和 `128Mi` 内存；任何容器的内存限制都不得超过 `__memory.max__`。
    - Deployment `portal` 正在运行的 Pod 必须带有这些默认值。不要在它的 Pod 模板中添加资源配置。
    - Deployment `search` 有一个容器超出了上限。把它的内存限制改为该上限，内存请求改为上限的一半，并完成上线。`search` 的其他资源数值保持不变。
docs:
  - url: https://kubernetes.io/docs/concepts/policy/limit-range/
    en: Limit Ranges
    zh: 限制范围
  - url: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
    en: Resource Management for Pods and Containers
    zh: 为 Pod 和容器管理资源
goals:
  - id: limit-range
    points: 2
    assert:
      kind: LimitRange
      metadata: { name: containers, namespace: __ns__ }
      spec:
        limits:
          - type: Container
            defaultRequest: { cpu: __cpu__, memory: 64Mi }
            default: { cpu: 500m, memory: 128Mi }
            max: { memory: __memory.max__ }
    en: The LimitRange has the default requests `__cpu__` and `64Mi`, the default limits `500m` and `128Mi`, and the maximum `__memory.max__`
    zh: LimitRange 的默认请求为 `__cpu__` 和 `64Mi`，默认限制为 `500m` 和 `128Mi`，上限为 `__memory.max__`
  - id: template-kept
    points: 0
    assert:
      kind: Deployment
      metadata: { name: portal, namespace: __ns__ }
      spec: { template: { spec: { containers: [{ resources: { requests: null, limits: null } }] } } }
    en: The Pod template of `portal` has no resources
    zh: '`portal` 的 Pod 模板中没有资源配置'
  - id: defaults-applied
    points: 1
    needs: [template-kept]
    cel: >-
      isReady(allDeployments.byName("__ns__", "portal")) &&
      podsOf(allDeployments.byName("__ns__", "portal")).all(p,
      quantity(containerOf(p).resources.requests["cpu"]) == quantity("__cpu__") &&
      quantity(containerOf(p).resources.requests["memory"]) == quantity("64Mi") &&
      quantity(containerOf(p).resources.limits["cpu"]) == quantity("500m") &&
      quantity(containerOf(p).resources.limits["memory"]) == quantity("128Mi"))
    en: The running Pod of `portal` has the default requests and limits
    zh: '`portal` 正在运行的 Pod 带有默认的请求和限制'
  - id: within-maximum
    points: 2
    assert:
      kind: Deployment
      metadata: { name: search, namespace: __ns__ }
      spec:
        template:
          spec:
            containers:
              - name: index
                resources: { requests: { cpu: 100m, memory: __memory.half__ }, limits: { cpu: 400m, memory: __memory.max__ } }
              - { name: proxy, resources: *proxy }
      status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 }
    en: '`search` is rolled out: `index` requests `__memory.half__` and is limited to `__memory.max__`, and the other values are unchanged'
    zh: '`search` 已完成上线：`index` 请求 `__memory.half__`，限制为 `__memory.max__`，其他数值未变'
explanation:
  en: |
    A LimitRange acts only when a Pod is created, so existing Pods get no defaults and may exceed its maximum. `kubectl rollout restart` replaces the Pod of `portal` without adding resources to the template. In a LimitRange, `default` is the limit and `defaultRequest` is the request. `kubectl set resources` changes every container unless you name one with `-c`. See [Limit Ranges](https://kubernetes.io/docs/concepts/policy/limit-range/).
  zh: |
    LimitRange 只在创建 Pod 时起作用，所以现有的 Pod 不会得到默认值，也可能超出上限。`kubectl rollout restart` 会替换 `portal` 的 Pod，而不在模板中添加资源配置。在 LimitRange 中，`default` 是默认限制，`defaultRequest` 是默认请求。如果不用 `-c` 指定容器，`kubectl set resources` 会修改所有容器。参阅[限制范围](https://kubernetes.io/zh-cn/docs/concepts/policy/limit-range/)。
solutions:
  restart:
    - k -n __ns__ describe deployment search
    - &limit-range |
      k apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata:
        name: containers
        namespace: __ns__
      spec:
        limits:
        - type: Container
          defaultRequest: {cpu: __cpu__, memory: 64Mi}
          default: {cpu: 500m, memory: 128Mi}
          max: {memory: __memory.max__}
      EOF
    - k -n __ns__ rollout restart deployment portal
    - k -n __ns__ set resources deployment search -c index --requests=memory=__memory.half__ --limits=memory=__memory.max__
  delete-the-pod:
    - >-
      echo '{"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"containers"},"spec":{"limits":[{"type":"Container",
      "defaultRequest":{"cpu":"__cpu__","memory":"64Mi"},"default":{"cpu":0.5,"memory":"0.125Gi"},"max":{"memory":"__memory.max__"}}]}}' | k -n __ns__ create -f -
    - k -n __ns__ delete pod -l app=portal
    - k -n __ns__ get deployment search -o yaml | sed 's/768Mi/__memory.half__/; s/1Gi/__memory.max__/' | k replace -f -
wrong:
  every-container:
    points: 2
    run:
      - *limit-range
      - k -n __ns__ set resources deployment search --requests=memory=__memory.half__ --limits=memory=__memory.max__
  in-the-template:
    points: 0
    run:
      - k -n __ns__ set resources deployment portal --requests=cpu=__cpu__,memory=64Mi --limits=cpu=500m,memory=128Mi
undo:
  - k -n __ns__ delete limitrange containers
  - k -n __ns__ rollout undo deployment portal
  - k -n __ns__ rollout undo deployment search
