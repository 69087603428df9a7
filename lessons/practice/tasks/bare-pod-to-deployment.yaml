minutes: 9
lesson: storage-classes
bullets: [D1.4, D1.2]
version: 1.37
random: by-purpose
vary:
  ns: [handbook, support, training]
  app: [wiki, notes, journal]
  size: [200Mi, 300Mi, 750Mi]
  entry: { from: 1100, to: 9900 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Pod
    metadata: { name: __app__, namespace: __ns__, labels: { app: __app__, tier: content } }
    spec:
      containers:
        - name: server
          image: nginx:1.30
          env: [{ name: DATA_DIR, value: /data }]
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, emptyDir: {} }]
  - kind: Service
    metadata: { name: __app__, namespace: __ns__ }
    spec: { selector: { app: __app__, tier: content }, ports: [{ port: 80 }] }
run:
  - kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.31/deploy/local-path-storage.yaml
  - kubectl -n __ns__ wait --for=condition=Ready pod/__app__ --timeout=120s
  - kubectl -n __ns__ exec __app__ -- sh -c 'echo entry __entry__ > /data/pages.txt'
until: 'allDeployments.all(d, d.status.readyReplicas > 0)'
wait: 30s
title: { en: Replace a Pod and keep its data, zh: 替换 Pod 并保留数据 }
text:
  en: |
    In the namespace `__ns__`, the Pod `__app__` has no controller, and would lose its data if it were deleted.

    - Create a PersistentVolumeClaim `__app__-data` for `__size__`, with the access mode `ReadWriteOnce` and the cluster's only StorageClass.
    - Replace the Pod with a Deployment `__app__` that has 1 replica, the strategy `Recreate`, and the same image and environment. Mount the claim at `/data`.
    - The new Pod must have the old Pod's file `/data/pages.txt`.
    - The Service `__app__` must reach only the new Pod, without a change to its selector. The old Pod must be gone.
  zh: |
    命名空间 `__ns__` 中的 Pod `__app__` 没有控制器，一旦被删除，数据也会丢失。

    - 创建 PersistentVolumeClaim `__app__-data`，容量为 `__size__`，访问模式为 `ReadWriteOnce`，使用集群中唯一的 StorageClass。
    - 用 Deployment `__app__` 取代该 Pod：1 个副本，策略为 `Recreate`，镜像和环境变量不变，并把该申领挂载到 `/data`。
    - 新 Pod 中必须有旧 Pod 的文件 `/data/pages.txt`。
    - Service `__app__` 必须只指向新 Pod，且不得修改其选择算符。旧 Pod 必须删除。
docs:
  - url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    en: Persistent Volumes
    zh: 持久卷
  - url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    en: Deployments
    zh: Deployment
goals:
  - id: claim
    points: 2
    assert:
      kind: PersistentVolumeClaim
      metadata: { name: __app__-data, namespace: __ns__ }
      spec: { accessModes: [ReadWriteOnce], storageClassName: local-path, resources: { requests: { storage: __size__ } } }
    en: The claim `__app__-data` requests `__size__` of the class `local-path`, as `ReadWriteOnce`
    zh: 申领 `__app__-data` 以 `ReadWriteOnce` 模式请求 `local-path` 类的 `__size__` 存储
  - id: mounted
    points: 0
    cel: >-
      mountAt(allDeployments.byName("__ns__", "__app__"), "/data").sources == ["PersistentVolumeClaim/__app__-data"] &&
      !mountAt(allDeployments.byName("__ns__", "__app__"), "/data").readOnly
    en: The Deployment mounts the claim at `/data`, and can write to it
    zh: Deployment 把该申领以可写方式挂载在 `/data`
  - id: deployment
    points: 2
    needs: [mounted]
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        strategy: { type: Recreate }
        template: { spec: { containers: [{ image: 'nginx:1.30', env: [{ name: DATA_DIR, value: /data }] }] } }
      status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 }
    en: The Deployment has 1 ready replica, the strategy `Recreate`, the image `nginx:1.30` and the variable `DATA_DIR`
    zh: Deployment 有 1 个就绪的副本，策略为 `Recreate`，镜像为 `nginx:1.30`，并有环境变量 `DATA_DIR`
  - id: data
    points: 2
    needs: [mounted]
    cel: >-
      mountAt(allDeployments.byName("__ns__", "__app__"), "/data/pages.txt").sources == ["PersistentVolumeClaim/__app__-data"] &&
      runningContainersOf(allDeployments.byName("__ns__", "__app__")).exists(c, c.files["/data/pages.txt"].trim() == "entry __entry__")
    en: The new Pod has `/data/pages.txt` with its old content
    zh: 新 Pod 中有 `/data/pages.txt`，内容与原来相同
  - id: answers
    points: 0
    request: { to: svc/__app__, namespace: __ns__, port: 80 }
    en: The Service answers on port `80`
    zh: Service 的 `80` 端口有响应
  - id: replaced
    points: 2
    needs: [answers]
    lesson: nobody-lives-here
    cel: >-
      allPods.byName("__ns__", "__app__") == null &&
      allServices.byName("__ns__", "__app__").spec.selector == {"app": "__app__", "tier": "content"} &&
      selects(allServices.byName("__ns__", "__app__").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template) &&
      size(podsSelectedBy(allServices.byName("__ns__", "__app__"))) == 1
    en: The old Pod is gone, and the Service's unchanged selector matches the Deployment's Pod template and only the new Pod
    zh: 旧 Pod 已删除；Service 的选择算符未变，与 Deployment 的 Pod 模板匹配，且只选中新 Pod
explanation:
  en: |
    An `emptyDir` volume is deleted with its Pod, so copy the file out first, with `kubectl cp` or `kubectl exec`. The StorageClass is not the default, so the claim must name it; the claim stays `Pending` until a Pod uses it. The Pod template needs both labels of the Service's selector, and `kubectl create deployment` sets only `app`. `Recreate` stops the old Pod before an update starts the new one, so that they do not write to the volume at once. See [Persistent Volumes](https://kubernetes.io/docs/concepts/storage/persistent-volumes/).
  zh: |
    `emptyDir` 卷会随 Pod 一起删除，所以要先用 `kubectl cp` 或 `kubectl exec` 把文件复制出来。该 StorageClass 不是默认的，申领中必须写明它；在有 Pod 使用之前，申领会一直处于 `Pending`。Pod 模板需要带有 Service 选择算符中的两个标签，而 `kubectl create deployment` 只会设置 `app`。`Recreate` 在更新时先停止旧 Pod 再启动新 Pod，避免两者同时写入该卷。参阅[持久卷](https://kubernetes.io/zh-cn/docs/concepts/storage/persistent-volumes/)。
solutions:
  manifest:
    - k get storageclass
    - k -n __ns__ describe pod __app__
    - k -n __ns__ exec __app__ -- cat /data/pages.txt > pages.txt
    - k -n __ns__ delete pod __app__
    - &manifests |
      cat > app.yaml <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: __app__-data
      spec:
        storageClassName: local-path
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: __size__
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: __app__
      spec:
        replicas: 1
        strategy:
          type: Recreate
        selector:
          matchLabels: {app: __app__, tier: content}
        template:
          metadata:
            labels: {app: __app__, tier: content}
          spec:
            containers:
            - name: server
              image: nginx:1.30
              env:
              - {name: DATA_DIR, value: /data}
              volumeMounts:
              - {name: data, mountPath: /data}
            volumes:
            - name: data
              persistentVolumeClaim:
                claimName: __app__-data
      EOF
    - k -n __ns__ apply -f app.yaml
    - k -n __ns__ rollout status deployment __app__
    - k -n __ns__ exec -i deployment/__app__ -- tee /data/pages.txt < pages.txt
  side-by-side:
    - *manifests
    - "sed 's/name: server/name: web/; s/name: data/name: store/' app.yaml | k -n __ns__ create -f -"
    - k -n __ns__ wait --for=condition=Available deployment/__app__ --timeout=90s
    - k cp __ns__/__app__:/data/pages.txt pages.txt
    - k -n __ns__ cp pages.txt $(k -n __ns__ get pods -l pod-template-hash -o jsonpath='{.items[0].metadata.name}'):/data/pages.txt
    - k -n __ns__ delete pod __app__
wrong:
  lost-the-file-and-a-label:
    points: 4
    run:
      - k -n __ns__ delete pod __app__
      - *manifests
      - "sed 's/, tier: content//' app.yaml | k -n __ns__ apply -f -"
      - { wait: 10s }
  no-class:
    points: 0
    run:
      - *manifests
      - sed /storageClassName/d app.yaml | k -n __ns__ apply -f -
undo:
  - k -n __ns__ delete -f app.yaml
