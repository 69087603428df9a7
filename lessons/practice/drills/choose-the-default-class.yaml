minutes: 2
lesson: storage-classes
bullets: [A1.1]
version: 1.37
random: by-purpose
vary:
  old: [standard, slow]
  new: [fast, ssd, premium]
apply:
  - kind: StorageClass
    metadata:
      name: __old__
      annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
    provisioner: rancher.io/local-path
  - kind: StorageClass
    metadata: {name: __new__}
    provisioner: rancher.io/local-path
title:
  en: Change the default StorageClass
  zh: 更改默认 StorageClass
text:
  en: Make `__new__` the only default StorageClass. Keep both classes.
  zh: 把 `__new__` 设为唯一的默认 StorageClass，两个存储类都要保留。
wait: 15s
goals:
  - id: new
    points: 1
    assert:
      kind: StorageClass
      metadata:
        name: __new__
        annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
    en: '`__new__` is a default class'
    zh: '`__new__` 是默认存储类'
  - id: old
    points: 1
    cel: >-
      "__old__" in sc &&
      !storageclasses.exists(s, s.metadata.name != "__new__" &&
      s.metadata.annotations.exists(k, k.endsWith("kubernetes.io/is-default-class") && s.metadata.annotations[k] == "true"))
    en: '`__old__` exists, and no class except `__new__` is a default class'
    zh: '`__old__` 仍然存在，且除 `__new__` 外没有默认存储类'
explanation:
  en: The annotation `storageclass.kubernetes.io/is-default-class` marks a default class. Use `kubectl annotate` to set it to `true` on the new class, and to `false` on the old one.
  zh: 注解 `storageclass.kubernetes.io/is-default-class` 用来标记默认存储类。用 `kubectl annotate` 在新的存储类上把它设为 `true`，在旧的存储类上设为 `false`。
solutions:
  annotate:
    - kubectl describe storageclasses
    - kubectl annotate storageclass __old__ storageclass.kubernetes.io/is-default-class=false --overwrite
    - kubectl annotate storageclass __new__ storageclass.kubernetes.io/is-default-class=true
  remove:
    - kubectl annotate sc __old__ storageclass.kubernetes.io/is-default-class-
    - kubectl patch sc __new__ -p '{"metadata":{"annotations":{"storageclass.kubernetes.io/is-default-class":"true"}}}'
wrong:
  two-defaults:
    points: 1
    run:
      - kubectl annotate sc __new__ storageclass.kubernetes.io/is-default-class=true
undo:
  - kubectl annotate sc __new__ storageclass.kubernetes.io/is-default-class-
  - kubectl annotate sc __old__ storageclass.kubernetes.io/is-default-class=true --overwrite
