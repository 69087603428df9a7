# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [analytics, research, forecast]
  cpu: ['50m', '100m', '150m']
  memory: [{max: '512Mi', half: '256Mi'}, {max: '384Mi', half: '192Mi'}, {max: '640Mi', half: '320Mi'}]
wait: '25s'
editions:
  task/1:
  - {id: limit-range, points: 2, assert: {kind: LimitRange, metadata: {name: containers, namespace: __ns__}, spec: {limits: [{type: Container, defaultRequest: {cpu: __cpu__, memory: '64Mi'}, default: {cpu: '500m', memory: '128Mi'}, max: {memory: __memory.max__}}]}}, en: 'The LimitRange has the default requests `__cpu__` and `64Mi`, the default limits `500m` and `128Mi`, and the maximum `__memory.max__`', zh: 'LimitRange 的默认请求为 `__cpu__` 和 `64Mi`，默认限制为 `500m` 和 `128Mi`，上限为 `__memory.max__`'}
  - {id: template-kept, points: 0, assert: {kind: Deployment, metadata: {name: portal, namespace: __ns__}, spec: {template: {spec: {containers: [{resources: {requests: null, limits: null}}]}}}}, en: 'The Pod template of `portal` has no resources', zh: '`portal` 的 Pod 模板中没有资源配置'}
  - {id: defaults-applied, points: 1, needs: [template-kept], assert: {kind: Pod, metadata: {namespace: __ns__, labels: {app: portal}}, spec: {containers: [{resources: {requests: {cpu: __cpu__, memory: '64Mi'}, limits: {cpu: '500m', memory: '128Mi'}}}]}, status: {phase: Running}}, en: 'The running Pod of `portal` has the default requests and limits', zh: '`portal` 正在运行的 Pod 带有默认的请求和限制'}
  - {id: within-maximum, points: 2, assert: {kind: Deployment, metadata: {name: search, namespace: __ns__}, spec: {template: {spec: {containers: [{name: index, resources: {requests: {cpu: '100m', memory: __memory.half__}, limits: {cpu: '400m', memory: __memory.max__}}}, {name: proxy, resources: {requests: {cpu: '20m', memory: '32Mi'}, limits: {cpu: '200m', memory: '48Mi'}}}]}}}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}, en: '`search` is rolled out: `index` requests `__memory.half__` and is limited to `__memory.max__`, and the other values are unchanged', zh: '`search` 已完成上线：`index` 请求 `__memory.half__`，限制为 `__memory.max__`，其他数值未变'}
  task/2:
  - limit-range
  - template-kept
  - {id: defaults-applied, points: 1, needs: [template-kept], cel: 'isReady(allDeployments.byName("__ns__", "portal")) && podsOf(allDeployments.byName("__ns__", "portal")).all(p, quantity(containerOf(p).resources.requests["cpu"]) == quantity("__cpu__") && quantity(containerOf(p).resources.requests["memory"]) == quantity("64Mi") && quantity(containerOf(p).resources.limits["cpu"]) == quantity("500m") && quantity(containerOf(p).resources.limits["memory"]) == quantity("128Mi"))', en: 'The running Pod of `portal` has the default requests and limits', zh: '`portal` 正在运行的 Pod 带有默认的请求和限制'}
  - within-maximum
