minutes: 6
lesson: how-the-scheduler-decides
bullets: [A3.5, A3.1]
version: 1.37
random: by-purpose
vary:
  ns: [render, forecast, genome]
  app: [solver, encoder, planner]
  value: ['20000', '35000', '80000']
  fit:
    - { replicas: '4', agent: 400m, free: 1500m, cpu: 700m, cores: '0.7' }
    - { replicas: '4', agent: 600m, free: 1300m, cpu: 600m, cores: '0.6' }
    - { replicas: '6', agent: 500m, free: 1400m, cpu: 400m, cores: '0.4' }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: DaemonSet
    metadata: { name: node-agent, namespace: kube-system }
    spec: { template: { spec: { containers: [{ image: 'nginx:1.30', resources: { requests: { cpu: __fit.agent__ } } }] } } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 0
      template: { spec: { containers: [{ image: 'nginx:1.30', resources: { requests: { cpu: 1200m } } }] } }
run:
  - kubectl -n kube-system rollout status daemonset node-agent
  - kubectl -n __ns__ scale deployment __app__ --replicas=__fit.replicas__
until: 'allDeployments.exists(d, d.metadata.name == "__app__" && d.status.readyReplicas == 2)'
title: { en: Fit a workload onto the workers, zh: 让工作负载装得进工作节点 }
text:
  en: |
    Only two of the __fit.replicas__ replicas of the Deployment `__app__` in the namespace `__ns__` are running. A short outage is acceptable.

    - Create a PriorityClass `__app__-priority` with the value __value__. Its Pods must never preempt other Pods. Use it only for the Deployment.
    - Set the container's CPU request to the largest multiple of `100m` at which all replicas fit on the two workers, beside the other Pods that run there.
    - All __fit.replicas__ replicas must be updated and ready.
  zh: |
    命名空间 `__ns__` 中的 Deployment `__app__` 有 __fit.replicas__ 个副本，但只有两个在运行。允许短暂中断服务。

    - 创建 PriorityClass `__app__-priority`，值为 __value__，使用它的 Pod 不得抢占其他 Pod。只让该 Deployment 使用它。
    - 设置容器的 CPU 请求：在两个工作节点上其他 Pod 保持不变、且全部副本都装得下的前提下，取 `100m` 的最大整数倍。
    - 全部 __fit.replicas__ 个副本都必须已更新并就绪。
docs:
  - url: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
    en: Pod Priority and Preemption
    zh: Pod 优先级和抢占
  - url: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
    en: Resource Management for Pods and Containers
    zh: 为 Pod 和容器管理资源
repair: true
goals:
  - id: class
    about: evidence
    points: 1
    assert: { kind: PriorityClass, metadata: { name: __app__-priority }, value: __value__, preemptionPolicy: Never, globalDefault: false }
    en: The PriorityClass `__app__-priority` has the value __value__ and the preemption policy `Never`, and is not the default
    zh: PriorityClass `__app__-priority` 的值为 __value__，抢占策略为 `Never`，且不是集群默认的优先级类
  - id: used
    about: evidence
    points: 1
    cel: >-
      podSpecOf(allDeployments.byName("__ns__", "__app__")).priorityClassName == "__app__-priority"
      && podsOf(allDeployments.byName("__ns__", "__app__")).filter(p, p.spec.priorityClassName == "__app__-priority").all(p,
      p.spec.priority == priorityclasses.byName("__app__-priority").value && p.spec.preemptionPolicy == priorityclasses.byName("__app__-priority").preemptionPolicy)
    en: The Deployment uses `__app__-priority`, and its new Pods have that class's current value and preemption policy
    zh: Deployment 使用了 `__app__-priority`，其新 Pod 的优先级和抢占策略与该类当前的设置一致
  - id: request
    about: evidence
    points: 2
    lesson: requests-and-limits
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec: { template: { spec: { containers: [{ resources: { requests: { cpu: __fit.cpu__ } } }] } } }
    en: The container requests `__fit.cpu__` of CPU
    zh: 容器的 CPU 请求为 `__fit.cpu__`
  - id: ready
    points: 1
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__"), __fit.replicas__)
      && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.nodeName != "control-plane")
      && changes(start.allDaemonsets) == [] && isReady(allDaemonsets.byName("kube-system", "node-agent"), 2)
    en: All __fit.replicas__ replicas are updated and ready on the workers, beside the unchanged DaemonSets
    zh: 全部 __fit.replicas__ 个副本都已在工作节点上更新并就绪，且各 DaemonSet 没有改动
explanation:
  en: |
    The scheduler compares requests with what is left of a node's allocatable CPU. Each worker has 2000m, of which flannel requests 100m and `node-agent` __fit.agent__. That leaves __fit.free__ for half of the replicas, or 100m less where a CoreDNS Pod runs, so each can request __fit.cpu__. A rolling update then gets stuck: the old Pods hold the CPU that the new ones need, and too few are available to remove one. Scale to zero and back, or use the strategy `Recreate`. No `kubectl set` command sets `priorityClassName`: add it with `kubectl edit`, under `spec.template.spec`. See [Pod Priority and Preemption](https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#non-preempting-priority-class).
  zh: |
    调度器把请求与节点剩余的可分配 CPU 相比较。每个工作节点有 2000m，其中 flannel 请求了 100m，`node-agent` 请求了 __fit.agent__。剩下的 __fit.free__（运行着 CoreDNS Pod 的节点还要再少 100m）要容纳一半的副本，所以每个副本可以请求 __fit.cpu__。这时滚动更新会卡住：旧 Pod 占着新 Pod 需要的 CPU，而可用副本又太少，不能删除旧 Pod。可以先缩容到零再扩回来，或者改用 `Recreate` 策略。`kubectl set` 无法设置 `priorityClassName`，要用 `kubectl edit` 把它加在 `spec.template.spec` 下。参见 [Pod 优先级和抢占](https://kubernetes.io/zh-cn/docs/concepts/scheduling-eviction/pod-priority-preemption/#non-preempting-priority-class)。
wait: 30s
solutions:
  scale-down-first:
    - k describe node worker-1 | grep -A8 -e ^Allocatable -e ^Non-terminated
    - k create priorityclass __app__-priority --value=__value__ --preemption-policy=Never
    - k -n __ns__ scale deployment __app__ --replicas=0
    - k -n __ns__ set resources deployment __app__ --requests=cpu=__fit.cpu__
    - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"priorityClassName":"__app__-priority"}}}}'
    - k -n __ns__ scale deployment __app__ --replicas=__fit.replicas__
  recreate:
    - |
      k apply -f - <<EOF
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: __app__-priority}
      value: __value__
      preemptionPolicy: Never
      EOF
    - >-
      k -n __ns__ patch deployment __app__ -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null},"template":{"spec":{
      "priorityClassName":"__app__-priority","containers":[{"name":"nginx","resources":{"requests":{"cpu":"__fit.cores__"}}}]}}}}'
wrong:
  stuck-rollout:
    points: 3
    run:
      - k create priorityclass __app__-priority --value=__value__ --preemption-policy=Never
      - k -n __ns__ set resources deployment __app__ --requests=cpu=__fit.cpu__
  tiny-request-and-preemption:
    points: 2
    run:
      - k create priorityclass __app__-priority --value=__value__
      - k -n __ns__ set resources deployment __app__ --requests=cpu=10m
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"priorityClassName":"__app__-priority"}}}}'
undo:
  - k -n __ns__ delete deployment/__app__ priorityclass/__app__-priority
