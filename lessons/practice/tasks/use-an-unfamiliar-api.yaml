minutes: 6
lesson: crds-and-operators
bullets: [A4.8]
version: 1.37
random: by-purpose
vary:
  group: [vault.example.com, archive.example.com, safe.example.com]
  ns: [accounts, members, contracts]
  copies: { from: 4, to: 14 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: CustomResourceDefinition
    metadata: { name: backupplans.__group__ }
    spec:
      group: __group__
      scope: Namespaced
      names: { kind: BackupPlan, plural: backupplans }
      versions:
        - name: v1beta2
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              description: BackupPlan describes the regular backups of one volume.
              properties:
                spec:
                  type: object
                  description: The desired backups.
                  required: [source, frequency]
                  properties:
                    frequency: { type: string, enum: [Hourly, Daily, Weekly], description: 'How often to make a backup: Hourly, Daily or Weekly.' }
                    source:
                      type: object
                      description: What to back up.
                      required: [claimName]
                      properties:
                        claimName: { type: string, description: A PersistentVolumeClaim in the same namespace. }
                    retention:
                      type: object
                      description: When old backups are deleted.
                      properties:
                        keepLast: { type: integer, minimum: 1, description: The number of backups to keep. }
                        keepDays: { type: integer, minimum: 1, description: The age in days at which a backup is deleted. }
  - kind: CustomResourceDefinition
    metadata: { name: repositories.__group__ }
    spec:
      group: __group__
      scope: Cluster
      names: { kind: Repository, plural: repositories }
      versions: &plain
        - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
  - kind: CustomResourceDefinition
    metadata: { name: restores.__group__ }
    spec: { group: __group__, scope: Namespaced, names: { kind: Restore, plural: restores }, versions: *plain }
  - kind: CustomResourceDefinition
    metadata: { name: tapes.legacy.__group__ }
    spec: { group: legacy.__group__, scope: Namespaced, names: { kind: Tape, plural: tapes }, versions: *plain }
title: { en: Use a custom resource, zh: 使用定制资源 }
text:
  en: |
    A backup product has added the API group `__group__` to the cluster. Its operator will be installed later.

    - Write the names of the CustomResourceDefinitions of exactly this group to `/opt/answers/crds.txt`, one per line, as `PLURAL.GROUP`.
    - Save kubectl's documentation of the field `spec.retention` of the kind `BackupPlan` to `/opt/answers/retention.txt`.
    - Create a `BackupPlan` named `records` in the namespace `__ns__`. It must back up the claim `db-data` every day, and keep the last __copies__ backups, whatever their age.
  zh: |
    某备份产品在集群中添加了 API 组 `__group__`，它的 Operator 稍后才会安装。

    - 找出组名与之完全相同的所有 CustomResourceDefinition，把它们的名称写入 `/opt/answers/crds.txt`，每行一个，格式为 `PLURAL.GROUP`。
    - 用 kubectl 查看 `BackupPlan` 的 `spec.retention` 字段的文档，并保存到 `/opt/answers/retention.txt`。
    - 在命名空间 `__ns__` 中创建名为 `records` 的 `BackupPlan`：每天备份持久卷申领 `db-data`，并保留最近 __copies__ 份备份，不论其存在了多久。
docs:
  - url: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/
    en: Custom Resources
    zh: 定制资源
  - url: https://kubernetes.io/docs/reference/kubectl/quick-reference/
    en: kubectl Quick Reference
    zh: kubectl 快速参考
wait: 10s
goals:
  - id: names
    points: 2
    cel: >-
      size(machines["control-plane"].files["/opt/answers/crds.txt"].trim().split("\n")) == 3
      && ["backupplans.__group__", "repositories.__group__", "restores.__group__"].filter(name,
      !machines["control-plane"].files["/opt/answers/crds.txt"].split("\n").exists(line, line.trim() == name)) == []
    en: '`/opt/answers/crds.txt` has exactly `backupplans.__group__`, `repositories.__group__` and `restores.__group__`'
    zh: '`/opt/answers/crds.txt` 中恰好是 `backupplans.__group__`、`repositories.__group__` 和 `restores.__group__`'
  - id: documentation
    points: 1
    cel: 'machines["control-plane"].files["/opt/answers/retention.txt"].matches("(?s)FIELD: +retention.*keepLast")'
    en: '`/opt/answers/retention.txt` has the output of `kubectl explain` for `spec.retention`'
    zh: '`/opt/answers/retention.txt` 中是 `kubectl explain` 对 `spec.retention` 的输出'
  - id: plan
    points: 3
    assert:
      apiVersion: __group__/v1beta2
      kind: BackupPlan
      metadata: { name: records, namespace: __ns__ }
      spec: { frequency: Daily, source: { claimName: db-data }, retention: { keepLast: __copies__, keepDays: 0 } }
    en: The BackupPlan `records` backs up `db-data` with the frequency `Daily`, has a `keepLast` of __copies__, and has no `keepDays`
    zh: BackupPlan `records` 以 `Daily` 的频率备份 `db-data`，`keepLast` 为 __copies__，且没有 `keepDays`
explanation:
  en: |
    `kubectl api-resources --api-group` lists exactly one group with its versions, whereas `grep` also finds `legacy.__group__`.
    `kubectl explain` works for custom resources too, because it reads the schema of the CustomResourceDefinition.
    Add `--recursive` to see all field names at once, and read the descriptions where two fields look alike.
    See [Custom Resources](https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/).
  zh: |
    `kubectl api-resources --api-group` 只列出一个组的资源及其版本，而 `grep` 还会匹配到 `legacy.__group__`。`kubectl explain` 读取 CustomResourceDefinition 中的模式，因此同样适用于定制资源。加上 `--recursive` 可以一次看到所有字段名；遇到相似的字段，要阅读它们的说明。参见[定制资源](https://kubernetes.io/zh-cn/docs/concepts/extend-kubernetes/api-extension/custom-resources/)。
solutions:
  discovery:
    - k api-resources --api-group=__group__ -o name | tee /opt/answers/crds.txt
    - k explain backupplan.spec
    - k explain backupplan.spec.source
    - k explain backupplan.spec.retention | tee /opt/answers/retention.txt
    - |
      k apply -f - <<EOF
      apiVersion: __group__/v1beta2
      kind: BackupPlan
      metadata:
        name: records
        namespace: __ns__
      spec:
        frequency: Daily
        source:
          claimName: db-data
        retention:
          keepLast: __copies__
      EOF
  from-the-definitions:
    - k get crds --no-headers | awk '{print $1}' | grep __group__ | grep -v legacy | sort -r > /opt/answers/crds.txt
    - k explain backupplans.spec.retention --recursive > /opt/answers/retention.txt
    - >-
      echo '{"apiVersion":"__group__/v1beta2","kind":"BackupPlan","metadata":{"name":"records"},
      "spec":{"frequency":"Daily","source":{"claimName":"db-data"},"retention":{"keepLast":__copies__}}}' | k -n __ns__ create -f -
wrong:
  similar-group:
    points: 1
    run:
      - k get crds --no-headers | awk '{print $1}' | grep __group__ > /opt/answers/crds.txt
      - k explain backupplan.spec.retention > /opt/answers/retention.txt
  similar-field:
    points: 0
    run:
      - k explain backupplan.spec --recursive > /opt/answers/retention.txt
      - >-
        echo '{"apiVersion":"__group__/v1beta2","kind":"BackupPlan","metadata":{"name":"records"},
        "spec":{"frequency":"Daily","source":{"claimName":"db-data"},"retention":{"keepDays":__copies__}}}' | k -n __ns__ create -f -
undo:
  - rm /opt/answers/crds.txt /opt/answers/retention.txt
  - k -n __ns__ delete backupplan records
