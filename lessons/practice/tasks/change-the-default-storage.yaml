minutes: 6
lesson: storage-classes
bullets: [A1.1, A1.2]
version: 1.37
random: by-purpose
vary:
  ns: [wiki, registry, tracking]
  class: [durable, local-keep, retained]
  claim: [db-files, records, store]
  size: { from: 1, to: 4 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: db, namespace: __ns__ }
    spec:
      template:
        spec:
          containers: [{ image: 'redis:7', volumeMounts: [{ name: data, mountPath: /data }] }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: __claim__ } }]
run:
  - kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.31/deploy/local-path-storage.yaml
  - kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=true
until: 'allDeployments.exists(d, d.metadata.name == "local-path-provisioner" && d.status.readyReplicas == 1)'
title: { en: Change the default StorageClass, zh: 更换默认的 StorageClass }
text:
  en: |
    New volumes in this cluster must outlive their claims.

    - Create a StorageClass named `__class__` that uses the installed provisioner. It must keep a volume when its claim is deleted, and provision it only when a Pod needs it.
    - Make it the only default class. Do not delete the existing class.
    - The Deployment `db` in the namespace `__ns__` waits for a claim. Create that claim with `__size__Gi`, dynamically provisioned from the new class, so that `db` becomes ready. Do not change the Deployment's volumes.
  zh: |
    这个集群中新建的卷，在申领删除后必须继续保留。

    - 创建名为 `__class__` 的 StorageClass，使用已安装的制备器。删除申领后它必须保留卷，并且只在有 Pod 需要时才制备卷。
    - 把它设为唯一的默认存储类。不要删除现有的存储类。
    - 命名空间 `__ns__` 中的 Deployment `db` 正在等待一个申领。创建这个申领，容量为 `__size__Gi`，由新的存储类动态制备，使 `db` 就绪。不要修改该 Deployment 的卷。
docs:
  - url: https://kubernetes.io/docs/concepts/storage/storage-classes/
    en: Storage Classes
    zh: 存储类
  - url: https://kubernetes.io/docs/tasks/administer-cluster/change-default-storage-class/
    en: Change the default StorageClass
    zh: 改变默认 StorageClass
  - url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    en: Persistent Volumes
    zh: 持久卷
wait: 40s
goals:
  - id: class
    points: 2
    assert:
      kind: StorageClass
      metadata: { name: __class__ }
      provisioner: rancher.io/local-path
      reclaimPolicy: Retain
      volumeBindingMode: WaitForFirstConsumer
    en: The StorageClass `__class__` has the provisioner `rancher.io/local-path`, `Retain` and `WaitForFirstConsumer`
    zh: StorageClass `__class__` 的制备器为 `rancher.io/local-path`，并设置了 `Retain` 和 `WaitForFirstConsumer`
  - id: only-default
    points: 1
    cel: >-
      storageclasses.filter(c, c.metadata.annotations.exists(k, c.metadata.annotations[k] == "true"
      && k in ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"])).map(c, c.metadata.name) == ["__class__"]
      && sc["local-path"].metadata.uid == start.sc["local-path"].metadata.uid
    en: '`__class__` is the only default class, and `local-path` was not deleted'
    zh: '`__class__` 是唯一的默认存储类，且 `local-path` 未被删除'
  - id: provisioned
    points: 0
    assert:
      kind: PersistentVolume
      metadata: { annotations: { pv.kubernetes.io/provisioned-by: rancher.io/local-path } }
      spec:
        claimRef: { namespace: __ns__, name: __claim__ }
        storageClassName: __class__
        persistentVolumeReclaimPolicy: Retain
        capacity: { storage: __size__Gi }
      status: { phase: Bound }
    en: The claim `__claim__` is bound to a provisioned volume of `__size__Gi`, with the class `__class__` and the policy `Retain`
    zh: 申领 `__claim__` 已绑定到动态制备的卷，其容量为 `__size__Gi`，存储类为 `__class__`，回收策略为 `Retain`
  - id: db-runs
    points: 2
    needs: [provisioned]
    cel: >-
      isReady(allDeployments.byName("__ns__", "db"))
      && podSpecOf(allDeployments.byName("__ns__", "db")).volumes == podSpecOf(start.allDeployments.byName("__ns__", "db")).volumes
      && containerOf(allDeployments.byName("__ns__", "db")).volumeMounts == containerOf(start.allDeployments.byName("__ns__", "db")).volumeMounts
    en: The Deployment `db` is ready, and its volumes and mounts are unchanged
    zh: Deployment `db` 已就绪，且它的卷和挂载没有改动
explanation:
  en: |
    `kubectl get storageclass` shows the provisioner's name, and which class is the default.
    The default is only an annotation, so marking a new class does not unmark the old one.
    A class's `reclaimPolicy` and `volumeBindingMode` cannot be changed later, and a volume copies the policy when it is provisioned; so create the class correctly before the claim.
    See [Change the default StorageClass](https://kubernetes.io/docs/tasks/administer-cluster/change-default-storage-class/).
  zh: |
    `kubectl get storageclass` 会显示制备器的名称，以及哪个是默认存储类。默认存储类只是一个注解，给新的存储类加上注解并不会去掉旧的。存储类的 `reclaimPolicy` 和 `volumeBindingMode` 创建后不能修改，而卷在制备时会复制回收策略，所以要先把存储类建对，再创建申领。参见[改变默认 StorageClass](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/change-default-storage-class/)。
solutions:
  manifest:
    - k get storageclasses
    - k -n __ns__ describe deployment db | grep ClaimName
    - k annotate storageclass local-path storageclass.kubernetes.io/is-default-class-
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: __class__
        annotations:
          storageclass.kubernetes.io/is-default-class: "true"
      provisioner: rancher.io/local-path
      reclaimPolicy: Retain
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: __claim__
      spec:
        storageClassName: __class__
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: __size__Gi
      EOF
  copy-the-class:
    - &copy "k get sc local-path -o yaml | sed 's/name: local-path/name: __class__/;s/Delete/Retain/' | k create -f -"
    - k annotate sc local-path storageclass.kubernetes.io/is-default-class=false --overwrite
    - &claim >-
      echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"__claim__"},
      "spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"__size__Gi"}}}}' | k -n __ns__ create -f -
wrong:
  two-defaults:
    points: 4
    run: [*copy, *claim]
  claim-first:
    points: 2
    run: [*claim, *copy]
undo:
  - k -n __ns__ delete deployment/db pvc/__claim__
  - k delete storageclass __class__
