minutes: 7
lesson: persistent-volumes
bullets: [A1.3, A1.2]
version: 1.37
random: by-purpose
vary:
  ns: [legal, finance, design]
  name: [scans, drafts, exports]
  size: { from: 2, to: 5 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: PersistentVolume
    metadata: { name: spare }
    spec: { storageClassName: manual, accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /srv/spare } }
run:
  - for node in worker-1 worker-2; do ssh $node "mkdir -p /srv/__name__; echo __name__ > /srv/__name__/index.txt"; done
title: { en: Provide a volume to a Pod, zh: 为 Pod 提供持久卷 }
text:
  en: |
    Both workers have the directory `/srv/__name__`.

    - Create a `hostPath` PersistentVolume named `__name__-pv` for it: `__size__Gi`, `ReadWriteOnce`, storage class `manual`. Its data must be kept when its claim is deleted.
    - In the namespace `__ns__`, create a PersistentVolumeClaim named `__name__` that requests `500Mi` and is bound to this volume. Do not change or delete other volumes.
    - In the same namespace, run a Pod named `reader` with the image `nginx:1.30`. It must mount the claim read-only at `/data`.
  zh: |
    两个工作节点上都有目录 `/srv/__name__`。

    - 为它创建名为 `__name__-pv` 的 `hostPath` 类型 PersistentVolume：容量 `__size__Gi`，访问模式 `ReadWriteOnce`，存储类 `manual`。删除申领后，数据必须保留。
    - 在命名空间 `__ns__` 中创建名为 `__name__` 的 PersistentVolumeClaim，请求 `500Mi`，并绑定到这个卷。不要修改或删除其他卷。
    - 在同一命名空间中用镜像 `nginx:1.30` 运行名为 `reader` 的 Pod，把该申领以只读方式挂载到 `/data`。
docs:
  - url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    en: Persistent Volumes
    zh: 持久卷
  - url: https://kubernetes.io/docs/concepts/storage/volumes/
    en: Volumes
    zh: 卷
wait: 30s
goals:
  - id: volume
    points: 2
    cel: >-
      cleanPath(pv["__name__-pv"].spec.hostPath.path) == "/srv/__name__" && quantity(pv["__name__-pv"].spec.capacity["storage"]) == quantity("__size__Gi")
      && pv["__name__-pv"].spec.accessModes == ["ReadWriteOnce"] && pv["__name__-pv"].spec.storageClassName == "manual"
      && pv["__name__-pv"].spec.persistentVolumeReclaimPolicy == "Retain"
    en: '`__name__-pv` offers `/srv/__name__` with `__size__Gi`, `ReadWriteOnce`, the class `manual` and the reclaim policy `Retain`'
    zh: '`__name__-pv` 提供 `/srv/__name__`，容量为 `__size__Gi`，访问模式为 `ReadWriteOnce`，存储类为 `manual`，回收策略为 `Retain`'
  - id: spare-is-kept
    points: 0
    # The task's claim may be bound to it by mistake, which changes only its claimRef.
    always: 'changes(start.pv["spare"]) == [] && [pv["spare"].spec].all(s, !has(s.claimRef) || s.claimRef.uid != "")'
    en: The PersistentVolume `spare` was never changed or deleted
    zh: PersistentVolume `spare` 从未被修改或删除
  - id: claim
    points: 2
    needs: [spare-is-kept]
    assert:
      kind: PersistentVolumeClaim
      metadata: { name: __name__, namespace: __ns__ }
      spec: { volumeName: __name__-pv, resources: { requests: { storage: 500Mi } } }
      status: { phase: Bound }
    en: The claim `__name__` requests `500Mi`, and is bound to `__name__-pv`
    zh: 申领 `__name__` 请求 `500Mi`，并已绑定到 `__name__-pv`
  - id: pod
    points: 1
    cel: >-
      allPods.exists(p, p.metadata.namespace == "__ns__" && p.metadata.name == "reader" && isReady(p)
      && p.spec.containers.exists(c, c.image == "nginx:1.30" && mountAt(p, "/data", c.name).sources == ["PersistentVolumeClaim/__name__"]
      && mountAt(p, "/data", c.name).subPath == "" && mountAt(p, "/data", c.name).readOnly))
    en: The Pod `reader` runs `nginx:1.30`, and mounts the claim `__name__` read-only at `/data`
    zh: Pod `reader` 运行 `nginx:1.30`，并把申领 `__name__` 以只读方式挂载到 `/data`
explanation:
  en: |
    A claim is bound to the smallest available volume that matches its class, access mode and size, and here that is `spare`.
    To get one particular volume, set `volumeName` in the claim, or `claimRef` in the volume.
    A binding cannot be changed, so check `kubectl get pvc` before you create the Pod; if it is wrong, delete the claim and create it again.
    See [Reserving a PersistentVolume](https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume).
  zh: |
    申领会绑定到存储类、访问模式和容量都满足要求的最小可用卷，在这里就是 `spare`。要绑定指定的卷，可以在申领中设置 `volumeName`，或在卷中设置 `claimRef`。绑定关系无法修改，所以创建 Pod 之前先用 `kubectl get pvc` 检查；如果绑错了，就删除申领再重新创建。参见[预留 PersistentVolume](https://kubernetes.io/zh-cn/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume)。
solutions:
  volume-name:
    - k get pv
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolume
      metadata:
        name: __name__-pv
      spec:
        storageClassName: manual
        accessModes: [ReadWriteOnce]
        persistentVolumeReclaimPolicy: Retain
        capacity:
          storage: __size__Gi
        hostPath:
          path: /srv/__name__
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: __name__
      spec:
        storageClassName: manual
        volumeName: __name__-pv
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 500Mi
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: reader
      spec:
        containers:
        - name: reader
          image: nginx:1.30
          volumeMounts:
          - name: data
            mountPath: /data
            readOnly: true
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: __name__
      EOF
  reserved:
    - >-
      echo '{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"__name__-pv"},"spec":{"storageClassName":"manual","accessModes":["ReadWriteOnce"],
      "capacity":{"storage":"__size__Gi"},"hostPath":{"path":"/srv/__name__/"},"claimRef":{"namespace":"__ns__","name":"__name__"}}}' | k create -f -
    - &claim >-
      echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"__name__"},
      "spec":{"storageClassName":"manual","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"500Mi"}}}}' | k -n __ns__ create -f -
    - &pod >-
      echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"reader"},"spec":{"containers":[{"name":"web","image":"nginx:1.30","volumeMounts":[{"name":"v","mountPath":"/data"}]}],
      "volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"__name__","readOnly":true}}]}}' | k -n __ns__ create -f -
wrong:
  any-volume:
    points: 3
    run:
      - &volume >-
        echo '{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"__name__-pv"},"spec":{"storageClassName":"manual","accessModes":["ReadWriteOnce"],
        "capacity":{"storage":"__size__Gi"},"hostPath":{"path":"/srv/__name__"}}}' | k create -f -
      - *claim
      - *pod
  spare-deleted:
    points: 2
    run: [k delete pv spare, *volume, *claim]
  spare-changed-for-a-while:
    points: 2
    run:
      - k patch pv spare -p '{"spec":{"storageClassName":"other"}}'
      - *volume
      - *claim
      - {wait: 5s}
      - k patch pv spare -p '{"spec":{"storageClassName":"manual"}}'
  spare-reserved:
    points: 2
    run:
      - k patch pv spare -p '{"spec":{"claimRef":{"namespace":"default","name":"other"}}}'
      - *volume
      - *claim
undo:
  - k -n __ns__ delete pod/reader pvc/__name__
  - k delete pv __name__-pv
