# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  max: {from: 4, to: 8}
  percent: [50, 60, 70]
wait: '15s'
editions:
  task/1:
  - {id: autoscaler, points: 1, assert: {kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: {kind: Deployment, name: __app__}, minReplicas: 2, maxReplicas: __max__, metrics: [{resource: {name: cpu, target: {averageUtilization: __percent__}}}]}}, en: 'An autoscaler scales `__app__` from 2 to __max__ replicas, for __percent__% CPU utilization', zh: '自动扩缩器以 __percent__% 的 CPU 利用率为目标，在 2 到 __max__ 个副本之间扩缩 `__app__`'}
  task/2:
  - {id: only, points: 0, cel: '"__app__" in deploy && size(horizontalpodautoscalers.filter(h, h.spec.scaleTargetRef.name == "__app__")) == 1 && horizontalpodautoscalers.filter(h, h.spec.scaleTargetRef.name == "__app__").all(h, size(h.spec.metrics) == 1)', en: '`__app__` has exactly one autoscaler, with one metric', zh: '`__app__` 恰好有一个自动扩缩器，且只使用一个指标'}
  - {id: autoscaler, points: 1, needs: [only], assert: {kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: __app__}, minReplicas: 2, maxReplicas: __max__, metrics: [{resource: {name: cpu, target: {averageUtilization: __percent__}}}]}}, en: 'An autoscaler scales `__app__` from 2 to __max__ replicas, for __percent__% CPU utilization', zh: '自动扩缩器以 __percent__% 的 CPU 利用率为目标，在 2 到 __max__ 个副本之间扩缩 `__app__`'}
