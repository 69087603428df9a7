# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  group: [vault.example.com, archive.example.com, safe.example.com]
  ns: [accounts, members, contracts]
  copies: {from: 4, to: 14}
wait: '10s'
editions:
  task/1:
  - {id: names, points: 2, cel: 'size(machines["control-plane"].files["/opt/answers/crds.txt"].trim().split("\n")) == 3 && ["backupplans.__group__", "repositories.__group__", "restores.__group__"].filter(name, !machines["control-plane"].files["/opt/answers/crds.txt"].split("\n").exists(line, line.trim() == name)) == []', en: '`/opt/answers/crds.txt` has exactly `backupplans.__group__`, `repositories.__group__` and `restores.__group__`', zh: '`/opt/answers/crds.txt` 中恰好是 `backupplans.__group__`、`repositories.__group__` 和 `restores.__group__`'}
  - {id: documentation, points: 1, cel: 'machines["control-plane"].files["/opt/answers/retention.txt"].matches("(?s)FIELD: +retention.*keepLast")', en: '`/opt/answers/retention.txt` has the output of `kubectl explain` for `spec.retention`', zh: '`/opt/answers/retention.txt` 中是 `kubectl explain` 对 `spec.retention` 的输出'}
  - {id: plan, points: 3, assert: {apiVersion: '__group__/v1beta2', kind: BackupPlan, metadata: {name: records, namespace: __ns__}, spec: {frequency: Daily, source: {claimName: db-data}, retention: {keepLast: __copies__, keepDays: 0}}}, en: 'The BackupPlan `records` backs up `db-data` with the frequency `Daily`, has a `keepLast` of __copies__, and has no `keepDays`', zh: 'BackupPlan `records` 以 `Daily` 的频率备份 `db-data`，`keepLast` 为 __copies__，且没有 `keepDays`'}
