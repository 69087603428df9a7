# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [imaging, printing, mapping]
  app: [resizer, renderer, converter]
  percent: ['55', '70', '80']
  memory: ['200Mi', '300Mi', '400Mi']
wait: '40s'
editions:
  task/1:
  - {id: rest-kept, points: 0, about: side-effects, cel: 'changes(start.allDeployments.byName("__ns__", "__app__"), ["metadata", "spec.replicas"]) == [] && changes(start.allHorizontalpodautoscalers.byName("__ns__", "__app__"), ["metadata", "spec.metrics", "spec.behavior"]) == []', en: 'The Deployment, and the autoscaler''s target and range of replicas, are unchanged', zh: 'Deployment 没有改动，自动扩缩器的扩缩对象和副本数范围也没有改动'}
  - {id: active, points: 0, cel: 'size(allHorizontalpodautoscalers.byName("__ns__", "__app__").spec.metrics) <= 2 && allHorizontalpodautoscalers.byName("__ns__", "__app__").status.conditions.exists(c, c.type == "ScalingActive" && c.status == "True")', en: 'The autoscaler has at most two metrics, and its condition `ScalingActive` is true', zh: '自动扩缩器的指标不超过两个，且状况 `ScalingActive` 为真'}
  - {id: cpu, points: 2, needs: [rest-kept, active], assert: {kind: HorizontalPodAutoscaler, metadata: {name: __app__, namespace: __ns__}, spec: {metrics: [{containerResource: {container: server, name: cpu, target: {type: Utilization, averageUtilization: __percent__}}}]}}, en: 'One metric is a CPU utilization of __percent__% in the container `server`', zh: '一个指标是容器 `server` 的 CPU 利用率 __percent__%'}
  - {id: memory, points: 2, needs: [rest-kept, active], assert: {kind: HorizontalPodAutoscaler, metadata: {name: __app__, namespace: __ns__}, spec: {metrics: [{containerResource: {container: server, name: memory, target: {type: AverageValue, averageValue: __memory__}}}]}}, en: 'One metric is an average memory use of `__memory__` in the container `server`', zh: '一个指标是容器 `server` 的平均内存用量 `__memory__`'}
  - {id: manifest, points: 1, cel: 'fromYaml(machines["control-plane"].files["/opt/manifests/__app__.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "__app__" && d.metadata.namespace == "__ns__" && !has(d.spec.replicas) && d.spec.template == fromYaml(start.machines["control-plane"].files["/opt/manifests/__app__.yaml"])[0].spec.template)', en: 'The manifest has the same Deployment, without `replicas`', zh: '清单中仍是原来的 Deployment，但不再有 `replicas`'}
  - {id: never-fewer, points: 0, always: 'allDeployments.byName("__ns__", "__app__").spec.replicas >= 3', en: 'The Deployment was never scaled below 3 replicas', zh: 'Deployment 从未被缩容到 3 个副本以下'}
  - {id: next-release, points: 2, needs: [manifest, never-fewer], run: 'ssh control-plane cat /opt/manifests/__app__.yaml | kubectl apply --dry-run=server -f - -o yaml | grep -m 1 ''^ *replicas:''', prints: 'replicas: [3-9]$', en: 'The next `kubectl apply` keeps the number of replicas', zh: '下一次 `kubectl apply` 不会改变副本数'}
