# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [render, forecast, genome]
  app: [solver, encoder, planner]
  value: ['20000', '35000', '80000']
  fit: [{replicas: '4', agent: '400m', free: '1500m', cpu: '700m', cores: '0.7'}, {replicas: '4', agent: '600m', free: '1300m', cpu: '600m', cores: '0.6'}, {replicas: '6', agent: '500m', free: '1400m', cpu: '400m', cores: '0.4'}]
wait: '30s'
repair: true
editions:
  task/3:
  - {id: class, about: evidence, points: 1, assert: {kind: PriorityClass, metadata: {name: __app__-priority}, value: __value__, preemptionPolicy: Never, globalDefault: false}, en: 'The PriorityClass `__app__-priority` has the value __value__ and the preemption policy `Never`, and is not the default', zh: 'PriorityClass `__app__-priority` 的值为 __value__，抢占策略为 `Never`，且不是集群默认的优先级类'}
  - {id: used, about: evidence, points: 1, cel: 'podSpecOf(allDeployments.byName("__ns__", "__app__")).priorityClassName == "__app__-priority" && podsOf(allDeployments.byName("__ns__", "__app__")).filter(p, p.spec.priorityClassName == "__app__-priority").all(p, p.spec.priority == priorityclasses.byName("__app__-priority").value && p.spec.preemptionPolicy == priorityclasses.byName("__app__-priority").preemptionPolicy)', en: 'The Deployment uses `__app__-priority`, and its new Pods have that class''s current value and preemption policy', zh: 'Deployment 使用了 `__app__-priority`，其新 Pod 的优先级和抢占策略与该类当前的设置一致'}
  - {id: request, about: evidence, points: 2, lesson: requests-and-limits, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{resources: {requests: {cpu: __fit.cpu__}}}]}}}}, en: 'The container requests `__fit.cpu__` of CPU', zh: '容器的 CPU 请求为 `__fit.cpu__`'}
  - {id: ready, points: 1, cel: 'isReady(allDeployments.byName("__ns__", "__app__"), __fit.replicas__) && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.nodeName != "control-plane") && changes(start.allDaemonsets) == [] && isReady(allDaemonsets.byName("kube-system", "node-agent"), 2)', en: 'All __fit.replicas__ replicas are updated and ready on the workers, beside the unchanged DaemonSets', zh: '全部 __fit.replicas__ 个副本都已在工作节点上更新并就绪，且各 DaemonSet 没有改动'}
