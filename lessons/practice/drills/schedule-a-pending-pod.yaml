minutes: 2
lesson: how-the-scheduler-decides
bullets: [A3.5]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  label: [{key: disk, value: ssd}, {key: zone, value: east}, {key: tier, value: fast}]
  node: [worker-1, worker-2]
apply:
  - kind: Pod
    metadata: {name: __app__}
    spec:
      nodeSelector: {__label.key__: __label.value__}
      containers: [{name: main, image: nginx:1.30}]
until: size(po["__app__"].status.conditions) > 0
title:
  en: Find out why a Pod is Pending
  zh: 查明 Pod 处于 Pending 的原因
text:
  en: The scheduler finds no node for the Pod `__app__`. Change the node `__node__` so that the Pod runs there.
  zh: 调度器找不到能运行 Pod `__app__` 的节点。修改节点 `__node__`，使这个 Pod 在该节点上运行。
wait: 25s
goals:
  - id: label
    points: 1
    assert:
      kind: Node
      metadata: {name: __node__, labels: {__label.key__: __label.value__}}
    en: '`__node__` has the label `__label.key__=__label.value__`'
    zh: '`__node__` 带有标签 `__label.key__=__label.value__`'
  - id: running
    points: 1
    assert:
      kind: Pod
      metadata: {name: __app__}
      spec: {nodeName: __node__, nodeSelector: {__label.key__: __label.value__}}
      status: {phase: Running}
    en: The Pod `__app__` runs on `__node__`, and still has its node selector
    zh: Pod `__app__` 在 `__node__` 上运行，且保留了节点选择算符
explanation:
  en: The event `FailedScheduling` in `kubectl describe pod NAME` says which filter removed each node, here the node selector. After `kubectl label node NODE KEY=VALUE`, the scheduler tries again.
  zh: '`kubectl describe pod NAME` 中的 `FailedScheduling` 事件说明各节点被哪个过滤条件排除，这里是节点选择算符。运行 `kubectl label node NODE KEY=VALUE` 之后，调度器会重试。'
solutions:
  label:
    - kubectl describe pod __app__
    - kubectl label node __node__ __label.key__=__label.value__
  patch:
    - kubectl patch node __node__ -p '{"metadata":{"labels":{"__label.key__":"__label.value__"}}}'
wrong:
  annotated:
    points: 0
    run:
      - kubectl annotate node __node__ __label.key__=__label.value__
undo:
  - kubectl label node __node__ __label.key__-
  - kubectl delete pod __app__
