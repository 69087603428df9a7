minutes: 5
lesson: autoscaling
bullets: [D3.3, A2.3]
version: 1.37
random: by-purpose
vary:
  ns: [compute, modelling, rendering]
  team: [{ ours: amber, other: violet }, { ours: violet, other: amber }]
  pods:
    - { busy: encoder, large: indexer, total: mixer }
    - { busy: mixer, large: encoder, total: indexer }
    - { busy: indexer, large: mixer, total: encoder }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Pod
    metadata: { name: __pods.busy__, namespace: __ns__, labels: { team: __team.ours__ } }
    spec:
      containers:
        - name: main
          image: polinux/stress
          command: [stress, --cpu, '1']
          resources: { requests: { cpu: 50m }, limits: { cpu: 200m } }
  - kind: Pod
    metadata: { name: __pods.large__, namespace: __ns__, labels: { team: __team.ours__ } }
    spec:
      containers:
        - { name: main, image: 'busybox:1.36', command: [sleep, infinity] }
        - { name: buffer, image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 120M, --vm-hang, '0'] }
  - kind: Pod
    metadata: { name: __pods.total__, namespace: __ns__, labels: { team: __team.ours__ } }
    spec:
      containers:
        - name: main
          image: polinux/stress
          command: &smaller [stress, --vm, '1', --vm-bytes, 80M, --vm-hang, '0']
          resources: &fixed { limits: { cpu: 250m, memory: 200Mi } }
        - { name: buffer, image: polinux/stress, command: *smaller, resources: *fixed }
  - kind: Pod
    metadata: { name: trainer, namespace: __ns__, labels: { team: __team.other__ } }
    spec:
      containers:
        - name: main
          image: polinux/stress
          command: [stress, --cpu, '1', --vm, '1', --vm-bytes, 180M, --vm-hang, '0']
          resources: { requests: { cpu: 50m }, limits: { cpu: 400m } }
run:
  - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  - kubectl -n kube-system rollout status deployment metrics-server
  - until kubectl -n __ns__ top pod encoder && kubectl -n __ns__ top pod indexer && kubectl -n __ns__ top pod mixer && kubectl -n __ns__ top pod trainer; do sleep 5; done
wait: 6s
title: { en: Report a team's resource usage, zh: 报告一个团队的资源用量 }
text:
  en: |
    Consider only the Pods with the label `team=__team.ours__` in the namespace `__ns__`.

    - Write the name of the Pod that uses the most CPU to `/opt/answers/cpu.txt`.
    - Write the single container that uses the most memory to `/opt/answers/memory.txt`, as `POD/CONTAINER`.
    - Write each Pod's name and QoS class to `/opt/answers/qos.txt`, separated by spaces: one Pod per line, sorted by name, without a header.
  zh: |
    只考虑命名空间 `__ns__` 中带有标签 `team=__team.ours__` 的 Pod。

    - 把 CPU 用量最高的 Pod 的名称写入 `/opt/answers/cpu.txt`。
    - 把内存用量最高的单个容器写入 `/opt/answers/memory.txt`，格式为 `POD/CONTAINER`。
    - 把每个 Pod 的名称和 QoS 类写入 `/opt/answers/qos.txt`，以空格分隔：每行一个 Pod，按名称排序，不带表头。
docs:
  - url: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_top/kubectl_top_pod/
    en: kubectl top pod
    zh: kubectl top pod
  - url: https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/
    en: Pod Quality of Service Classes
    zh: Pod QoS 类
  - url: https://kubernetes.io/docs/reference/kubectl/quick-reference/
    en: kubectl Quick Reference
    zh: kubectl 快速参考
goals:
  - id: cpu
    points: 1
    cel: 'machines["control-plane"].files["/opt/answers/cpu.txt"].trim() == "__pods.busy__"'
    en: '`cpu.txt` has `__pods.busy__`'
    zh: '`cpu.txt` 的内容是 `__pods.busy__`'
  - id: memory
    points: 2
    cel: 'machines["control-plane"].files["/opt/answers/memory.txt"].trim() == "__pods.large__/buffer"'
    en: '`memory.txt` has `__pods.large__/buffer`'
    zh: '`memory.txt` 的内容是 `__pods.large__/buffer`'
  - id: qos
    points: 2
    lesson: requests-and-limits
    cel: >-
      machines["control-plane"].files["/opt/answers/qos.txt"].trim().split("\n").map(l, l.findAll("\\S+").join(" ")) ==
      ["encoder", "indexer", "mixer"].map(n, n + " " + {"__pods.busy__": "Burstable", "__pods.large__": "BestEffort", "__pods.total__": "Guaranteed"}[n])
    en: '`qos.txt` lists `encoder`, `indexer` and `mixer` with their QoS classes'
    zh: '`qos.txt` 列出了 `encoder`、`indexer` 和 `mixer` 及其 QoS 类'
explanation:
  en: |
    `kubectl top pods` shows actual usage, and accepts `-l` and `--sort-by`. Without the selector, another team's Pod comes first. With `--containers`, the rows are still sorted by each Pod's total, so the largest container need not be in the first row. The QoS class is in `status.qosClass`, and `-o custom-columns` with `--no-headers` prints it. See [kubectl top pod](https://kubernetes.io/docs/reference/kubectl/generated/kubectl_top/kubectl_top_pod/).
  zh: |
    `kubectl top pods` 显示实际用量，支持 `-l` 和 `--sort-by`。不加选择算符时，排在最前面的是另一个团队的 Pod。加上 `--containers` 后，各行仍按 Pod 的总量排序，所以用量最高的容器不一定在第一行。QoS 类在 `status.qosClass` 中，可以用 `-o custom-columns` 加 `--no-headers` 输出。参阅 [kubectl top pod](https://kubernetes.io/zh-cn/docs/reference/kubectl/generated/kubectl_top/kubectl_top_pod/)。
solutions:
  read-the-tables:
    - k -n __ns__ top pods -l team=__team.ours__ --sort-by=cpu
    - echo __pods.busy__ > /opt/answers/cpu.txt
    - k -n __ns__ top pods -l team=__team.ours__ --containers
    - echo __pods.large__/buffer > /opt/answers/memory.txt
    - k -n __ns__ get pods -l team=__team.ours__ --no-headers -o custom-columns=NAME:.metadata.name,QOS:.status.qosClass > /opt/answers/qos.txt
  pipelines:
    - k -n __ns__ top pods -l team=__team.ours__ --sort-by=cpu --no-headers | awk 'NR == 1 {print $1}' > /opt/answers/cpu.txt
    - k -n __ns__ top pods -l team=__team.ours__ --containers --no-headers | sort -k4 -n | tail -1 | awk '{print $1 "/" $2}' > /opt/answers/memory.txt
    - k -n __ns__ get pods -l team=__team.ours__ --sort-by=.metadata.name -o jsonpath='{range .items[*]}{.metadata.name} {.status.qosClass}{"\n"}{end}' > /opt/answers/qos.txt
wrong:
  every-team:
    points: 0
    run:
      - k -n __ns__ top pods --sort-by=cpu --no-headers | awk 'NR == 1 {print $1}' > /opt/answers/cpu.txt
      - k -n __ns__ get pods --no-headers -o custom-columns=NAME:.metadata.name,QOS:.status.qosClass > /opt/answers/qos.txt
  first-row:
    points: 1
    run:
      - echo __pods.busy__ > /opt/answers/cpu.txt
      - k -n __ns__ top pods -l team=__team.ours__ --containers --sort-by=memory --no-headers | awk 'NR == 1 {print $1 "/" $2}' > /opt/answers/memory.txt
undo:
  - rm /opt/answers/*.txt
