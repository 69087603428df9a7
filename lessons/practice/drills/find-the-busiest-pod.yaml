minutes: 1
lesson: autoscaling
bullets: [A2.3, D3.3]
version: 1.37
random: by-purpose
vary:
  pod: [{busy: shop, calm: wiki}, {busy: wiki, calm: blog}, {busy: blog, calm: forum}]
apply:
  - kind: Pod
    metadata: {name: __pod.busy__}
    spec:
      containers:
        - name: main
          image: polinux/stress
          command: [stress, --cpu, '1']
          resources: {requests: {cpu: 50m}, limits: {cpu: 250m}}
  - kind: Pod
    metadata: {name: __pod.calm__}
    spec: {containers: [{name: main, image: nginx:1.30, resources: {requests: {cpu: 300m}}}]}
  - kind: Pod
    metadata: {name: mail}
    spec: {containers: [{name: main, image: nginx:1.30}]}
run:
  - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  - kubectl -n kube-system rollout status deployment metrics-server
  - sleep 20
  - kubectl top pod __pod.busy__
title:
  en: Find the Pod that uses the most CPU
  zh: 找出 CPU 用量最高的 Pod
text:
  en: Which Pod in the namespace `default` uses the most CPU now? Write only its name to `~/pod.txt`.
  zh: 命名空间 `default` 中，哪个 Pod 当前的 CPU 用量最高？只把它的名称写入 `~/pod.txt`。
wait: 15s
goals:
  - id: pod
    points: 1
    cel: files["pod.txt"].trim() == "__pod.busy__"
    en: '`pod.txt` has the name of the Pod that uses the most CPU'
    zh: '`pod.txt` 的内容是 CPU 用量最高的 Pod 的名称'
explanation:
  en: '`kubectl top pods --sort-by=cpu` shows what each Pod uses now, as the Metrics Server reports it. A request says only how much is reserved.'
  zh: '`kubectl top pods --sort-by=cpu` 显示 Metrics Server 报告的各 Pod 当前用量。资源请求只表示预留了多少。'
solutions:
  read:
    - kubectl top pods --sort-by=cpu
    - echo __pod.busy__ > ~/pod.txt
  pipeline:
    - kubectl top pods --sort-by=cpu --no-headers | head -1 | awk '{print $1}' > pod.txt
wrong:
  largest-request:
    points: 0
    run:
      - echo __pod.calm__ > pod.txt
undo:
  - rm pod.txt
