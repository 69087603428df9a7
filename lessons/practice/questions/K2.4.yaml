- id: empty-dir-lifetime
  lesson: init-containers-and-sidecars
  text:
    en: A container writes files to an `emptyDir` volume. When are these files deleted?
    zh: 容器把文件写入一个 `emptyDir` 卷。这些文件何时会被删除？
  right:
    en: When the Pod is removed from its node
    zh: Pod 离开所在节点时
  wrong:
    - en: Each time the container crashes and restarts
      zh: 每次容器崩溃并重启时
    - en: Only when the Pod's Deployment is deleted
      zh: 仅在 Pod 所属的 Deployment 被删除时
    - en: Only when the node is reinstalled
      zh: 仅在节点重装系统时
  explanation:
    en: An `emptyDir` lives as long as its Pod stays on the node. It survives container restarts, and the Pod's containers can share it. A replacement Pod gets a new, empty one, even in the same Deployment and on the same node.
    zh: "`emptyDir` 的生命周期与 Pod 在节点上的存续时间相同。容器重启不影响它，Pod 内的容器还可以共享它。替代的 Pod 即使属于同一个 Deployment、位于同一节点，得到的也是一个新的空卷。"
  link: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir

- id: host-path-stays-on-node
  lesson: persistent-volumes
  text:
    en: A Pod stores uploads in a `hostPath` volume. It is replaced by a Pod on another node, which finds the directory empty. Where are the uploads?
    zh: 某个 Pod 把上传的文件存放在 `hostPath` 卷中。它被另一节点上的 Pod 替换后，新 Pod 发现目录是空的。这些文件在哪里？
  right:
    en: Still on the disk of the first node
    zh: 仍在原来那个节点的磁盘上
  wrong:
    - en: "Gone: they were deleted with the old Pod"
      zh: 已经没有了：它们随旧 Pod 一起被删除
    - en: In etcd, until the kubelet restores them
      zh: 在 etcd 中，等待 kubelet 恢复
    - en: In a snapshot of the old container
      zh: 在旧容器的快照中
  explanation:
    en: A `hostPath` volume is a directory of whichever node runs the Pod. Kubernetes neither deletes nor copies its content, so the data stays on the first node. Data that must follow a Pod needs storage that other nodes can reach.
    zh: "`hostPath` 卷就是 Pod 所在节点上的一个目录。Kubernetes 既不删除也不复制其中的内容，所以数据留在原节点上。需要跟随 Pod 的数据，应放在其他节点也能访问的存储中。"
  link: https://kubernetes.io/docs/concepts/storage/volumes/#hostpath

- id: pod-refers-to-claim
  lesson: persistent-volumes
  text:
    en: A Pod needs durable storage, and its manifest should not depend on the storage system. Which kind of object does the Pod name under `volumes`?
    zh: 某个 Pod 需要持久存储，且其清单不应依赖具体的存储系统。它应在 `volumes` 下引用哪类对象？
  right:
    en: PersistentVolumeClaim
    zh: PersistentVolumeClaim
  wrong:
    - en: PersistentVolume
      zh: PersistentVolume
    - en: VolumeAttachment
      zh: VolumeAttachment
    - en: StorageClass
      zh: StorageClass
  explanation:
    en: A Pod names a PersistentVolumeClaim in its own namespace, which asks for a size and an access mode. The claim is bound to a PersistentVolume, which describes the real storage. A StorageClass is named by the claim, and VolumeAttachments are created by the control plane.
    zh: Pod 引用同一命名空间中的 PersistentVolumeClaim，申领中写明所需的容量和访问模式。申领再绑定到描述实际存储的 PersistentVolume。StorageClass 由申领引用，VolumeAttachment 则由控制平面创建。
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#claims-as-volumes

- id: dynamic-provisioning-needs-class
  lesson: storage-classes
  text:
    en: Administrators create a disk by hand each time a team asks for storage. What should they set up so that disks are created on demand?
    zh: 每当有团队申请存储，管理员都要手动创建磁盘。他们应该配置什么，才能按需自动创建磁盘？
  right:
    en: A StorageClass with a provisioner
    zh: 带有制备器的 StorageClass
  wrong:
    - en: A ResourceQuota for storage in each namespace
      zh: 每个命名空间中针对存储的 ResourceQuota
    - en: A LimitRange with a default size
      zh: 带有默认容量的 LimitRange
    - en: A VolumeSnapshotClass with a driver
      zh: 带有驱动的 VolumeSnapshotClass
  explanation:
    en: A StorageClass names a provisioner, which creates a volume for each claim of that class. This is called dynamic provisioning. ResourceQuotas and LimitRanges only limit what may be requested, and a VolumeSnapshotClass is for snapshots of existing volumes.
    zh: StorageClass 指定一个制备器，由它为该类的每个申领创建卷，这称为动态制备。ResourceQuota 和 LimitRange 只限制可以申请多少，VolumeSnapshotClass 则用于为已有的卷创建快照。
  link: https://kubernetes.io/docs/concepts/storage/dynamic-provisioning/

- id: read-write-once-means-node
  lesson: storage-classes
  text:
    en: What does the access mode `ReadWriteOnce` allow?
    zh: 访问模式 `ReadWriteOnce` 允许什么？
  right:
    en: Reading and writing by the Pods of one node
    zh: 同一个节点上的多个 Pod 读写
  wrong:
    - en: Reading and writing by one Pod in the cluster
      zh: 整个集群中只有一个 Pod 读写
    - en: Writing by one node, and reading by all others
      zh: 一个节点写入，其他所有节点读取
    - en: Writing each file once, and then only reading it
      zh: 每个文件只写入一次，之后只读
  explanation:
    en: "`ReadWriteOnce` lets one node mount the volume, so several Pods on that node can share it. To allow only one Pod, use `ReadWriteOncePod`. Pods on several nodes need `ReadWriteMany` or `ReadOnlyMany`, and storage that supports it."
    zh: "`ReadWriteOnce` 允许一个节点挂载该卷，因此该节点上的多个 Pod 可以共用它。只允许一个 Pod 使用时，应选择 `ReadWriteOncePod`。多个节点上的 Pod 则需要 `ReadWriteMany` 或 `ReadOnlyMany`，且存储本身要支持。"
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes

- id: retain-leaves-volume-released
  lesson: storage-classes
  text:
    en: A PersistentVolume has the reclaim policy `Retain`. Its claim is no longer used, and is deleted. What happens to the volume?
    zh: 某个 PersistentVolume 的回收策略是 `Retain`。它的申领不再使用并已被删除。这个卷会怎样？
  right:
    en: It becomes `Released`, and keeps its data
    zh: 变为 `Released`，数据保留
  wrong:
    - en: It becomes `Available`, and keeps its data
      zh: 变为 `Available`，数据保留
    - en: It becomes `Available`, and its data is erased
      zh: 变为 `Available`，数据被清除
    - en: It becomes `Released`, and its data is erased
      zh: 变为 `Released`，数据被清除
  explanation:
    en: With `Retain`, the volume and its data stay. It is `Released`, not `Available`, so no new claim gets the old data until an administrator decides what to do. With the policy `Delete`, the volume and its storage would be removed.
    zh: 使用 `Retain` 时，卷和数据都会保留。它的状态是 `Released` 而不是 `Available`，因此在管理员处理之前，新的申领不会拿到旧数据。如果策略是 `Delete`，卷及其底层存储都会被删除。
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#retain

- id: wait-for-first-consumer-reason
  lesson: storage-classes
  text:
    en: "A cluster spans three zones. Why would you set `volumeBindingMode: WaitForFirstConsumer` for its disks?"
    zh: "某集群跨越三个可用区。为什么要为它的磁盘设置 `volumeBindingMode: WaitForFirstConsumer`？"
  right:
    en: So that each disk is created where its Pod can run
    zh: 让磁盘创建在其 Pod 能够运行的位置
  wrong:
    - en: So that each disk is replicated to all of the zones
      zh: 让每块磁盘都复制到所有可用区
    - en: So that a second Pod waits until the first has finished
      zh: 让第二个 Pod 等到第一个结束后再使用
    - en: So that each disk is ready before its Pod is created
      zh: 让磁盘在其 Pod 创建之前就准备好
  explanation:
    en: With this mode, a claim stays `Pending` until a Pod uses it, and the disk is then created in the zone that the scheduler chooses for the Pod. With `Immediate`, the disk is created first, perhaps in a zone where the Pod cannot run. Neither mode replicates data or limits sharing.
    zh: 在这种模式下，申领会保持 `Pending`，直到有 Pod 使用它，磁盘随后创建在调度器为该 Pod 选定的可用区。使用 `Immediate` 时会先创建磁盘，而 Pod 未必能在那个可用区运行。两种模式都不会复制数据，也不限制共享。
  link: https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode

- id: storage-vendor-writes-csi-driver
  lesson: cri-cni-csi
  text:
    en: A vendor wants Kubernetes to create, attach and mount volumes on its new storage system. What is the standard way to add this support?
    zh: 某厂商希望 Kubernetes 能在其新的存储系统上创建、挂接和挂载卷。添加这种支持的标准方式是什么？
  right:
    en: Publish a driver that implements CSI
    zh: 发布一个实现 CSI 的驱动
  wrong:
    - en: Publish a plugin that implements CNI
      zh: 发布一个实现 CNI 的插件
    - en: Add a volume plugin to the Kubernetes source code
      zh: 在 Kubernetes 源代码中添加卷插件
    - en: Publish a device plugin for the kubelet
      zh: 发布一个供 kubelet 使用的设备插件
  explanation:
    en: The Container Storage Interface (CSI) lets vendors release drivers independently of Kubernetes. New volume plugins are no longer added to the Kubernetes source code. CNI is for networks, and device plugins are for hardware such as GPUs.
    zh: 容器存储接口（CSI）让厂商可以独立于 Kubernetes 发布驱动。Kubernetes 源代码已不再接受新的卷插件。CNI 面向网络，设备插件则面向 GPU 等硬件。
  link: https://kubernetes.io/docs/concepts/storage/volumes/#csi

- id: scale-down-keeps-claims
  lesson: statefulsets
  text:
    en: The StatefulSet `db` has `volumeClaimTemplates` and default settings. You scale it from 3 replicas to 2, and later back to 3. Which storage does the new Pod `db-2` get?
    zh: StatefulSet `db` 带有 `volumeClaimTemplates`，其余为默认设置。你把它从 3 个副本缩到 2 个，之后又扩回 3 个。新的 Pod `db-2` 会得到什么存储？
  right:
    en: The volume that it had before, with its data
    zh: 它以前用过的卷，数据仍在
  wrong:
    - en: A new, empty volume made from the template
      zh: 按模板新建的空卷
    - en: A new volume with a copy of the data of `db-1`
      zh: 一个新卷，内容复制自 `db-1`
    - en: The volume that `db-0` and `db-1` also share
      zh: "`db-0` 和 `db-1` 也在共用的那个卷"
  explanation:
    en: A StatefulSet creates one claim for each Pod, and by default keeps it when you scale down or delete the StatefulSet. A new Pod with the same name gets the same claim. Copying data between members is the application's job.
    zh: StatefulSet 为每个 Pod 创建一个申领，并且默认在缩容或删除 StatefulSet 时保留它。同名的新 Pod 会使用同一个申领。在成员之间复制数据是应用自己的工作。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-storage

- id: expand-by-editing-claim
  lesson: storage-classes
  text:
    en: A database's volume is almost full. Its storage supports resizing, and `allowVolumeExpansion` is `true`. How do you enlarge the volume?
    zh: 数据库的卷快满了。底层存储支持扩容，且 `allowVolumeExpansion` 为 `true`。应如何扩大这个卷？
  right:
    en: Request more storage in its claim
    zh: 修改申领，请求更多存储
  wrong:
    - en: Raise the capacity in the PersistentVolume
      zh: 调大 PersistentVolume 中的容量
    - en: Raise the Pod's `ephemeral-storage` limit
      zh: 调大 Pod 的 `ephemeral-storage` 限制
    - en: Bind a second volume to the same claim
      zh: 给同一个申领再绑定一个卷
  explanation:
    en: Edit `spec.resources.requests.storage` in the PersistentVolumeClaim, and the driver enlarges the existing volume. Editing the PersistentVolume's capacity changes only the number, not the disk. `ephemeral-storage` is temporary space on the node, and a claim has only one volume.
    zh: 修改 PersistentVolumeClaim 的 `spec.resources.requests.storage`，驱动就会扩大现有的卷。直接修改 PersistentVolume 的容量只会改变数字，不会改变磁盘。`ephemeral-storage` 是节点上的临时空间，而一个申领只能对应一个卷。
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims

- id: claim-binds-whole-volume
  lesson: persistent-volumes
  text:
    en: A cluster has one free PersistentVolume of 100Gi, and cannot create more. Two claims for 10Gi each are created, both with a matching class and access mode. What happens?
    zh: 集群中只有一个空闲的 100Gi PersistentVolume，且无法创建更多。现在创建了两个各请求 10Gi 的申领，存储类和访问模式都匹配。结果如何？
  right:
    en: One gets all 100Gi, while the other waits
    zh: 一个独占 100Gi，另一个继续等待
  wrong:
    - en: Each gets 10Gi of the volume, and 80Gi stay available
      zh: 各得到卷中的 10Gi，剩余 80Gi 仍可用
    - en: Both are bound to the whole volume, and share its files
      zh: 两个都绑定到整个卷，共享其中的文件
    - en: Both stay `Pending`, because the size differs
      zh: 两个都保持 `Pending`，因为容量不完全相等
  explanation:
    en: A claim binds to one whole volume that is at least as large as its request, and a volume binds to only one claim. Kubernetes does not divide volumes. The second claim waits until another suitable volume exists.
    zh: 申领会绑定到一个容量不小于其请求的完整卷，而一个卷只能绑定一个申领。Kubernetes 不会拆分卷。第二个申领要等到出现另一个合适的卷。
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding

- id: rook-runs-ceph
  lesson: storage-classes
  text:
    en: A team wants to turn the disks of its own nodes into replicated block, file and object storage, managed by an operator. Which project does this?
    zh: 团队希望把自有节点上的磁盘组成带副本的块存储、文件存储和对象存储，并由 Operator 管理。哪个项目提供这种能力？
  right:
    en: Rook
    zh: Rook
  wrong:
    - en: Velero
      zh: Velero
    - en: etcd
      zh: etcd
    - en: Vitess
      zh: Vitess
  explanation:
    en: Rook is an operator that runs the distributed storage system Ceph in a cluster. Velero backs up and restores a cluster's objects and volumes. etcd is a key-value store, and Vitess scales MySQL databases.
    zh: Rook 是在集群中运行分布式存储系统 Ceph 的 Operator。Velero 用于备份和恢复集群的对象与卷。etcd 是键值存储，Vitess 用于扩展 MySQL 数据库。
  link: https://rook.io/docs/rook/latest/Getting-Started/intro/
