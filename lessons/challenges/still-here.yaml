minutes: 4
version: 1.37
random: by-purpose
topic: cluster
difficulty: intermediate
requires: [one-too-many]
apply:
  - {kind: ConfigMap, metadata: {name: settings, finalizers: [example.com/cleanup]}, data: {color: blue}}
run: ['kubectl delete configmap settings --wait=false']
symptom: 'configmaps.exists(c, has(c.metadata.deletionTimestamp))'
goals:
  - id: gone
    cel: '!("settings" in cm)'
    en: The ConfigMap `settings` is gone
    zh: ConfigMap `settings` 已删除
repairs:
  - - >-
      kubectl patch configmap settings -p '{"metadata": {"finalizers": null}}'
  - - >-
      kubectl patch configmap settings --type=json -p '[{"op": "remove", "path": "/metadata/finalizers"}]'
wrong:
  with-force: ['kubectl delete configmap settings --force --grace-period=0 --wait=false']
  with-the-old-file:
    run: ['kubectl apply -f settings.yaml']
    when: 'typed.exists(t, t.matches("kubectl (apply|replace|create) ")) && "settings" in cm'
    en: >-
      Applying the manifest again neither cancels nor finishes a deletion. The object is still waiting to be
      deleted.
    zh: 重新应用清单既不能取消删除，也不能完成删除。这个对象仍在等待删除。
title:
  en: Deleted, but still there
  zh: 删除了，却还在
complaint:
  en: “I deleted the ConfigMap `settings`, and kubectl said `deleted`. But `kubectl get configmaps` still lists it.”
  zh: “我删除了 ConfigMap `settings`，kubectl 也显示 `deleted`。可 `kubectl get configmaps` 里还有它。”
hints:
  - en: >-
      A ConfigMap only holds settings, so there is no program to stop. Something else delays the deletion. Read its
      `metadata`.
    zh: ConfigMap 只保存配置，没有需要停止的程序，拖住删除的是别的东西。看看它的 `metadata`。
    look: kubectl get configmap settings -o yaml
  - en: >-
      `deletionTimestamp` shows that the deletion was accepted. The API server removes the object only when the list
      `finalizers` is empty.
    zh: '`deletionTimestamp` 说明删除请求已被接受。但要等 `finalizers` 列表清空，API 服务器才会真正移除对象。'
  - en: >-
      A controller should clean up and then remove `example.com/cleanup`, but this cluster has no such controller.
      Delete the two lines of `finalizers` yourself.
    zh: 本该有控制器做完清理后移除 `example.com/cleanup`，但这个集群里没有这样的控制器。请自己删掉 `finalizers` 的那两行。
    look: kubectl edit configmap settings
mended:
  en: >-
    A **finalizer** blocked the deletion, and no controller was there to remove it.

    With `-o yaml`, such an object shows both `deletionTimestamp` and `finalizers`. Remove a finalizer by hand only
    when its controller is gone for good, because its cleanup is then skipped.

    Read more: [Finalizers](https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/)
  zh: |-
    一个**终结器**（finalizer）阻止了删除，而集群里没有控制器来移除它。
    用 `-o yaml` 查看这样的对象，会同时看到 `deletionTimestamp` 和 `finalizers`。手动移除终结器会跳过它的清理工作，所以只有确定对应的控制器不会再运行时，才可以这样做。
    延伸阅读：[Finalizers](https://kubernetes.io/zh-cn/docs/concepts/overview/working-with-objects/finalizers/)
