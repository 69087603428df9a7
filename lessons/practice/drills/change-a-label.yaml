minutes: 1
lesson: a-pod-drifts-away
version: 1.37
random: by-purpose
vary:
  pod: [shop, blog, wiki, forum]
  env: [prod, staging, debug]
apply:
  - kind: Pod
    metadata: {name: __pod__, labels: {app: __pod__, env: test}}
    spec: {containers: [{name: main, image: nginx:1.30}]}
until: po["__pod__"].status.phase == "Running"
title:
  en: Change a label
  zh: 修改标签
text:
  en: Change the label `env` of the Pod `__pod__` to `__env__`. Keep its other label.
  zh: 把 Pod `__pod__` 的 `env` 标签改为 `__env__`，保留它的另一个标签。
wait: 15s
goals:
  - id: label
    points: 1
    assert:
      kind: Pod
      metadata: {name: __pod__, labels: {app: __pod__, env: __env__}}
    en: The Pod `__pod__` has the labels `env=__env__` and `app=__pod__`
    zh: Pod `__pod__` 带有标签 `env=__env__` 和 `app=__pod__`
explanation:
  en: '`kubectl label pod NAME KEY=VALUE` sets a label. It replaces an existing value only with `--overwrite`.'
  zh: '`kubectl label pod NAME KEY=VALUE` 用来设置标签。要替换已有的值，必须加上 `--overwrite`。'
solutions:
  overwrite:
    - kubectl label pod __pod__ env=__env__ --overwrite
  remove-and-add:
    - kubectl label pod __pod__ env-
    - kubectl label pod __pod__ env=__env__
wrong:
  no-overwrite:
    points: 0
    run:
      - kubectl label pod __pod__ env=__env__
undo:
  - kubectl label pod __pod__ env=test --overwrite
