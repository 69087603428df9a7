minutes: 8
version: 1.37
random: by-purpose
topic: storage
difficulty: advanced
requires: [your-first-pod]
apply:
  - kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - kind: Pod
    metadata: {name: db}
    spec:
      containers: [{name: redis, image: 'redis:7', volumeMounts: [{name: disk, mountPath: /data}]}]
      volumes: [{name: disk, persistentVolumeClaim: {claimName: data}}]
symptom: 'po["db"].status.conditions.exists(c, c.reason == "Unschedulable") && pvc["data"].status.phase == "Pending"'
goals:
  - id: both-served
    cel: >-
      isReady(po["db"]) && containerOf(po["db"]).image.split(":")[0] == "redis"
      && persistentvolumeclaims.exists(c, mountAt(po["db"], "/data").sources == ["PersistentVolumeClaim/" + c.metadata.name]
      && c.status.phase == "Bound" && !quantity(c.status.capacity["storage"]).isLessThan(quantity("1Gi")))
    en: '`db` is ready, and has the storage that it asked for'
    zh: '`db` 已就绪，并得到了它申请的存储'
repairs:
  - - kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/master/deploy/local-path-storage.yaml
    - kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=true
  - - write: disk.yaml
      text: |
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: disk}
        spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /srv/disk}}
    - kubectl apply -f disk.yaml
wrong:
  deleted-the-pod: ['kubectl delete pod db', 'kubectl apply -f db.yaml']
  hired-and-not-told:
    run:
      - kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/master/deploy/local-path-storage.yaml
    # The claim has failed to bind again since the StorageClass was created.
    when: >-
      storageclasses.exists(s, events.exists(e, e.involvedObject.name == "data" && e.lastTimestamp > s.metadata.creationTimestamp)) && pvc["data"].status.phase == "Pending"
      && "local-path" in sc && persistentvolumeclaims.all(c, !has(c.spec.storageClassName))
      && !storageclasses.exists(s, s.metadata.annotations.exists(k, k == "storageclass.kubernetes.io/is-default-class" && s.metadata.annotations[k] == "true"))
    en: >-
      The StorageClass `local-path` exists now, but the claim names no class. Such a claim uses the default
      StorageClass, and there is none yet.
    zh: 现在有了 StorageClass `local-path`，但这个申领没有指定存储类。这样的申领会使用默认的 StorageClass，而集群里还没有默认的。
title:
  en: The database waits for its disk
  zh: 数据库等不到磁盘
complaint:
  en: >-
    “The Pod `db` is `Pending`, and so is the disk that it asked for. The same manifests worked on our cloud
    cluster.”
  zh: “Pod `db` 是 `Pending`，它申请的磁盘也是 `Pending`。同样的清单在我们的云上集群里是好的。”
hints:
  - en: >-
      A Pod asks for storage through a PersistentVolumeClaim, and waits until the claim is bound to a volume. Read
      the claim's `Events`.
    zh: Pod 通过持久卷申领（PersistentVolumeClaim）申请存储，申领绑定到卷之后它才能运行。看看这个申领的 `Events`。
    look: kubectl describe persistentvolumeclaim data
  - en: >-
      The claim needs a PersistentVolume, the actual storage. You can write one yourself, or a StorageClass can name
      a program, the provisioner, that creates them. Is there a StorageClass?
    zh: 申领需要一个持久卷（PersistentVolume），也就是实际的存储。你可以手写一个，也可以由 StorageClass 指定的制备器（provisioner）自动创建。集群里有 StorageClass 吗？
    look: kubectl get storageclasses
  - en: >-
      There is none. The command below installs a provisioner and the class `local-path`. Then make that class the
      default, because the claim names no class: `kubectl annotate storageclass local-path
      storageclass.kubernetes.io/is-default-class=true`.
    zh: 没有。下面的命令会安装一个制备器和存储类 `local-path`。申领没有指定存储类，所以装好后还要把它设为默认：`kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=true`。
    look: kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/master/deploy/local-path-storage.yaml
mended:
  en: >-
    The **PersistentVolumeClaim** could not be bound. The cluster had no **PersistentVolume**, and no default
    **StorageClass** to create one. Cloud clusters usually come with one. A kubeadm cluster does not.

    When a Pod's events mention an unbound claim, continue with `kubectl describe pvc` and `kubectl get
    storageclasses`.

    Read more: [Persistent Volumes](https://kubernetes.io/docs/concepts/storage/persistent-volumes/)
  zh: |-
    **持久卷申领**无法绑定：集群里既没有**持久卷**，也没有能创建它的默认 **StorageClass**。云上的集群通常自带一个，kubeadm 搭建的集群则没有。
    如果 Pod 的事件提到申领未绑定，就接着执行 `kubectl describe pvc` 和 `kubectl get storageclasses`。
    延伸阅读：[持久卷](https://kubernetes.io/zh-cn/docs/concepts/storage/persistent-volumes/)
