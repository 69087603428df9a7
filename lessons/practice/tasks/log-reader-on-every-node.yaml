minutes: 5
lesson: jobs-and-daemonsets
bullets: [A3.4, A3.5]
version: 1.37
random: by-purpose
vary:
  ns: [logging, telemetry, inventory]
  name: [log-reader, collector, shipper]
  node: [worker-1, worker-2]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
run:
  - kubectl taint node __node__ dedicated=batch:NoExecute
title: { en: Run an agent on every node, zh: 在每个节点上运行代理 }
text:
  en: |
    In the namespace `__ns__`, create a DaemonSet named `__name__` that runs `sleep infinity` in the image `busybox:1.36`.

    - It has a ready Pod on every node, including the control plane. Do not change the nodes.
    - The container sees the node's directory `/var/log` at `/host/log`, read-only.
  zh: |
    在命名空间 `__ns__` 中创建名为 `__name__` 的 DaemonSet，用镜像 `busybox:1.36` 运行 `sleep infinity`。

    - 每个节点（包括控制平面）上都要有一个就绪的 Pod。不要修改节点。
    - 容器能在 `/host/log` 下以只读方式访问节点的 `/var/log` 目录。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/
    en: DaemonSet
    zh: DaemonSet
  - url: https://kubernetes.io/docs/concepts/storage/volumes/
    en: Volumes
    zh: 卷
goals:
  - id: taints-kept
    points: 0
    cel: 'changes(start.nodes) == []'
    en: The nodes are unchanged, including their taints
    zh: 各节点及其污点没有改动
  - id: command
    points: 0
    cel: >-
      allDaemonsets.exists(d, d.metadata.name == "__name__" && d.metadata.namespace == "__ns__" && podSpecOf(d).containers.exists(c,
      c.image == "busybox:1.36" && commandOf(d, c.name).join(" ").trim().matches("^([a-z/]*busybox )?([a-z/]*sh (-[a-z-]+ )+(exec )?)?([a-z/]*/)?sleep +infinity;?$")))
    en: The container runs `sleep infinity` in the image `busybox:1.36`
    zh: 容器用镜像 `busybox:1.36` 运行 `sleep infinity`
  - id: everywhere
    points: 3
    needs: [taints-kept, command]
    lesson: affinity-and-taints
    cel: 'isReady(allDaemonsets.byName("__ns__", "__name__"), 3)'
    en: The DaemonSet `__name__` has an updated and ready Pod on all 3 nodes
    zh: DaemonSet `__name__` 在 3 个节点上都有已更新且就绪的 Pod
  - id: mount
    points: 2
    lesson: persistent-volumes
    cel: >-
      allDaemonsets.exists(d, d.metadata.name == "__name__" && d.metadata.namespace == "__ns__" && podSpecOf(d).containers.exists(c,
      mountAt(d, "/host/log", c.name).sources.map(source, cleanPath(source + "/" + mountAt(d, "/host/log", c.name).subPath)) == ["hostPath/var/log"]
      && mountAt(d, "/host/log", c.name).readOnly))
    en: The `hostPath` volume `/var/log` is mounted read-only at `/host/log`
    zh: '`hostPath` 卷 `/var/log` 以只读方式挂载在 `/host/log`'
explanation:
  en: |
    A DaemonSet skips every node whose taints its Pods do not tolerate, and still reports that all its Pods are ready. Here `__node__` has a taint too, so the usual toleration for the control plane gives only two Pods. A toleration with `operator: Exists` and no key matches every taint. There is no `kubectl create daemonset`: copy the example from the documentation, or change a generated Deployment. See [DaemonSet](https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/).
  zh: |
    如果 Pod 不能容忍某个节点的污点，DaemonSet 会跳过该节点，并且照样报告所有 Pod 已就绪。这里 `__node__` 也有污点，所以只添加常见的控制平面容忍度，只会得到两个 Pod。不写键、只写 `operator: Exists` 的容忍度能匹配所有污点。没有 `kubectl create daemonset` 这条命令：可以复制文档中的示例，或者修改生成的 Deployment 清单。参见 [DaemonSet](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/daemonset/)。
wait: 20s
solutions:
  every-taint:
    - k describe nodes | grep -e ^Name -e ^Taints
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: __name__
      spec:
        selector:
          matchLabels: {app: __name__}
        template:
          metadata:
            labels: {app: __name__}
          spec:
            tolerations:
            - operator: Exists
            containers:
            - name: agent
              image: busybox:1.36
              command: [sleep, infinity]
              volumeMounts:
              - {name: log, mountPath: /host/log, readOnly: true}
            volumes:
            - name: log
              hostPath: {path: /var/log}
      EOF
  from-a-deployment:
    - &generate >-
      k -n __ns__ create deployment __name__ --image=busybox:1.36 --dry-run=client -o yaml -- sleep infinity
      | sed 's/kind: Deployment/kind: DaemonSet/; /replicas:/d; /strategy:/d; /^status:/d' | k create -f -
    - >-
      k -n __ns__ patch daemonset __name__ -p '{"spec":{"updateStrategy":{"rollingUpdate":{"maxUnavailable":3}},"template":{"spec":{"tolerations":[{"key":"dedicated","value":"batch"},
      {"key":"node-role.kubernetes.io/control-plane","effect":"NoSchedule"}],"volumes":[{"name":"v","hostPath":{"path":"/var/log/"}}],
      "containers":[{"name":"busybox","volumeMounts":[{"name":"v","mountPath":"/host/log","readOnly":true}]}]}}}}'
    - { wait: 30s }
wrong:
  only-the-control-plane:
    points: 2
    run:
      - *generate
      - >-
        k -n __ns__ patch daemonset __name__ -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node-role.kubernetes.io/control-plane"}],
        "volumes":[{"name":"v","hostPath":{"path":"/var/log"}}],
        "containers":[{"name":"busybox","volumeMounts":[{"name":"v","mountPath":"/host/log","readOnly":true}]}]}}}}'
  removed-the-taints:
    points: 0
    run:
      - k taint node __node__ dedicated-; k taint node control-plane node-role.kubernetes.io/control-plane-
      - *generate
undo:
  - k -n __ns__ delete daemonset __name__
