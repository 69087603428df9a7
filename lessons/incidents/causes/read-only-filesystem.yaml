title:
  en: __place__ could not write to its read-only filesystem
  zh: __place__ 无法写入只读的文件系统
lesson: security-contexts
break:
  - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__place__","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
  - kubectl rollout status deployment __place__
release: {of: deployment/__place__, note: follow the security review}
fixed: >-
  __deployment__.exists(d, isReady(d)
  && !(securityContextOf(d).readOnlyRootFilesystem && mountAt(d, "/tmp").name == ""
  && "DATA_DIR" in envOf(d) && cleanPath(envOf(d)["DATA_DIR"]) == "/tmp"))
allow: [security-context Deployment/__place__ readOnlyRootFilesystem]
repair:
  - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"volumes":[{"name":"tmp","emptyDir":{}}],"containers":[{"name":"__place__","volumeMounts":[{"name":"tmp","mountPath":"/tmp"}]}]}}}}'
repairs:
  first-revision:
    - kubectl rollout undo deployment __place__ --to-revision=1
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: >-
      `__place__` answers with a `500`. Its own log has the reason.
    zh: >-
      `__place__` 返回了 `500`。原因在它自己的日志里。
    look: kubectl logs deployment/__place__ --tail=5
  - en: The container has `readOnlyRootFilesystem`, but writes to `/tmp`. Mount an `emptyDir` volume there, or roll back to a revision before that change.
    zh: 容器设置了 `readOnlyRootFilesystem`，却要写入 `/tmp`。请在那里挂载一个 `emptyDir` 卷，或者回滚到这次变更之前的修订版本。
explanation:
  en: |-
    After a security review, the **security context** of `__place__` made its root filesystem read-only. Each page writes to `/tmp`. The health check does not, so the Pod was ready. An `emptyDir` volume makes only that directory writable.
    Follow the error from log to log: `web` named `__place__`, and `__place__` said `read-only file system`.
  zh: |-
    安全审查之后，`__place__` 的**安全上下文**把根文件系统设成了只读。每个页面都要写 `/tmp`，健康检查却不用写，所以 Pod 仍然就绪。`emptyDir` 卷可以只让这一个目录可写。
    顺着日志追查错误：`web` 指向 `__place__`，而 `__place__` 报的是 `read-only file system`。
