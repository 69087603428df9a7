minutes: 6
version: 1.37
random: by-purpose
topic: cluster
difficulty: advanced
requires: [one-too-many]
apply:
  - {kind: Namespace, metadata: {name: old}}
  - kind: ConfigMap
    metadata: {name: settings, namespace: old, finalizers: [example.com/cleanup]}
    data: {color: blue}
run: ['kubectl delete namespace old --wait=false']
symptom: 'ns["old"].status.conditions.exists(c, c.type == "NamespaceFinalizersRemaining" && c.status == "True")'
goals:
  - id: namespace-gone
    error: {kind: Namespace, metadata: {name: old}}
    en: The namespace `old` is gone
    zh: 命名空间 `old` 已删除
  - id: nothing-left
    about: cause
    error: {kind: ConfigMap, metadata: {namespace: old}}
    en: None of its objects is left in the cluster
    zh: 集群里没有留下它的任何对象
repairs:
  - - >-
      kubectl patch configmap settings -n old -p '{"metadata": {"finalizers": null}}'
wrong:
  with-force: ['kubectl delete namespace old --force --grace-period=0 --wait=false']
  # What the internet advises.
  declared-it-finished:
    run:
      - kubectl get namespace old -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/old/finalize -f -
    misses: [nothing-left]
    when: 'typed.exists(t, t.contains("/finalize"))'
    en: >-
      `/finalize` can force a namespace to disappear while its objects are still stored. If the namespace is gone
      now, start the challenge again, and get its objects deleted first.
    zh: '`/finalize` 能强行让命名空间消失，但里面的对象仍然保存着。如果命名空间已经不见了，请重新开始挑战，先让其中的对象被删除。'
title:
  en: A namespace stuck in Terminating
  zh: 命名空间卡在 Terminating
complaint:
  en: >-
    “I deleted the namespace `old`, and it has been `Terminating` ever since. I checked with `kubectl get all`, and
    it looks empty.”
  zh: “我删除了命名空间 `old`，可它一直停在 `Terminating`。我用 `kubectl get all` 看过，里面是空的。”
hints:
  - en: >-
      A namespace is a named group of objects. It is deleted only after all of them. `kubectl get all` leaves out
      many kinds, so read the namespace's `Conditions`.
    zh: 命名空间是一组对象的集合，里面的对象全部删除后，它才会被删除。`kubectl get all` 会漏掉很多种对象，请看命名空间的 `Conditions`。
    look: kubectl describe namespace old
  - en: >-
      One ConfigMap, an object that holds settings, is left. Look at `finalizers`: an object is not deleted until
      that list is empty.
    zh: 还剩一个 ConfigMap（保存配置的对象）。看看它的 `finalizers`：这个列表清空之前，对象不会被删除。
    look: kubectl get configmaps -n old -o yaml
  - en: >-
      A controller should clean up and then remove `example.com/cleanup`, but this cluster has no such controller.
      Delete the two lines of `finalizers` from the ConfigMap. The namespace then disappears by itself.
    zh: 本该有控制器做完清理后移除 `example.com/cleanup`，但这个集群里没有这样的控制器。请删掉 ConfigMap 里 `finalizers` 的那两行，命名空间随后会自动消失。
    look: kubectl edit configmap settings -n old
mended:
  en: >-
    A **finalizer** blocked the deletion of a ConfigMap, and the **namespace** waited for that ConfigMap.

    `kubectl describe namespace` names the kinds and finalizers that remain. Fix those objects. If you remove the
    namespace's own finalizer instead, they stay stored, and come back with the next namespace of that name.

    Read more: [Finalizers](https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/)
  zh: |-
    一个**终结器**（finalizer）阻止了 ConfigMap 的删除，而**命名空间**一直在等这个 ConfigMap。
    `kubectl describe namespace` 会列出剩下的对象类型和终结器，要处理的是这些对象。如果直接移除命名空间自己的终结器，它们会留在集群里，等到再建同名的命名空间时又会出现。
    延伸阅读：[Finalizers](https://kubernetes.io/zh-cn/docs/concepts/overview/working-with-objects/finalizers/)
