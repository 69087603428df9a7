# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [forecast, genomics, training]
  app: [solver, cruncher, sampler]
  node: [{own: worker-1, other: worker-2}, {own: worker-2, other: worker-1}]
  pool: [compute, highmem, science]
wait: '40s'
editions:
  task/1:
  - {id: taint, points: 1, cel: 'no["__node.own__"].spec.taints.map(t, t.key + "=" + t.value + ":" + t.effect) == ["dedicated=__pool__:NoSchedule"]', en: '`__node.own__` has the taint `dedicated=__pool__:NoSchedule`, and no other', zh: '`__node.own__` 有且只有污点 `dedicated=__pool__:NoSchedule`'}
  - {id: label, points: 1, cel: 'nodes.filter(n, "pool" in n.metadata.labels && n.metadata.labels["pool"] == "__pool__").map(n, n.metadata.name) == ["__node.own__"]', en: 'Only `__node.own__` has the label `pool=__pool__`', zh: '只有 `__node.own__` 带有标签 `pool=__pool__`'}
  - {id: affinity, points: 2, cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__").map(d, d.spec.template.spec) .exists(s, s.nodeName == "" && size(s.nodeSelector) == 0 && s.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms .all(t, t.matchExpressions.exists(e, e.key == "pool" && e.operator == "In" && e.values == ["__pool__"])))', en: 'The Pod template has a required node affinity for `pool=__pool__`, and no `nodeSelector` or `nodeName`', zh: 'Pod 模板对 `pool=__pool__` 设置了强制的节点亲和性，且没有 `nodeSelector` 和 `nodeName`'}
  - {id: running, points: 1, needs: [taint], cel: 'allPods.filter(p, p.metadata.namespace == "__ns__" && p.metadata.name.startsWith("__app__-") && !has(p.metadata.deletionTimestamp) && p.status.conditions.exists(c, c.type == "Ready" && c.status == "True") && p.spec.tolerations.exists(t, t.effect in ["", "NoSchedule"] && t.key in ["", "dedicated"] && (t.operator == "Exists" || t.value == "__pool__"))) .map(p, p.spec.nodeName) == ["__node.own__", "__node.own__", "__node.own__"]', en: 'All three replicas tolerate the taint, and are ready on `__node.own__`', zh: '三个副本都容忍该污点，并在 `__node.own__` 上就绪'}
  task/2:
  - taint
  - label
  - affinity
  - {id: running, points: 1, needs: [taint], cel: 'tolerates(allDeployments.byName("__ns__", "__app__"), "dedicated=__pool__:NoSchedule") && isReady(allDeployments.byName("__ns__", "__app__"), 3) && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.nodeName == "__node.own__")', en: 'All three replicas tolerate the taint, and are ready on `__node.own__`', zh: '三个副本都容忍该污点，并在 `__node.own__` 上就绪'}
