minutes: 1
lesson: affinity-and-taints
bullets: [A3.5]
version: 1.37
random: by-purpose
vary:
  node: [worker-1, worker-2]
  team: [finance, search, data]
title:
  en: Taint a node
  zh: 给节点添加污点
text:
  en: Give the node `__node__` the taint `team=__team__`. It must keep new Pods without a toleration away, and evict none.
  zh: 给节点 `__node__` 添加污点 `team=__team__`：没有相应容忍度的新 Pod 不能调度上去，已有的 Pod 不会被驱逐。
wait: 15s
goals:
  - id: no-more
    points: 0
    cel: >-
      no["__node__"].spec.taints.all(t, t.effect != "NoExecute") &&
      nodes.filter(n, n.metadata.name != "__node__").all(n, n.spec.taints.all(t, t.key != "team"))
    en: '`__node__` has no taint that evicts Pods, and no other node has the taint `team`'
    zh: '`__node__` 没有会驱逐 Pod 的污点，其他节点也没有 `team` 污点'
  - id: taint
    points: 1
    needs: [no-more]
    assert:
      kind: Node
      metadata: {name: __node__}
      spec: {taints: [{key: team, value: __team__, effect: NoSchedule}]}
    en: '`__node__` has the taint `team=__team__:NoSchedule`'
    zh: '`__node__` 带有污点 `team=__team__:NoSchedule`'
explanation:
  en: '`kubectl taint node NODE KEY=VALUE:NoSchedule` keeps new Pods off a node unless they tolerate the taint. The effect `NoExecute` would also evict running Pods.'
  zh: '`kubectl taint node NODE KEY=VALUE:NoSchedule` 阻止不容忍该污点的新 Pod 调度到节点上。效果 `NoExecute` 还会驱逐正在运行的 Pod。'
solutions:
  taint:
    - kubectl taint node __node__ team=__team__:NoSchedule
  patch:
    - kubectl patch node __node__ -p '{"spec":{"taints":[{"key":"team","value":"__team__","effect":"NoSchedule"}]}}'
wrong:
  evicts:
    points: 0
    run:
      - kubectl taint node __node__ team=__team__:NoExecute
undo:
  - kubectl taint node __node__ team-
