minutes: 7
lesson: init-containers-and-sidecars
bullets: [D1.3, D1.4]
version: 1.37
random: by-purpose
vary:
  ns: [shipping, freight, parcels]
  app: [dispatcher, tracker, router]
  file: [events, audit, activity]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: app
              image: busybox:1.36
              command:
                - sh
                - -c
                - mkdir -p /var/log/app; while true; do echo "$(date) parcel scanned" >> /var/log/app/__file__.log; sleep 5; done
run:
  - kubectl -n __ns__ rollout status deployment __app__
wait: 40s
title: { en: Make a log file visible to kubectl, zh: 让 kubectl 能读取日志文件 }
text:
  en: |
    The Deployment `__app__` in the namespace `__ns__` logs only to the file `/var/log/app/__file__.log`. Do not change the command of its container.

    - Add a sidecar container `log-stream` with the image `busybox:1.36`. Kubernetes must start it before the application's container, and stop it after that container.
    - Share the log directory between both containers through a volume that lasts only as long as the Pod.
    - The sidecar must continuously copy the file's new lines to its standard output.
  zh: |
    命名空间 `__ns__` 中的 Deployment `__app__` 只把日志写入文件 `/var/log/app/__file__.log`。不要修改其容器的命令。

    - 添加边车容器 `log-stream`，使用镜像 `busybox:1.36`。Kubernetes 必须在应用容器之前启动它，并在应用容器之后停止它。
    - 通过一个生命周期与 Pod 相同的卷，在两个容器之间共享日志目录。
    - 边车容器必须持续把该文件的新内容输出到自己的标准输出。
docs:
  - url: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
    en: Sidecar Containers
    zh: 边车容器
goals:
  - id: sidecar
    points: 2
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec: { template: { spec: { initContainers: [{ name: log-stream, image: 'busybox:1.36', restartPolicy: Always }] } } }
    en: '`log-stream` is an init container with the image `busybox:1.36` and the `restartPolicy` `Always`'
    zh: '`log-stream` 是 Init 容器，镜像为 `busybox:1.36`，`restartPolicy` 为 `Always`'
  - id: volume
    points: 2
    cel: >-
      mountAt(allDeployments.byName("__ns__", "__app__"), "/var/log/app", "app").sources == ["emptyDir"] &&
      containerOf(allDeployments.byName("__ns__", "__app__"), "log-stream").volumeMounts.exists(m,
      m.name == mountAt(allDeployments.byName("__ns__", "__app__"), "/var/log/app", "app").name)
    en: Both containers mount the same `emptyDir` volume, which holds the application's `/var/log/app`
    zh: 两个容器挂载同一个 `emptyDir` 卷，应用的 `/var/log/app` 位于该卷中
  - id: same-command
    points: 0
    cel: commandOf(allDeployments.byName("__ns__", "__app__"), "app") == commandOf(start.allDeployments.byName("__ns__", "__app__"))
    en: The command of the container `app` is unchanged
    zh: 容器 `app` 的命令没有改变
  - id: rolled-out
    points: 0
    cel: isReady(allDeployments.byName("__ns__", "__app__"))
    en: The Deployment is up to date and ready
    zh: Deployment 已更新并就绪
  - id: streams
    points: 2
    needs: [volume, same-command, rolled-out]
    run: |
      kubectl -n __ns__ exec deployment/__app__ -c app -- sh -c 'for n in 1 2; do echo kubarium-check-$n; done >> /var/log/app/__file__.log'
      sleep 21
      kubectl -n __ns__ logs deployment/__app__ -c log-stream | grep -o 'kubarium-check-.'
    prints: ^kubarium-check-1\s+kubarium-check-2$
    en: Each new line of the file appears once in the log of `log-stream`
    zh: 该文件新增的每一行都在 `log-stream` 的日志中出现一次
explanation:
  en: |
    A sidecar container is an init container with `restartPolicy: Always`. It starts before the other containers, keeps running, and stops after them; a second entry under `containers` has no such order. Containers do not share files, so both must mount the same `emptyDir` volume. The file does not exist yet when the sidecar starts, so use `tail -F`, which waits for it. With `kubectl edit`, add `initContainers` and `volumes` beside the Deployment's `containers`, and `volumeMounts` to both containers. See [Sidecar Containers](https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/).
  zh: |
    边车容器是设置了 `restartPolicy: Always` 的 Init 容器。它先于其他容器启动，持续运行，并在它们之后停止；直接写在 `containers` 下的第二个容器没有这种顺序保证。容器之间不共享文件，所以两者必须挂载同一个 `emptyDir` 卷。边车容器启动时日志文件还不存在，因此要用会等待文件出现的 `tail -F`。用 `kubectl edit` 打开 Deployment，添加与 `containers` 同级的 `initContainers` 和 `volumes`，并为两个容器添加 `volumeMounts`。参见[边车容器](https://kubernetes.io/zh-cn/docs/concepts/workloads/pods/sidecar-containers/)。
solutions:
  patch:
    - k -n __ns__ describe deployment __app__
    - |
      cat > patch.yaml <<EOF
      spec:
        template:
          spec:
            initContainers:
            - name: log-stream
              image: busybox:1.36
              restartPolicy: Always
              command: [tail, -F, /var/log/app/__file__.log]
              volumeMounts:
              - {name: logs, mountPath: /var/log/app}
            containers:
            - name: app
              volumeMounts:
              - {name: logs, mountPath: /var/log/app}
            volumes:
            - name: logs
              emptyDir: {}
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
    - k -n __ns__ rollout status deployment __app__
  replace:
    - >-
      k -n __ns__ get deployment __app__ -o json | jq '.spec.template.spec |= (.volumes = [{name: "v"}] | .containers[0].volumeMounts = [{name: "v", mountPath: "/var/log"}]
      | .initContainers = [{name: "log-stream", image: "busybox:1.36", restartPolicy: "Always", args: ["sh", "-c", "tail -n+1 -F /in/app/__file__.log"],
      volumeMounts: [{name: "v", mountPath: "/in", readOnly: true}]}])' | k replace -f -
wrong:
  ordinary-container:
    points: 4
    run:
      - >-
        k -n __ns__ get deployment __app__ -o json | jq '.spec.template.spec |= (.volumes = [{name: "v"}] | .containers[0].volumeMounts = [{name: "v", mountPath: "/var/log/app"}]
        | .containers += [{name: "log-stream", image: "busybox:1.36", command: ["tail", "-F", "/in/__file__.log"], volumeMounts: [{name: "v", mountPath: "/in"}]}])' | k replace -f -
  mounted-once:
    points: 2
    run:
      - >-
        k -n __ns__ get deployment __app__ -o json | jq '.spec.template.spec |= (.volumes = [{name: "v"}] | .initContainers = [{name: "log-stream", image: "busybox:1.36",
        restartPolicy: "Always", command: ["tail", "-F", "/var/log/app/__file__.log"], volumeMounts: [{name: "v", mountPath: "/var/log/app"}]}])' | k replace -f -
undo:
  - k -n __ns__ delete deployment __app__
