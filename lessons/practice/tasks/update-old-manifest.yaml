minutes: 6
lesson: api-versions
bullets: [D3.1]
version: 1.37
random: by-purpose
vary:
  ns: [newsroom, magazine, podcast]
  app: [articles, feeds, comments]
  cpu: [60, 70, 75]
  max: { from: 4, to: 7 }
files:
  - path: /opt/manifests/__app__.yaml
    text: |
      apiVersion: batch/v1beta1
      kind: CronJob
      metadata:
        name: __app__-cleanup
        namespace: __ns__
      spec:
        schedule: "0 4 * * 0"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: OnFailure
                containers:
                - name: cleanup
                  image: busybox:1.36
                  command: [echo, done]
      ---
      apiVersion: policy/v1beta1
      kind: PodDisruptionBudget
      metadata:
        name: __app__
        namespace: __ns__
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: __app__
      ---
      apiVersion: autoscaling/v2beta1
      kind: HorizontalPodAutoscaler
      metadata:
        name: __app__
        namespace: __ns__
      spec:
        scaleTargetRef:
          apiVersion: extensions/v1beta1
          kind: Deployment
          name: __app__
        minReplicas: 1
        maxReplicas: __max__
        metrics:
        - type: Resource
          resource:
            name: cpu
            targetAverageUtilization: __cpu__
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'nginx:1.30', resources: { requests: { cpu: 100m } } }] } } }
wait: 10s
title: { en: Apply a manifest from an older cluster, zh: 应用来自旧集群的清单 }
text:
  en: |
    `/opt/manifests/__app__.yaml` was written for a much older Kubernetes version. It belongs to the Deployment `__app__` in the namespace `__ns__`.

    - Update the file so that it mentions only API versions that this cluster serves. Every object must keep its name and the meaning of its settings.
    - Create its three objects in the cluster.
  zh: |
    `/opt/manifests/__app__.yaml` 是为很早的 Kubernetes 版本编写的，与命名空间 `__ns__` 中的 Deployment `__app__` 配套使用。

    - 更新该文件，使其中只出现本集群提供的 API 版本。每个对象的名称和各项设置的含义都必须保持不变。
    - 在集群中创建其中的三个对象。
docs:
  - url: https://kubernetes.io/docs/reference/using-api/deprecation-guide/
    en: Deprecated API Migration Guide
    zh: 已弃用 API 的迁移指南
  - url: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
    en: Horizontal Pod Autoscaling
    zh: Pod 水平自动扩缩
goals:
  - id: cronjob
    points: 1
    cel: >-
      cron(allCronjobs.byName("__ns__", "__app__-cleanup").spec.schedule) == cron("0 4 * * 0") &&
      allCronjobs.byName("__ns__", "__app__-cleanup").spec.suspend == false &&
      allCronjobs.byName("__ns__", "__app__-cleanup").spec.concurrencyPolicy == "Allow" &&
      [allCronjobs.byName("__ns__", "__app__-cleanup").spec].all(s, !has(s.timeZone) || s.timeZone.matches("^(Etc/)?(UTC|GMT)$")) &&
      podSpecOf(allCronjobs.byName("__ns__", "__app__-cleanup")).restartPolicy == "OnFailure" &&
      containerOf(allCronjobs.byName("__ns__", "__app__-cleanup")).image == "busybox:1.36" &&
      commandOf(allCronjobs.byName("__ns__", "__app__-cleanup")) == ["echo", "done"]
    en: The CronJob `__app__-cleanup` exists, with its schedule, time zone, policies, image and command
    zh: CronJob `__app__-cleanup` 存在，时间表、时区、各项策略、镜像和命令都不变
  - id: budget
    points: 1
    assert:
      kind: PodDisruptionBudget
      metadata: { name: __app__, namespace: __ns__ }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: __app__ } } }
    en: The PodDisruptionBudget `__app__` exists, with its settings
    zh: PodDisruptionBudget `__app__` 存在，设置不变
  - id: one-metric
    points: 0
    cel: size(allHorizontalpodautoscalers.byName("__ns__", "__app__").spec.metrics) == 1
    en: The HorizontalPodAutoscaler `__app__` has exactly one metric
    zh: HorizontalPodAutoscaler `__app__` 只有一个指标
  - id: autoscaler
    points: 2
    needs: [one-metric]
    assert:
      kind: HorizontalPodAutoscaler
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: __app__ }
        minReplicas: 1
        maxReplicas: __max__
        metrics: [{ resource: { name: cpu, target: { type: Utilization, averageUtilization: __cpu__ } } }]
    en: The HorizontalPodAutoscaler scales the `apps/v1` Deployment between 1 and __max__ replicas, for a CPU utilization of __cpu__%
    zh: HorizontalPodAutoscaler 以 __cpu__% 的 CPU 利用率为目标，在 1 到 __max__ 个副本之间扩缩 `apps/v1` 的 Deployment
  - id: file
    points: 1
    run: |
      ssh control-plane 'cd /opt/manifests && ! grep -E "^[^#]*beta" __app__.yaml && grep -E "^[^#]*Utilization.*__cpu__" __app__.yaml &&
      kubectl -n __ns__ diff -f __app__.yaml && kubectl -n __ns__ apply --dry-run=server -o name -f __app__.yaml | sort'
    prints: cronjob\.batch/__app__-cleanup\s+horizontalpodautoscaler\.autoscaling/__app__\s+poddisruptionbudget\.policy/__app__$
    en: The file mentions no removed version, keeps the CPU target, and matches the three objects in the cluster
    zh: 文件中没有已移除的版本，保留了 CPU 目标值，并且与集群中的三个对象一致
explanation:
  en: |
    `kubectl api-resources` shows the current version of each kind. The CronJob and the PodDisruptionBudget need only a new `apiVersion`. In `autoscaling/v2`, `targetAverageUtilization` has become `target`, with a `type` and an `averageUtilization`. The autoscaler's `scaleTargetRef` also names a removed version, which the API server accepts without a warning. Open the file in vim, where `/beta` and `n` find each old version. See the [Deprecated API Migration Guide](https://kubernetes.io/docs/reference/using-api/deprecation-guide/).
  zh: |
    `kubectl api-resources` 会显示每种资源当前的版本。CronJob 和 PodDisruptionBudget 只需要换 `apiVersion`。在 `autoscaling/v2` 中，`targetAverageUtilization` 改成了 `target`，其下有 `type` 和 `averageUtilization`。自动扩缩器的 `scaleTargetRef` 也引用了已移除的版本，而 API 服务器会照常接受，不给出警告。用 vim 打开文件，输入 `/beta`，再按 `n`，就能逐个找到旧版本。参见[已弃用 API 的迁移指南](https://kubernetes.io/zh-cn/docs/reference/using-api/deprecation-guide/)。
solutions:
  edit:
    - cd /opt/manifests && grep -n apiVersion __app__.yaml
    - k api-resources | grep -E 'CronJob|PodDisruptionBudget|HorizontalPodAutoscaler|Deployment'
    - k explain hpa.spec.metrics.resource --recursive
    - |
      vim __app__.yaml
      :%s#extensions/v1beta1#apps/v1#
      :%s/beta1//
      :%s/targetAverageUtilization: .*/target: {type: Utilization, averageUtilization: __cpu__}/
      :wq
    - k apply -f __app__.yaml
  generate:
    - cd /opt/manifests && head -28 __app__.yaml | sed s/beta1// > new.yaml
    - k -n __ns__ autoscale deployment __app__ --min=1 --max=__max__ --cpu=__cpu__% --dry-run=client -o yaml >> new.yaml
    - mv new.yaml __app__.yaml && k -n __ns__ create -f __app__.yaml
  autoscaling-v1:
    - cd /opt/manifests && sed -i 's|extensions/v1beta1|apps/v1|; s|v.beta1|v1|; /metrics:/,$d' __app__.yaml
    - 'echo ''  targetCPUUtilizationPercentage: __cpu__'' >> __app__.yaml'
    - k create -f __app__.yaml
wrong:
  only-the-versions:
    points: 2
    run:
      - sed -i 's|extensions/v1beta1|apps/v1|; s|beta1||' /opt/manifests/__app__.yaml
      - k apply -f /opt/manifests/__app__.yaml
  old-target:
    points: 2
    run:
      - "sed -i '/^apiVersion/s|beta1||; s|targetAverageUtilization: .*|target: {type: Utilization, averageUtilization: __cpu__}|' /opt/manifests/__app__.yaml"
      - k apply -f /opt/manifests/__app__.yaml
  added-settings:
    points: 2
    run:
      - cd /opt/manifests && sed -i 's|extensions/v1beta1|apps/v1|; s|beta1||' __app__.yaml
      - "sed -i 's|targetAverageUtilization: .*|target: {type: Utilization, averageUtilization: __cpu__}|' __app__.yaml"
      - |
        sed -i 's|  schedule:|  timeZone: Asia/Shanghai\n&|' __app__.yaml
        sed -i 's|^\( *- \)type: Resource|\1{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 500Mi}}}\n&|' __app__.yaml
      - k apply -f __app__.yaml
undo:
  - k delete -f /opt/manifests/__app__.yaml
  - rm /opt/manifests/__app__.yaml
