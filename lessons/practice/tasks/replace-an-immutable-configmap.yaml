minutes: 7
lesson: configmaps
bullets: [D4.5, A3.2]
version: 1.37
random: by-purpose
vary:
  ns: [parcels, freight, courier]
  app: [tracker, dispatch, pickup]
  limit: [40, 60, 80]
  old: [{ used: v1, unused: v2 }, { used: v2, unused: v1 }]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: ConfigMap, metadata: { name: settings-v1, namespace: __ns__ }, immutable: true, data: { MAX_WEIGHT: '10' } }
  - { kind: ConfigMap, metadata: { name: settings-v2, namespace: __ns__ }, immutable: true, data: { MAX_WEIGHT: '20' } }
  - kind: ConfigMap
    metadata: { name: settings-v3, namespace: __ns__ }
    immutable: true
    data: { MAX_WEIGHT: '25', REGION: north, zones.csv: "city,1\ncoast,2\nislands,4\n" }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 2
      template:
        spec:
          initContainers:
            - name: write-page
              image: busybox:1.36
              command: [sh, -c, 'echo "Up to $MAX_WEIGHT kg" > /page/index.html']
              envFrom: [{ configMapRef: { name: settings-v3 } }]
              volumeMounts: [{ name: page, mountPath: /page }]
          containers:
            - name: web
              image: nginx:1.30
              env: [{ name: REGION, valueFrom: { configMapKeyRef: { name: settings-v3, key: REGION } } }]
              volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }, { name: settings, mountPath: /etc/shipping }]
          volumes: [{ name: page, emptyDir: {} }, { name: settings, configMap: { name: settings-v3 } }]
  - kind: Deployment
    metadata: { name: billing, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'nginx:1.30', envFrom: [{ configMapRef: { name: settings-v3 } }] }] } } }
  - apiVersion: batch/v1
    kind: CronJob
    metadata: { name: archive, namespace: __ns__ }
    spec:
      schedule: 0 3 * * 0
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
                - { name: archive, image: 'busybox:1.36', command: [printenv, MAX_WEIGHT], envFrom: [{ configMapRef: { name: settings-__old.used__ } }] }
run:
  - kubectl -n __ns__ rollout status deployment __app__
  - kubectl -n __ns__ rollout status deployment billing
wait: 30s
title: { en: Replace an immutable ConfigMap, zh: 替换不可变更的 ConfigMap }
text:
  en: |
    The workloads in the namespace `__ns__` read their settings from immutable ConfigMaps. Only the Deployment `__app__` needs a new value.

    - Create an immutable ConfigMap `settings-v4` with the same data as `settings-v3`, except that `MAX_WEIGHT` is `__limit__`.
    - Make `__app__` use it wherever it uses `settings-v3`, and change nothing else in its Pods. Both replicas must be up to date and ready.
    - Of `settings-v1`, `settings-v2` and `settings-v3`, delete each that no workload needs. Do not change the others, or any other workload.
  zh: |
    命名空间 `__ns__` 中的工作负载从不可变更的 ConfigMap 读取配置。只有 Deployment `__app__` 需要一个新的值。

    - 创建不可变更的 ConfigMap `settings-v4`，数据与 `settings-v3` 相同，只是 `MAX_WEIGHT` 为 `__limit__`。
    - 让 `__app__` 在所有用到 `settings-v3` 的地方改用它，不要改动其 Pod 的其他内容。两个副本都必须已更新并就绪。
    - 在 `settings-v1`、`settings-v2` 和 `settings-v3` 中，删除未被任何工作负载使用的那些。不要修改其余的，也不要修改其他工作负载。
docs:
  - url: https://kubernetes.io/docs/concepts/configuration/configmap/
    en: ConfigMaps
    zh: ConfigMap
goals:
  - id: data
    points: 1
    cel: >-
      [allConfigmaps.byName("__ns__", "settings-v4")].all(c, c.data["MAX_WEIGHT"] == "__limit__" && c.data["REGION"] == "north" &&
      lines(c.data["zones.csv"]) == ["city,1", "coast,2", "islands,4"] && size(c.data) == 3)
    en: '`settings-v4` has `MAX_WEIGHT` set to `__limit__`, and otherwise the data of `settings-v3`'
    zh: '`settings-v4` 中 `MAX_WEIGHT` 为 `__limit__`，其余数据与 `settings-v3` 相同'
  - id: immutable
    points: 1
    assert: { kind: ConfigMap, metadata: { name: settings-v4, namespace: __ns__ }, immutable: true }
    en: '`settings-v4` is immutable'
    zh: '`settings-v4` 不可变更'
  - id: rolled-out
    points: 0
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__"), 2) &&
      changes(start.allDeployments.byName("__ns__", "__app__"),
      ["metadata", "spec.strategy", "spec.template.metadata.annotations", "**.envFrom", "**.configMapKeyRef.name", "**.configMap.name"]) == []
    en: Both replicas of `__app__` are up to date and ready, and only their references to the ConfigMap have changed
    zh: '`__app__` 的两个副本都已更新并就绪，且只改动了对 ConfigMap 的引用'
  - id: references
    points: 2
    needs: [rolled-out]
    cel: >-
      [allDeployments.byName("__ns__", "__app__")].all(d,
      containerOf(d, "write-page").envFrom.map(e, e.configMapRef.name) == ["settings-v4"] &&
      envSourcesOf(d)["REGION"] == "ConfigMap/settings-v4/REGION" && mountAt(d, "/etc/shipping").sources == ["ConfigMap/settings-v4"])
    en: The init container, the variable `REGION` and the volume all use `settings-v4`
    zh: Init 容器、变量 `REGION` 和卷都使用 `settings-v4`
  - id: in-effect
    points: 1
    needs: [rolled-out, data]
    cel: >-
      runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c,
      c.files["/usr/share/nginx/html/index.html"].trim() == "Up to __limit__ kg")
    en: Both Pods have read the new value, so their page says `Up to __limit__ kg`
    zh: 两个 Pod 都已读到新的值，页面内容为 `Up to __limit__ kg`
  - id: others-kept
    points: 0
    cel: changesIn("__ns__", ["Deployment/__app__", "Pod/__app__-*", "ConfigMap/settings-__old.unused__"]) == []
    en: The Deployment `billing`, the CronJob `archive` and their ConfigMaps are unchanged
    zh: Deployment `billing`、CronJob `archive` 及它们的 ConfigMap 都没有改变
  - id: unused-deleted
    points: 2
    needs: [others-kept]
    error: { kind: ConfigMap, metadata: { name: settings-__old.unused__, namespace: __ns__ } }
    en: The unused ConfigMap `settings-__old.unused__` is deleted
    zh: 未被使用的 ConfigMap `settings-__old.unused__` 已删除
explanation:
  en: |
    With `immutable: true`, the API server refuses changes to a ConfigMap's data, and to that field itself. So create a copy with a new name. The new name changes the Pod template, which starts a rolling update. If your copy has an error, delete it, create it again, and run `kubectl rollout restart`.

    A Pod can refer to a ConfigMap in `volumes`, and in the `env` and `envFrom` of each container and init container. Search the whole manifest for the old name.

    Kubernetes lets you delete a ConfigMap that is in use: running containers continue, but new Pods cannot start. Search the workloads, not only the Pods: the CronJob `archive` has no Pod now, but its next Job needs `settings-__old.used__`. See [Immutable ConfigMaps](https://kubernetes.io/docs/concepts/configuration/configmap/#configmap-immutable).
  zh: |
    设置 `immutable: true` 后，API 服务器会拒绝修改 ConfigMap 的数据以及该字段本身，所以要换个名称复制一份。新名称会改变 Pod 模板，从而触发滚动更新。如果复制的内容有误，就删除后重新创建，再运行 `kubectl rollout restart`。

    Pod 可以在 `volumes` 中引用 ConfigMap，也可以在每个容器和 Init 容器的 `env`、`envFrom` 中引用。要在整个清单中搜索旧名称。

    Kubernetes 允许删除正在使用的 ConfigMap：运行中的容器不受影响，但新的 Pod 无法启动。要搜索工作负载，不能只看 Pod：CronJob `archive` 现在没有 Pod，但它的下一个 Job 需要 `settings-__old.used__`。参见[不可变更的 ConfigMap](https://kubernetes.io/zh-cn/docs/concepts/configuration/configmap/#configmap-immutable)。
solutions:
  copy-and-edit:
    - &copy k -n __ns__ get configmap settings-v3 -o yaml | sed 's/settings-v3/settings-v4/; s/"25"/"__limit__"/' | k create -f -
    - k -n __ns__ get deployment __app__ -o yaml > app.yaml && grep -B2 settings-v3 app.yaml
    - sed s/settings-v3/settings-v4/g app.yaml | k apply -f -
    - k -n __ns__ rollout status deployment __app__
    - k -n __ns__ describe deployments,statefulsets,daemonsets,cronjobs,jobs | grep -E '^Name:|settings-v'
    - &delete k -n __ns__ delete configmap settings-__old.unused__
  create-and-replace:
    - k -n __ns__ get configmap settings-v3 -o jsonpath='{.data.zones\.csv}' > zones.csv
    - k -n __ns__ create configmap settings-v4 --from-file=zones.csv --from-literal=REGION=north --from-literal=MAX_WEIGHT=__limit__
    - k -n __ns__ patch configmap settings-v4 -p '{"immutable":true}'
    - &replace k -n __ns__ get deployment __app__ -o yaml | sed s/settings-v3/settings-v4/g | k replace --force -f -
    - *delete
wrong:
  only-the-volume-and-both-deleted:
    points: 2
    run:
      - *copy
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"volumes":[{"name":"settings","configMap":{"name":"settings-v4"}}]}}}}'
      - k -n __ns__ delete configmap settings-v1 settings-v2
  only-the-new-key:
    points: 2
    run: [k -n __ns__ create configmap settings-v4 --from-literal=MAX_WEIGHT=__limit__, *replace, *delete]
undo:
  - k -n __ns__ delete deployment/__app__ configmap/settings-v4 configmap/settings-v3
