minutes: 1
lesson: autoscaling
bullets: [A3.3]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  max: {from: 4, to: 8}
  percent: [50, 60, 70]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec:
      template:
        spec: {containers: [{image: nginx:1.30, resources: {requests: {cpu: 100m}}}]}
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Create a HorizontalPodAutoscaler
  zh: 创建 HorizontalPodAutoscaler
text:
  en: Create an autoscaler that keeps the Deployment `__app__` between 2 and __max__ replicas, with a target of __percent__% CPU utilization. The Metrics Server will be installed later.
  zh: 为 Deployment `__app__` 创建自动扩缩器：副本数在 2 到 __max__ 之间，目标 CPU 利用率为 __percent__%。Metrics Server 稍后才会安装。
wait: 15s
goals:
  - id: only
    points: 0
    cel: >-
      "__app__" in deploy &&
      size(horizontalpodautoscalers.filter(h, h.spec.scaleTargetRef.name == "__app__")) == 1 &&
      horizontalpodautoscalers.filter(h, h.spec.scaleTargetRef.name == "__app__").all(h, size(h.spec.metrics) == 1)
    en: '`__app__` has exactly one autoscaler, with one metric'
    zh: '`__app__` 恰好有一个自动扩缩器，且只使用一个指标'
  - id: autoscaler
    points: 1
    needs: [only]
    assert:
      kind: HorizontalPodAutoscaler
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: __app__}
        minReplicas: 2
        maxReplicas: __max__
        metrics: [{resource: {name: cpu, target: {averageUtilization: __percent__}}}]
    en: An autoscaler scales `__app__` from 2 to __max__ replicas, for __percent__% CPU utilization
    zh: 自动扩缩器以 __percent__% 的 CPU 利用率为目标，在 2 到 __max__ 个副本之间扩缩 `__app__`
explanation:
  en: '`kubectl autoscale deployment NAME --cpu=N% --min=N --max=N` creates a HorizontalPodAutoscaler. The percentage refers to the CPU request of the Pods.'
  zh: '`kubectl autoscale deployment NAME --cpu=N% --min=N --max=N` 创建 HorizontalPodAutoscaler。这个百分比是相对于 Pod 的 CPU 请求而言的。'
solutions:
  autoscale:
    - kubectl autoscale deployment __app__ --cpu=__percent__% --min=2 --max=__max__
  patch:
    - kubectl autoscale deployment __app__ --name=cpu --cpu=__percent__% --max=__max__
    - kubectl patch hpa cpu -p '{"spec":{"minReplicas":2}}'
wrong:
  no-minimum:
    points: 0
    run:
      - kubectl autoscale deployment __app__ --cpu=__percent__% --max=__max__
undo:
  - kubectl delete hpa __app__
