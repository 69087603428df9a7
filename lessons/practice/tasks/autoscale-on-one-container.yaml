minutes: 8
lesson: autoscaling
bullets: [A3.3]
version: 1.37
random: by-purpose
vary:
  ns: [imaging, printing, mapping]
  app: [resizer, renderer, converter]
  max: { from: 6, to: 9 }
  percent: ['55', '70', '80']
  memory: [200Mi, 300Mi, 400Mi]
files:
  - path: /opt/manifests/__app__.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: __app__
        namespace: __ns__
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: __app__
        template:
          metadata:
            labels:
              app: __app__
          spec:
            containers:
            - name: server
              image: nginx:1.30
              resources:
                requests:
                  cpu: 100m
            - name: agent
              image: busybox:1.36
              command: [sleep, infinity]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
run:
  - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  - ssh control-plane cat /opt/manifests/__app__.yaml | kubectl apply -f -
  - kubectl -n __ns__ autoscale deployment __app__ --min=3 --max=__max__ --cpu=__percent__%
until: 'allHorizontalpodautoscalers.byName("__ns__", "__app__").status.conditions.exists(c, c.message.contains("missing request"))'
title: { en: Autoscale on the metrics of one container, zh: 按单个容器的指标自动扩缩 }
text:
  en: |
    The HorizontalPodAutoscaler `__app__` in the namespace `__ns__` shows `<unknown>`. Make it work, without changing its range of replicas or the Deployment's Pod template.

    - It must have exactly two metrics, which measure only the container `server`: an average CPU utilization of __percent__%, and an average memory use of `__memory__`.
    - Each release runs `kubectl apply -f /opt/manifests/__app__.yaml`. From now on, that command must leave the number of replicas to the autoscaler. Keep the rest of the manifest.
    - The Deployment must never be scaled below 3 replicas: neither while you work, nor by the next release. `kubectl diff` previews a release.
  zh: |
    命名空间 `__ns__` 中的 HorizontalPodAutoscaler `__app__` 显示 `<unknown>`。请让它正常工作，但不要修改它的副本数范围，也不要修改 Deployment 的 Pod 模板。

    - 它必须恰好有两个指标，且都只测量容器 `server`：平均 CPU 利用率 __percent__%，平均内存用量 `__memory__`。
    - 每次发布都会执行 `kubectl apply -f /opt/manifests/__app__.yaml`。今后这条命令不得再改变副本数，副本数交由自动扩缩器决定。清单的其余内容保持不变。
    - 无论是在你操作期间，还是在下一次发布时，Deployment 都不得被缩容到 3 个副本以下。可以用 `kubectl diff` 预览发布。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
    en: Horizontal Pod Autoscaling
    zh: Pod 水平自动扩缩
wait: 40s
goals:
  - id: rest-kept
    points: 0
    about: side-effects
    cel: >-
      changes(start.allDeployments.byName("__ns__", "__app__"), ["metadata", "spec.replicas"]) == []
      && changes(start.allHorizontalpodautoscalers.byName("__ns__", "__app__"), ["metadata", "spec.metrics", "spec.behavior"]) == []
    en: The Deployment, and the autoscaler's target and range of replicas, are unchanged
    zh: Deployment 没有改动，自动扩缩器的扩缩对象和副本数范围也没有改动
  - id: active
    points: 0
    cel: >-
      size(allHorizontalpodautoscalers.byName("__ns__", "__app__").spec.metrics) <= 2
      && allHorizontalpodautoscalers.byName("__ns__", "__app__").status.conditions.exists(c, c.type == "ScalingActive" && c.status == "True")
    en: The autoscaler has at most two metrics, and its condition `ScalingActive` is true
    zh: 自动扩缩器的指标不超过两个，且状况 `ScalingActive` 为真
  - id: cpu
    points: 2
    needs: [rest-kept, active]
    assert:
      kind: HorizontalPodAutoscaler
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        metrics: [{ containerResource: { container: server, name: cpu, target: { type: Utilization, averageUtilization: __percent__ } } }]
    en: One metric is a CPU utilization of __percent__% in the container `server`
    zh: 一个指标是容器 `server` 的 CPU 利用率 __percent__%
  - id: memory
    points: 2
    needs: [rest-kept, active]
    assert:
      kind: HorizontalPodAutoscaler
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        metrics: [{ containerResource: { container: server, name: memory, target: { type: AverageValue, averageValue: __memory__ } } }]
    en: One metric is an average memory use of `__memory__` in the container `server`
    zh: 一个指标是容器 `server` 的平均内存用量 `__memory__`
  - id: manifest
    points: 1
    cel: >-
      fromYaml(machines["control-plane"].files["/opt/manifests/__app__.yaml"]).exists(d, d.kind == "Deployment"
      && d.metadata.name == "__app__" && d.metadata.namespace == "__ns__" && !has(d.spec.replicas)
      && d.spec.template == fromYaml(start.machines["control-plane"].files["/opt/manifests/__app__.yaml"])[0].spec.template)
    en: The manifest has the same Deployment, without `replicas`
    zh: 清单中仍是原来的 Deployment，但不再有 `replicas`
  - id: never-fewer
    points: 0
    always: 'allDeployments.byName("__ns__", "__app__").spec.replicas >= 3'
    en: The Deployment was never scaled below 3 replicas
    zh: Deployment 从未被缩容到 3 个副本以下
  - id: next-release
    points: 2
    needs: [manifest, never-fewer]
    run: ssh control-plane cat /opt/manifests/__app__.yaml | kubectl apply --dry-run=server -f - -o yaml | grep -m 1 '^ *replicas:'
    prints: 'replicas: [3-9]$'
    en: The next `kubectl apply` keeps the number of replicas
    zh: 下一次 `kubectl apply` 不会改变副本数
explanation:
  en: |
    `kubectl describe hpa` names the cause. A `Resource` metric adds up all containers of a Pod, and `agent` has no CPU request. A `ContainerResource` metric measures only the container that it names. A target of the type `AverageValue` is an amount, so it needs no request. With several metrics, the autoscaler uses the one that needs the most replicas.

    Remove `replicas` from the manifest, but do not apply it yet. `kubectl apply` deletes a field that the last applied configuration had and the file lacks, so the number would fall to its default of 1 until the autoscaler raises it. First remove the field from that record too, with `kubectl apply edit-last-applied` or `kubectl apply set-last-applied`. `kubectl diff` shows what the next apply would do.
    See [Horizontal Pod Autoscaling](https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/#migrating-deployments-and-statefulsets-to-horizontal-autoscaling).
  zh: |
    `kubectl describe hpa` 会指出原因：`Resource` 指标汇总 Pod 中的所有容器，而 `agent` 没有 CPU 请求。`ContainerResource` 指标只测量它指定的容器。`AverageValue` 类型的目标是绝对用量，所以不需要资源请求。有多个指标时，自动扩缩器采用所需副本数最多的那一个。

    从清单中删掉 `replicas` 之后，先不要应用。如果某个字段在上次应用的配置中存在，而文件中没有，`kubectl apply` 就会删除它，副本数于是降到默认值 1，直到自动扩缩器再把它调高。应先用 `kubectl apply edit-last-applied` 或 `kubectl apply set-last-applied`，把该字段也从这份记录中去掉。`kubectl diff` 可以显示下一次应用会带来什么变化。参见 [Pod 水平自动扩缩](https://kubernetes.io/zh-cn/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/#migrating-deployments-and-statefulsets-to-horizontal-autoscaling)。
solutions:
  set-last-applied:
    - k -n __ns__ describe hpa __app__
    - &metrics |
      k -n __ns__ patch hpa __app__ -p '
      spec:
        metrics:
        - type: ContainerResource
          containerResource:
            container: server
            name: cpu
            target: {type: Utilization, averageUtilization: __percent__}
        - type: ContainerResource
          containerResource:
            container: server
            name: memory
            target: {type: AverageValue, averageValue: __memory__}'
    - &no-replicas sed -i /replicas/d /opt/manifests/__app__.yaml
    - k apply set-last-applied -f /opt/manifests/__app__.yaml
  edit-last-applied:
    - k -n __ns__ apply edit-last-applied deployment __app__
    - ':/replicas/d'
    - ':wq'
    - *no-replicas
    - k -n __ns__ delete hpa __app__
    - |
      cat >> /opt/manifests/__app__.yaml <<EOF
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: __app__, namespace: __ns__}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: __app__}
        minReplicas: 3
        maxReplicas: __max__
        metrics:
        - type: ContainerResource
          containerResource: {container: server, name: memory, target: {type: AverageValue, averageValue: __memory__}}
        - type: ContainerResource
          containerResource: {container: server, name: cpu, target: {type: Utilization, averageUtilization: __percent__}}
      EOF
    - k apply -f /opt/manifests/__app__.yaml
wrong:
  applied-at-once:
    points: 5
    run: [*metrics, *no-replicas, k apply -f /opt/manifests/__app__.yaml]
  a-request-and-only-the-file:
    points: 1
    run:
      - k -n __ns__ set resources deployment __app__ -c agent --requests=cpu=10m
      - *no-replicas
undo:
  - k -n __ns__ delete hpa __app__
  - "sed -i 's/^spec:/spec:\\n  replicas: 3/' /opt/manifests/__app__.yaml"
