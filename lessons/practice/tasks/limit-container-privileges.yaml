minutes: 7
lesson: security-contexts
bullets: [D4.8, D1.4]
version: 1.37
random: by-purpose
vary:
  ns: [telemetry, sensors, metering]
  app: [collector, sampler, recorder]
  uid: { from: 10001, to: 10009 }
  gid: [2000, 3000, 4000]
  capability: [NET_BIND_SERVICE, NET_RAW, SYS_TIME]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: agent
              image: busybox:1.36
              command: [sh, -c, 'while date > /tmp/heartbeat; do sleep 10; done; exit 1']
              securityContext: { runAsUser: 0, capabilities: { add: [NET_ADMIN] } }
run:
  - kubectl -n __ns__ rollout status deployment __app__
wait: 30s
title: { en: Limit a container's privileges, zh: 限制容器的权限 }
text:
  en: |
    A security review requires these changes to the container of the Deployment `__app__` in the namespace `__ns__`.

    - It runs with the user ID `__uid__` and the primary group ID `__gid__`.
    - It cannot escalate its privileges. It drops all capabilities, and adds only `__capability__`.
    - Its root file system is read-only, and the one replica still runs, with its command unchanged.
  zh: |
    安全审查要求对命名空间 `__ns__` 中 Deployment `__app__` 的容器做以下修改。

    - 以用户 ID `__uid__` 和主组 ID `__gid__` 运行。
    - 不允许特权提升。丢弃所有权能，只添加 `__capability__`。
    - 根文件系统只读，并且在命令不变的前提下，唯一的副本仍能正常运行。
docs:
  - url: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
    en: Configure a Security Context
    zh: 配置安全上下文
goals:
  - id: identity
    points: 1
    cel: >-
      securityContextOf(allDeployments.byName("__ns__", "__app__")).runAsUser == __uid__ &&
      securityContextOf(allDeployments.byName("__ns__", "__app__")).runAsGroup == __gid__
    en: The container runs with the user ID `__uid__` and the group ID `__gid__`
    zh: 容器以用户 ID `__uid__` 和组 ID `__gid__` 运行
  - id: capabilities
    points: 2
    cel: >-
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].securityContext.capabilities.add == ["__capability__"] &&
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers[0].securityContext.capabilities.drop.exists(c, c.upperAscii() == "ALL") &&
      allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.containers.map(c,
      has(c.securityContext.allowPrivilegeEscalation) ? c.securityContext.allowPrivilegeEscalation : true)[0] == false
    en: The container drops `ALL`, adds only `__capability__`, and has `allowPrivilegeEscalation` set to `false`
    zh: 容器丢弃 `ALL`，只添加 `__capability__`，并且 `allowPrivilegeEscalation` 为 `false`
  - id: same-command
    points: 0
    forbid: [program, arguments]
    en: The container's command and image are unchanged
    zh: 容器的命令和镜像没有改变
  - id: read-only
    points: 2
    needs: [same-command]
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec: { template: { spec: { containers: [{ securityContext: { readOnlyRootFilesystem: true } }] } } }
      status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 }
    en: The root file system is read-only, and the replica is up to date and ready
    zh: 根文件系统只读，副本已更新并就绪
explanation:
  en: |
    A container's `securityContext` overrides the Pod's, so the existing `runAsUser: 0` must be changed or removed. Capabilities, `allowPrivilegeEscalation` and `readOnlyRootFilesystem` exist only on the container. This program writes to `/tmp`, and crashes on a read-only root file system until an `emptyDir` volume is mounted there. Always look at the new Pod after such a change. One `kubectl edit` of the Deployment is enough: change the container's `securityContext`, and add `volumeMounts` and `volumes`. See [Configure a Security Context](https://kubernetes.io/docs/tasks/configure-pod-container/security-context/).
  zh: |
    容器的 `securityContext` 会覆盖 Pod 的设置，所以必须修改或删除原有的 `runAsUser: 0`。权能、`allowPrivilegeEscalation` 和 `readOnlyRootFilesystem` 只能在容器上设置。这个程序要写入 `/tmp`，根文件系统只读时它会崩溃，需要在该路径挂载 `emptyDir` 卷。做完这类修改后，一定要检查新的 Pod。对 Deployment 执行一次 `kubectl edit` 即可：修改容器的 `securityContext`，并添加 `volumeMounts` 和 `volumes`。参见[配置安全上下文](https://kubernetes.io/zh-cn/docs/tasks/configure-pod-container/security-context/)。
solutions:
  patch:
    - k -n __ns__ get deployment __app__ -o yaml
    - |
      cat > patch.yaml <<EOF
      spec:
        template:
          spec:
            containers:
            - name: agent
              securityContext:
                runAsUser: __uid__
                runAsGroup: __gid__
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
                  add: [__capability__]
              volumeMounts:
              - {name: tmp, mountPath: /tmp}
            volumes:
            - name: tmp
              emptyDir: {}
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
    - k -n __ns__ rollout status deployment __app__
  on-the-pod:
    - >-
      k -n __ns__ get deployment __app__ -o json | jq '.spec.template.spec |= (.securityContext = {runAsUser: __uid__, runAsGroup: __gid__}
      | .volumes = [{name: "v", emptyDir: {medium: "Memory"}}] | .containers[0].volumeMounts = [{name: "v", mountPath: "/tmp"}]
      | .containers[0].securityContext = {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: ["ALL"], add: ["__capability__"]}})' | k replace -f -
wrong:
  no-volume:
    points: 3
    run:
      - >-
        k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"agent","securityContext":{"runAsUser":__uid__,"runAsGroup":__gid__,
        "allowPrivilegeEscalation":false,"readOnlyRootFilesystem":true,"capabilities":{"drop":["ALL"],"add":["__capability__"]}}}]}}}}'
  overridden:
    points: 0
    run:
      - >-
        k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":__uid__,"runAsGroup":__gid__},
        "containers":[{"name":"agent","securityContext":{"capabilities":{"drop":["ALL"],"add":["__capability__"]}}}]}}}}'
  another-command:
    points: 0
    run:
      - >-
        k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"agent","command":["sleep","infinity"],
        "securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
undo:
  - k -n __ns__ delete deployment __app__
