minutes: 2
lesson: persistent-volumes
bullets: [A1.3, A1.2, D1.4]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  size: {from: 1, to: 5}
  class: [manual, local, slow]
apply:
  - kind: PersistentVolume
    metadata: {name: disk-1}
    spec:
      storageClassName: __class__
      capacity: {storage: __size__Gi}
      accessModes: [ReadWriteOnce]
      hostPath: {path: /mnt/data}
title:
  en: Claim a PersistentVolume
  zh: 申领 PersistentVolume
text:
  en: Create a PersistentVolumeClaim `__app__` that binds to the PersistentVolume `disk-1`.
  zh: 创建名为 `__app__` 的 PersistentVolumeClaim，使它绑定到 PersistentVolume `disk-1`。
wait: 25s
goals:
  - id: bound
    points: 1
    assert:
      kind: PersistentVolumeClaim
      metadata: {name: __app__}
      spec: {volumeName: disk-1}
      status: {phase: Bound}
    en: The claim `__app__` is bound to `disk-1`
    zh: 申领 `__app__` 已绑定到 `disk-1`
explanation:
  en: '`kubectl get pv` shows the capacity, the access modes and the class of a volume. A claim binds to it if it names the same class and asks for no more than the volume offers.'
  zh: '`kubectl get pv` 显示卷的容量、访问模式和存储类。申领的存储类与卷相同，且要求不超出卷所提供的范围时，才能绑定。'
solutions:
  manifest:
    - kubectl get pv
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: __app__
      spec:
        storageClassName: __class__
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: __size__Gi
      EOF
  smaller:
    - echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"__app__"},"spec":{"storageClassName":"__class__","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"500Mi"}}}}' | kubectl create -f -
wrong:
  no-class:
    points: 0
    run:
      - echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"__app__"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"500Mi"}}}}' | kubectl create -f -
undo:
  - kubectl delete pvc __app__
