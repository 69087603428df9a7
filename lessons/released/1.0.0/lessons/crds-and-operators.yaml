# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
names:
  backupCrd: 'customresourcedefinitions.filter(d, d.metadata.name == "backups.example.com")'
  backupSpec: 'backupCrd.spec.versions[0].schema.openAPIV3Schema.properties["spec"]'
  v1Spec: 'backupCrd.spec.versions.filter(v, v.name == "v1")[0].schema.openAPIV3Schema.properties["spec"]'
  maxKeepDays: 'v1Spec.properties["keepDays"].maximum - ("exclusiveMaximum" in v1Spec.properties["keepDays"] && v1Spec.properties["keepDays"].exclusiveMaximum ? 1.0 : 0.0)'
editions:
  define-a-kind/1:
  - {id: kind-exists, cel: 'customresourcedefinitions.exists(d, d.metadata.name == "sites.example.com" && d.status.conditions.exists(c, c.type == "Established" && c.status == "True"))', en: 'The API server serves `sites.example.com`', zh: 'API 服务器已提供 `sites.example.com`', enFail: 'Apply `site-crd.yaml`.', zhFail: '请应用 `site-crd.yaml`。'}
  - {id: pods-field, needs: [kind-exists], answer: {type: text, cel: 'answer.trim().lowerAscii() in ["size", "spec.size", "site.spec.size"]'}, en: 'Which field sets the number of Pods?', zh: '哪个字段用来设置 Pod 的数量？'}
  create-a-site/1:
  - {id: site-exists, cel: 'custom["Site"].exists(s, s.metadata.name == "blog" && s.metadata.namespace == "default")', en: 'The Site `blog` exists', zh: 'Site `blog` 已创建', enFail: 'Apply `blog.yaml`.', zhFail: '请应用 `blog.yaml`。'}
  install-the-operator/1:
  - {id: operator-works, cel: 'deploy["blog"].metadata.ownerReferences.exists(o, o.kind == "Site")', en: 'The Operator has created the Deployment `blog`', zh: 'Operator 已创建 Deployment `blog`', enFail: 'Install the Operator, and wait a few seconds.', zhFail: '请安装 Operator，再等几秒钟。'}
  - {id: three-pods, cel: 'custom["Site"].exists(s, s.metadata.name == "blog" && s.spec.size == 3) && deploy["blog"].status.readyReplicas == 3', en: 'The blog has 3 ready Pods, and keeps them', zh: '博客有 3 个就绪的 Pod，并能保持下去', enFail: 'The Site must ask for 3 Pods.', zhFail: 'Pod 的数量要在 Site 里设为 3。'}
  delete-the-definition/1:
  - {id: definition-is-gone, cel: 'customresourcedefinitions.all(d, d.metadata.name != "sites.example.com")', en: 'The CRD `sites.example.com` is deleted', zh: 'CRD `sites.example.com` 已删除', enFail: 'It still exists.', zhFail: '它还存在。'}
  your-turn/1:
  - {id: backup-kind, cel: 'backupCrd.status.acceptedNames.kind == "Backup" && backupCrd.spec.scope == "Namespaced" && backupCrd.spec.versions[0].name == "v1"', en: 'The API server serves the namespaced kind `Backup` in `example.com/v1`', zh: 'API 服务器在 `example.com/v1` 中提供属于命名空间的类型 `Backup`', enFail: 'There is no such CRD `backups.example.com` yet.', zhFail: '还没有符合要求的 CRD `backups.example.com`。'}
  - {id: backup-schema, cel: 'backupSpec.properties["database"].type == "string" && "database" in backupSpec.required && backupSpec.properties["keepDays"].type == "integer" && backupSpec.properties["keepDays"].maximum == 30.0', en: 'Its schema has these two fields, requires only `database`, and limits `keepDays` to `30`', zh: '它的 `schema` 只有这两个字段，仅 `database` 必填，`keepDays` 最大为 `30`', enFail: 'Not yet. Check the names and types under `properties`, and `required` and `maximum`.', zhFail: '还没有。请检查 `properties` 下的字段名和类型，以及 `required` 和 `maximum`。'}
  - {id: nightly-exists, cel: 'custom["Backup"].exists(b, b.metadata.name == "nightly" && b.metadata.namespace == "default" && b.spec.database == "orders" && b.spec.keepDays == 7)', en: 'The Backup `nightly` keeps `orders` for `7` days', zh: 'Backup `nightly` 把 `orders` 保留 `7` 天', enFail: 'There is no Backup `nightly` with these values in `default` yet.', zhFail: '`default` 里还没有带这些值的 Backup `nightly`。'}
  your-turn/2:
  - {id: backup-kind, cel: 'backupCrd.status.acceptedNames.kind == "Backup" && backupCrd.spec.scope == "Namespaced" && backupCrd.spec.versions.exists(v, v.name == "v1" && v.served)', en: 'The API server serves the namespaced kind `Backup` in `example.com/v1`', zh: 'API 服务器在 `example.com/v1` 中提供属于命名空间的类型 `Backup`', enFail: 'There is no such CRD `backups.example.com` yet.', zhFail: '还没有符合要求的 CRD `backups.example.com`。'}
  - {id: backup-schema, cel: 'v1Spec.properties["database"].type == "string" && v1Spec.required == ["database"] && v1Spec.properties["keepDays"].type == "integer" && maxKeepDays == 30.0 && size(v1Spec.properties) == 2', en: 'Its schema has these two fields, requires only `database`, and limits `keepDays` to `30`', zh: '它的 `schema` 只有这两个字段，仅 `database` 必填，`keepDays` 最大为 `30`', enFail: 'Not yet. Check the names and types under `properties`, and `required` and `maximum`.', zhFail: '还没有。请检查 `properties` 下的字段名和类型，以及 `required` 和 `maximum`。'}
  - nightly-exists
