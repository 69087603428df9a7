minutes: 4
lesson: autoscaling
bullets: [A2.3]
version: 1.37
random: by-purpose
vary:
  ns: [analytics, media, research]
  tier: [batch, backend, pipeline]
  pod:
    - { busy: encoder, calm: mailer, other: crawler }
    - { busy: mailer, calm: crawler, other: encoder }
    - { busy: crawler, calm: encoder, other: mailer }
  container: [{ big: index, small: query }, { big: query, small: index }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Pod
    metadata: { name: __pod.busy__, namespace: __ns__, labels: { tier: __tier__ } }
    spec:
      containers:
        - name: main
          image: polinux/stress
          command: [stress, --cpu, '1']
          resources: { requests: { cpu: 50m }, limits: { cpu: 250m } }
  - kind: Pod
    metadata: { name: __pod.calm__, namespace: __ns__, labels: { tier: __tier__ } }
    spec:
      containers:
        - name: main
          image: polinux/stress
          command: [stress, --vm, '1', --vm-bytes, 90M, --vm-hang, '0']
          resources: { requests: { cpu: 300m, memory: 300Mi } }
  - kind: Pod
    metadata: { name: __pod.other__, namespace: __ns__, labels: { tier: test } }
    spec:
      containers:
        - name: main
          image: polinux/stress
          command: [stress, --cpu, '1']
          resources: { requests: { cpu: 50m }, limits: { cpu: 400m } }
  - kind: Pod
    metadata: { name: search, namespace: __ns__, labels: { tier: __tier__ } }
    spec:
      containers:
        - { name: __container.small__, image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 40M, --vm-hang, '0'] }
        - { name: __container.big__, image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 160M, --vm-hang, '0'] }
run:
  - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  - kubectl -n kube-system rollout status deployment metrics-server
  - sleep 20
  - kubectl -n __ns__ top pod search
title: { en: Find the heaviest workloads, zh: 找出资源用量最高的工作负载 }
text:
  en: |
    The owners of the namespace `__ns__` want to know what it currently uses.

    - Among its Pods with the label `tier=__tier__`, find the one that uses the most CPU. Write only its name to `/opt/answers/cpu.txt`.
    - Among all containers in the namespace, find the one that uses the most memory. Write it to `/opt/answers/memory.txt` as `POD/CONTAINER`.
  zh: |
    命名空间 `__ns__` 的负责人想了解它当前的资源用量。

    - 在带有标签 `tier=__tier__` 的 Pod 中，找出 CPU 用量最高的一个，只把它的名称写入 `/opt/answers/cpu.txt`。
    - 在该命名空间的所有容器中，找出内存用量最高的一个，按 `POD/CONTAINER` 的格式写入 `/opt/answers/memory.txt`。
docs:
  - url: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_top/kubectl_top_pod/
    en: kubectl top pod
    zh: kubectl top pod
wait: 10s
goals:
  - id: cpu
    points: 2
    cel: 'machines["control-plane"].files["/opt/answers/cpu.txt"].trim() == "__pod.busy__"'
    en: '`/opt/answers/cpu.txt` has `__pod.busy__`'
    zh: '`/opt/answers/cpu.txt` 的内容是 `__pod.busy__`'
  - id: memory
    points: 2
    cel: 'machines["control-plane"].files["/opt/answers/memory.txt"].trim() == "search/__container.big__"'
    en: '`/opt/answers/memory.txt` has `search/__container.big__`'
    zh: '`/opt/answers/memory.txt` 的内容是 `search/__container.big__`'
explanation:
  en: |
    `kubectl top` shows what is used now, whereas `kubectl describe` shows only requests and limits.
    Use `-l` to filter, `--sort-by` to sort, and `--containers` for one row per container.
    Those rows stay grouped by Pod, so read all of them.
    The Pod `__pod.other__` uses the most CPU in the namespace, but does not have the label.
    See [kubectl top pod](https://kubernetes.io/docs/reference/kubectl/generated/kubectl_top/kubectl_top_pod/).
  zh: |
    `kubectl top` 显示当前的实际用量，而 `kubectl describe` 只显示请求和限制。用 `-l` 筛选，用 `--sort-by` 排序，用 `--containers` 按容器逐行显示。这些行仍按 Pod 分组，所以要全部看完。Pod `__pod.other__` 在命名空间中 CPU 用量最高，但它没有指定的标签。参见 [kubectl top pod](https://kubernetes.io/zh-cn/docs/reference/kubectl/generated/kubectl_top/kubectl_top_pod/)。
solutions:
  read-and-write:
    - k -n __ns__ top pods -l tier=__tier__ --sort-by=cpu
    - k -n __ns__ top pods --containers --sort-by=memory
    - echo __pod.busy__ > /opt/answers/cpu.txt
    - echo search/__container.big__ > /opt/answers/memory.txt
  pipeline:
    - k -n __ns__ top pods -l tier=__tier__ --sort-by=cpu --no-headers | head -1 | awk '{print $1}' > /opt/answers/cpu.txt
    - k -n __ns__ top pods --containers --no-headers | sort -k4 -nr | head -1 | awk '{print $1 "/" $2}' > /opt/answers/memory.txt
wrong:
  no-label:
    points: 2
    run:
      - k -n __ns__ top pods --sort-by=cpu --no-headers | head -1 | awk '{print $1}' > /opt/answers/cpu.txt
      - echo search/__container.big__ > /opt/answers/memory.txt
  largest-requests:
    points: 0
    run: ['echo __pod.calm__ > /opt/answers/cpu.txt; echo __pod.calm__/main > /opt/answers/memory.txt']
undo:
  - rm /opt/answers/cpu.txt /opt/answers/memory.txt
