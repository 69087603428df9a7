minutes: 6
lesson: persistent-volumes
bullets: [A1.3, A1.2]
version: 1.37
random: by-purpose
vary:
  ns: [press, studio, gazette]
  app: [wiki, drafts, assets]
  pv: [{ right: disk-a, other: disk-b }, { right: disk-b, other: disk-a }]
files:
  - { on: worker-1, path: /mnt/__pv.right__/index.html, text: production data }
  - { on: worker-1, path: /mnt/__pv.other__/index.html, text: test data }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: Namespace, metadata: { name: __ns__-test } }
  - kind: PersistentVolume
    metadata: { name: __pv.right__ }
    spec:
      capacity: { storage: 2Gi }
      accessModes: [ReadWriteOnce]
      storageClassName: local-disk
      persistentVolumeReclaimPolicy: Retain
      local: { path: /mnt/__pv.right__ }
      nodeAffinity: &worker
        required:
          nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [worker-1] }] }]
  - kind: PersistentVolume
    metadata: { name: __pv.other__ }
    spec:
      capacity: { storage: 2Gi }
      accessModes: [ReadWriteOnce]
      storageClassName: local-disk
      persistentVolumeReclaimPolicy: Retain
      local: { path: /mnt/__pv.other__ }
      nodeAffinity: *worker
  - kind: PersistentVolumeClaim
    metadata: { name: data, namespace: __ns__ }
    spec: { volumeName: __pv.right__, storageClassName: local-disk, accessModes: [ReadWriteOnce], resources: { requests: { storage: 2Gi } } }
  - kind: PersistentVolumeClaim
    metadata: { name: data, namespace: __ns__-test }
    spec: { volumeName: __pv.other__, storageClassName: local-disk, accessModes: [ReadWriteOnce], resources: { requests: { storage: 2Gi } } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 0
      template:
        spec:
          containers: [{ image: 'nginx:1.30', volumeMounts: [{ name: data, mountPath: /usr/share/nginx/html }] }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
run:
  - kubectl wait pv --all --for=jsonpath='{.status.phase}'=Bound
  - kubectl delete pvc -A --all
  - kubectl -n __ns__ scale deployment __app__ --replicas=1
until: 'persistentvolumes.all(v, v.status.phase == "Released")'
title: { en: Recover the data of a deleted claim, zh: 找回已删除申领的数据 }
text:
  en: |
    The PersistentVolumeClaim of the Deployment `__app__` in the namespace `__ns__` was deleted by mistake. Its PersistentVolume still has the data.

    - Bind that volume to a new claim named `__app__-recovered`. Leave the other volume as it is.
    - Make the Deployment run with the new claim, and with its old files at the same path as before.
  zh: |
    命名空间 `__ns__` 中 Deployment `__app__` 的 PersistentVolumeClaim 被误删了，但对应的 PersistentVolume 中仍保留着数据。

    - 把这个卷绑定到名为 `__app__-recovered` 的新申领。不要改动另一个卷。
    - 让 Deployment 使用新的申领运行，原有文件仍位于之前的路径下。
docs:
  - url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    en: Persistent Volumes
    zh: 持久卷
repair: true
goals:
  - id: other-kept
    about: side-effects
    points: 0
    cel: 'changes(start.pv["__pv.other__"]) == [] && pv["__pv.other__"].status.phase == "Released"'
    en: The volume `__pv.other__` is unchanged, and still `Released`
    zh: 卷 `__pv.other__` 没有改动，仍处于 `Released` 状态
  - id: bound
    about: cause
    points: 3
    needs: [other-kept]
    assert:
      kind: PersistentVolumeClaim
      metadata: { name: __app__-recovered, namespace: __ns__ }
      spec: { volumeName: __pv.right__ }
      status: { phase: Bound }
    en: The claim `__app__-recovered` is bound to `__pv.right__`
    zh: 申领 `__app__-recovered` 已绑定到 `__pv.right__`
  - id: in-use
    points: 2
    cel: >-
      mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html").sources == ["PersistentVolumeClaim/__app__-recovered"]
      && isReady(allDeployments.byName("__ns__", "__app__"))
      && runningContainersOf(allDeployments.byName("__ns__", "__app__")).exists(c, c.files["/usr/share/nginx/html/index.html"].trim() == "production data")
    en: '`__app__` uses the new claim, and has its old files in `/usr/share/nginx/html`'
    zh: '`__app__` 使用新的申领，且 `/usr/share/nginx/html` 中是它原有的文件'
explanation:
  en: |
    With the reclaim policy `Retain`, a volume becomes `Released` when its claim is deleted. Its `claimRef` still names the old claim, which tells you whose data it has, and also keeps any new claim from binding. Remove `claimRef`, and the volume is `Available` again. The new claim needs the volume's StorageClass and access mode; `volumeName` makes sure that it gets this volume. With `kubectl edit`, delete the volume's whole `claimRef` block, and change the Deployment's `claimName`. See [Persistent Volumes](https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume).
  zh: |
    回收策略为 `Retain` 时，申领被删除后，卷会进入 `Released` 状态。它的 `claimRef` 仍然指向旧的申领：由此可以看出卷里是谁的数据，但新的申领也因此无法绑定。删除 `claimRef` 后，卷就恢复为 `Available`。新申领的 StorageClass 和访问模式必须与卷一致，设置 `volumeName` 可以确保绑定的正是这个卷。用 `kubectl edit` 删除卷的整个 `claimRef` 块，并修改 Deployment 的 `claimName`。参见[持久卷](https://kubernetes.io/zh-cn/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume)。
wait: 40s
solutions:
  remove-the-reference:
    - k get pv
    - k patch pv __pv.right__ -p '{"spec":{"claimRef":null}}'
    - &claim |
      k -n __ns__ apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: __app__-recovered
      spec:
        volumeName: __pv.right__
        storageClassName: local-disk
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 2Gi
      EOF
    - |
      k -n __ns__ edit deployment __app__
      :%s/claimName: data/claimName: __app__-recovered/
      :wq
  reserve-the-volume:
    - k patch pv __pv.right__ -p '{"spec":{"claimRef":{"name":"__app__-recovered","uid":null,"resourceVersion":null}}}'
    - >-
      echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"__app__-recovered"},"spec":{"storageClassName":"local-disk",
      "accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | k -n __ns__ create -f -
    - >-
      k -n __ns__ patch deployment __app__
      -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"__app__-recovered"}}]}}}}'
wrong:
  only-the-claim:
    points: 3
    run:
      - k patch pv __pv.right__ -p '{"spec":{"claimRef":null}}'
      - *claim
  the-other-volume:
    points: 0
    run:
      - k patch pv __pv.other__ -p '{"spec":{"claimRef":null}}'
      - *claim
undo:
  - k -n __ns__ delete deployment/__app__ pvc/__app__-recovered
