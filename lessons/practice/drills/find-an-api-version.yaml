minutes: 1
lesson: api-versions
bullets: [D3.1]
version: 1.37
random: by-purpose
vary:
  api: [{kind: CronJob, group: batch}, {kind: NetworkPolicy, group: networking.k8s.io}, {kind: PodDisruptionBudget, group: policy}, {kind: Lease, group: coordination.k8s.io}]
  file: [api, version]
title:
  en: Find the API version of a kind
  zh: 查找资源类别的 API 版本
text:
  en: Which `apiVersion` does a manifest of the kind `__api.kind__` need in this cluster? Write only that value to `~/__file__.txt`.
  zh: 在这个集群中，类别为 `__api.kind__` 的清单应使用哪个 `apiVersion`？只把这个值写入 `~/__file__.txt`。
wait: 15s
goals:
  - id: answer
    points: 1
    cel: files["__file__.txt"].trim() == "__api.group__/v1"
    en: '`__file__.txt` contains `__api.group__/v1`'
    zh: '`__file__.txt` 的内容是 `__api.group__/v1`'
explanation:
  en: '`kubectl api-resources` lists each kind with its `APIVERSION`. The value has the form `GROUP/VERSION`, except in the core group, where it is only `v1`.'
  zh: '`kubectl api-resources` 列出每个类别及其 `APIVERSION`。它的格式是 `GROUP/VERSION`，只有核心组例外，只写 `v1`。'
solutions:
  list:
    - kubectl api-resources | grep __api.kind__
    - echo __api.group__/v1 > ~/__file__.txt
  versions:
    - kubectl api-versions | grep '^__api.group__/v1$' > __file__.txt
wrong:
  no-group:
    points: 0
    run:
      - echo v1 > __file__.txt
undo:
  - rm __file__.txt
