minutes: 6
lesson: statefulsets
bullets: [A1.1, A1.2]
version: 1.37
random: by-purpose
vary:
  ns: [queues, metrics, ledgers]
  name: [broker, shard, spool]
  size: [200Mi, 300Mi, 500Mi]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
run:
  - kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.31/deploy/local-path-storage.yaml
  - kubectl -n __ns__ create service clusterip __name__ --clusterip=None --tcp=80
  - kubectl -n local-path-storage rollout status deployment local-path-provisioner
title: { en: A volume for each replica, zh: 为每个副本提供一个卷 }
text:
  en: |
    In the namespace `__ns__`, create a StatefulSet named `__name__` with 2 ready replicas of the image `nginx:1.30`.

    - Each replica mounts its own volume at `/data`, from a claim template named `data` that requests `__size__`. The cluster's provisioner creates the volumes.
    - Deleting the StatefulSet must delete its claims, but scaling it down must not.
    - Both volumes must keep their data even when their claims are deleted.
  zh: |
    在命名空间 `__ns__` 中创建名为 `__name__` 的 StatefulSet，使用镜像 `nginx:1.30`，要有 2 个就绪的副本。

    - 每个副本把自己的卷挂载到 `/data`。卷来自名为 `data` 的申领模板，请求 `__size__`，由集群的制备器创建。
    - 删除 StatefulSet 时必须同时删除它的申领，但缩容时不能删除。
    - 即使申领被删除，这两个卷也必须保留数据。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
    en: StatefulSets
    zh: StatefulSet
  - url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    en: Persistent Volumes
    zh: 持久卷
goals:
  - id: rolled-out
    points: 0
    cel: >-
      isReady(allStatefulsets.byName("__ns__", "__name__"), 2)
      && allPersistentvolumeclaims.filter(c, c.metadata.namespace == "__ns__" && c.metadata.name in ["data-__name__-0", "data-__name__-1"])
      .all(c, quantity(c.spec.resources.requests["storage"]) == quantity("__size__"))
    en: Both replicas are updated and ready, and their claims request `__size__`
    zh: 两个副本都已更新并就绪，且它们的申领请求 `__size__`
  - id: running
    points: 2
    needs: [rolled-out]
    assert:
      kind: StatefulSet
      metadata: { name: __name__, namespace: __ns__ }
      spec:
        template: { spec: { containers: [{ image: 'nginx:1.30', volumeMounts: [{ name: data, mountPath: /data }] }] } }
        volumeClaimTemplates: [{ metadata: { name: data }, spec: { resources: { requests: { storage: __size__ } } } }]
      status: { readyReplicas: 2 }
    en: '`__name__` has 2 ready replicas of `nginx:1.30`, each with a claim `data` of `__size__` at `/data`'
    zh: '`__name__` 有 2 个就绪的 `nginx:1.30` 副本，各自把 `__size__` 的申领 `data` 挂载在 `/data`'
  - id: claims-follow
    points: 1
    assert:
      kind: StatefulSet
      metadata: { name: __name__, namespace: __ns__ }
      spec: { persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Retain } }
    en: The claims are deleted with the StatefulSet, and retained when it is scaled down
    zh: 申领随 StatefulSet 一起删除，缩容时则保留
  - id: volumes-retained
    points: 2
    lesson: storage-classes
    cel: >-
      persistentvolumes.filter(v, v.status.phase == "Bound" && v.spec.claimRef.namespace == "__ns__" &&
      v.spec.claimRef.name in ["data-__name__-0", "data-__name__-1"] && "pv.kubernetes.io/provisioned-by" in v.metadata.annotations)
      .map(v, v.spec.persistentVolumeReclaimPolicy) == ["Retain", "Retain"]
    en: Both provisioned volumes have the reclaim policy `Retain`
    zh: 制备出的两个卷的回收策略都是 `Retain`
explanation:
  en: |
    Two separate policies apply. The StatefulSet's `persistentVolumeClaimRetentionPolicy` decides when claims are deleted, and a volume's reclaim policy decides what then happens to the data. A provisioned volume copies that policy from its StorageClass, and `local-path` has `Delete`: patch the volumes, or use a class of your own. No class is the default here, so the template must name one. A claim template cannot be changed later, and a wrong claim stays until you delete it. See [StatefulSets](https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention).
  zh: |
    这里涉及两个相互独立的策略。StatefulSet 的 `persistentVolumeClaimRetentionPolicy` 决定何时删除申领，卷的回收策略则决定此后如何处理数据。动态制备的卷沿用 StorageClass 的回收策略，而 `local-path` 的策略是 `Delete`：可以给卷打补丁，也可以使用自己创建的 StorageClass。这里没有默认的 StorageClass，所以模板必须指定一个。申领模板创建后不能修改，有误的申领也会一直保留，直到你删除它。参见 [StatefulSet](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention)。
wait: 40s
solutions:
  patch-the-volumes:
    - k get storageclass
    - &manifest |
      cat > set.yaml <<EOF
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: __name__
        namespace: __ns__
      spec:
        serviceName: __name__
        replicas: 2
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Delete
        selector:
          matchLabels: {app: __name__}
        template:
          metadata:
            labels: {app: __name__}
          spec:
            containers:
            - name: nginx
              image: nginx:1.30
              volumeMounts:
              - {name: data, mountPath: /data}
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            storageClassName: local-path
            accessModes: [ReadWriteOnce]
            resources:
              requests:
                storage: __size__
      EOF
    - k apply -f set.yaml
    - k -n __ns__ rollout status statefulset __name__
    - k patch $(k get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  own-class:
    - "k get storageclass local-path -o yaml | sed 's/name: local-path/name: kept/; s/Delete/Retain/' | k create -f -"
    - *manifest
    - sed 's/local-path/kept/; s,/data,/data/,' set.yaml | k create -f -
wrong:
  volumes-are-deleted:
    points: 3
    run: [*manifest, k apply -f set.yaml]
  no-class:
    points: 1
    run: [*manifest, sed /storageClassName/d set.yaml | k apply -f -]
undo:
  - k delete -f set.yaml
