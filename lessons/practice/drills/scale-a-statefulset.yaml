minutes: 1
lesson: statefulsets
version: 1.37
random: by-purpose
vary:
  name: [cache, queue, store]
  last: [{ordinal: 1, replicas: 2}, {ordinal: 2, replicas: 3}]
apply:
  - kind: StatefulSet
    metadata: {name: __name__}
    spec:
      serviceName: __name__
      selector: {matchLabels: {app: __name__}}
      template:
        metadata: {labels: {app: __name__}}
        spec: {containers: [{name: redis, image: redis}]}
until: po["__name__-0"].status.phase == "Running"
title:
  en: Scale a StatefulSet
  zh: 扩缩 StatefulSet
text:
  en: Scale the StatefulSet `__name__` so that its last Pod is `__name__-__last.ordinal__`.
  zh: 扩缩 StatefulSet `__name__`，使它的最后一个 Pod 是 `__name__-__last.ordinal__`。
wait: 15s
goals:
  - id: replicas
    points: 1
    cel: isReady(sts["__name__"], __last.replicas__) && "__name__-0" in po
    en: The StatefulSet `__name__` has __last.replicas__ ready Pods, numbered from 0
    zh: StatefulSet `__name__` 有 __last.replicas__ 个就绪的 Pod，序号从 0 开始
explanation:
  en: '`kubectl scale statefulset NAME --replicas=N` adds or removes Pods in order. Their numbers start at 0, so the last one is N minus 1.'
  zh: '`kubectl scale statefulset NAME --replicas=N` 按顺序增加或删除 Pod。序号从 0 开始，所以最后一个 Pod 的序号是 N 减 1。'
solutions:
  scale:
    - kubectl scale statefulset __name__ --replicas=__last.replicas__
  patch:
    - kubectl patch sts __name__ -p '{"spec":{"replicas":__last.replicas__}}'
wrong:
  one-too-few:
    points: 0
    run:
      - kubectl scale sts __name__ --replicas=__last.ordinal__
undo:
  - kubectl scale sts __name__ --replicas=1
