minutes: 5
version: 1.37
random: by-purpose
topic: storage
difficulty: beginner
requires: [persistent-volumes]
bullets: [D1.4, A1.3]
apply:
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: carts-disk}
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
      hostPath: {path: /srv/carts, type: DirectoryOrCreate}
      nodeAffinity:
        required:
          nodeSelectorTerms:
            - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-2]}]
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: carts-data}
    spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - kind: Deployment
    metadata: {name: carts}
    spec:
      strategy: {type: Recreate}
      template:
        spec:
          containers: [{image: 'redis:7', volumeMounts: [{name: data, mountPath: /var/lib/redis}]}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: carts-data}}]
run:
  - kubectl rollout status deployment carts
  - kubectl exec deploy/carts -- sh -c 'redis-cli set cart apples; redis-cli save'
symptom: 'deploy["carts"].status.readyReplicas == 1 && containers.exists(c, c.labels["app"] == "carts" && "/data/dump.rdb" in c.files)'
goals:
  - runs: {of: carts, image: redis, count: 1}
  - id: saved-for-good
    cel: >-
      runningContainersOf(deploy["carts"]).exists(c,
      mountAt(po[c.pod], "/data", c.name).sources.exists(s, s.startsWith("PersistentVolumeClaim/")) && "/data/dump.rdb" in c.files
      || "/srv/carts/dump.rdb" in machines["worker-2"].files
      && [containerOf(po[c.pod], c.name)].all(k, k.volumeMounts.exists(m,
      mountAt(po[c.pod], m.mountPath, c.name).sources == ["PersistentVolumeClaim/carts-data"]
      && (k.command + k.args + [k.workingDir]).exists(a, a.contains(cleanPath(m.mountPath)) || a.endsWith(".conf")))))
    en: '`redis-cli save` has written to the claim, where the next Pod will find the data'
    zh: '`redis-cli save` 已把数据写入申领的存储，下一个 Pod 能读到它'
wait: 20s
repairs:
  - - sed 's#/var/lib/redis#/data#' carts.yaml | kubectl apply -f - && kubectl rollout status deployment carts
    - kubectl exec deploy/carts -- redis-cli save
  - - >-
      kubectl patch deployment carts --type=json -p '[{"op": "add", "path": "/spec/template/spec/containers/0/command", "value": ["redis-server", "--dir", "/var/lib/redis"]}]' && kubectl rollout status deployment carts
    - kubectl exec deploy/carts -- redis-cli save
wrong:
  restarted: {run: ['kubectl rollout restart deployment carts'], misses: [saved-for-good]}
  more-of-them: {run: ['kubectl scale deployment carts --replicas=2']}
  copied-the-file:
    run:
      - kubectl exec deploy/carts -- cp /data/dump.rdb /var/lib/redis/
    misses: [saved-for-good]
    when: '"/srv/carts/dump.rdb" in machines["worker-2"].files && changes(start.deploy["carts"]) == []'
    en: The file is on the volume now, but the Pod template is unchanged. The next Pod will not look for it there.
    zh: 文件现在在卷上了，但 Pod 模板没有变，下一个 Pod 不会去那里找它。
title:
  en: Data lost with every new Pod
  zh: 每换一个 Pod 就丢数据
complaint:
  en: >-
    “Our Redis, `carts`, has a bound claim, but every new Pod starts empty. Please fix that; today's carts do not
    matter. Then prove it with `kubectl exec deploy/carts -- redis-cli save`, which writes the file `dump.rdb`.”
  zh: “我们的 Redis `carts` 有一个已绑定的申领，可每个新 Pod 启动后都是空的。请修好它，今天的购物车数据丢了没关系。修好后执行 `kubectl exec deploy/carts -- redis-cli save` 来验证，它会写入文件 `dump.rdb`。”
hints:
  - en: Find the claim's volume under `Mounts`. Is `dump.rdb` in that directory?
    zh: 在 `Mounts` 下找到申领对应的卷。`dump.rdb` 在那个目录里吗？
    look: kubectl describe pods -l app=carts
  - en: Ask Redis in which directory it saves.
    zh: 问问 Redis 把数据保存在哪个目录。
    look: kubectl exec deploy/carts -- redis-cli config get dir
  - en: Redis saves in `/data`. Change `mountPath` in `carts.yaml`, apply the file, and save again in the new Pod.
    zh: Redis 把数据保存在 `/data`。请修改 `carts.yaml` 中的 `mountPath`，应用文件，再在新的 Pod 里保存一次。
mended:
  en: >-
    The **volume mount** had the wrong path. The claim was mounted at `/var/lib/redis`, but this image saves in
    `/data`, which did not outlive the container.

    Kubernetes cannot know where a program writes, so it reports no error. Look up the path in the image's
    documentation, and replace the Pod once to test it.

    Read more: [Volumes](https://kubernetes.io/docs/concepts/storage/volumes/)
  zh: |-
    **卷挂载**的路径错了。申领被挂载到 `/var/lib/redis`，而这个镜像把数据保存在 `/data`，那里的内容会随容器一起消失。
    Kubernetes 不知道程序往哪里写数据，所以不会报错。请在镜像的文档里查清路径，并替换一次 Pod 来验证。
    延伸阅读：[卷](https://kubernetes.io/zh-cn/docs/concepts/storage/volumes/)
