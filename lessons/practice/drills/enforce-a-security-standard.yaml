minutes: 1
lesson: security-contexts
bullets: [A3.5, D4.2]
version: 1.37
random: by-purpose
vary:
  ns: [billing, staging, sales, support]
  level: [baseline, restricted]
apply: [{kind: Namespace, metadata: {name: __ns__}}]
title:
  en: Enforce a Pod Security Standard
  zh: 强制执行 Pod 安全性标准
text:
  en: Make the namespace `__ns__` reject Pods that do not meet the Pod Security Standard `__level__`.
  zh: 让命名空间 `__ns__` 拒绝不符合 `__level__` 级别 Pod 安全性标准的 Pod。
wait: 15s
goals:
  - id: label
    points: 1
    assert:
      kind: Namespace
      metadata: {name: __ns__, labels: {pod-security.kubernetes.io/enforce: __level__}}
    en: '`__ns__` has the label `pod-security.kubernetes.io/enforce=__level__`'
    zh: '`__ns__` 带有标签 `pod-security.kubernetes.io/enforce=__level__`'
explanation:
  en: '`kubectl label namespace NAME pod-security.kubernetes.io/enforce=LEVEL` makes the API server reject new Pods that violate the level. Pods that already run are not affected.'
  zh: '`kubectl label namespace NAME pod-security.kubernetes.io/enforce=LEVEL` 让 API 服务器拒绝违反该级别的新 Pod。已经在运行的 Pod 不受影响。'
solutions:
  label:
    - kubectl label namespace __ns__ pod-security.kubernetes.io/enforce=__level__
  patch:
    - kubectl patch namespace __ns__ -p '{"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"__level__"}}}'
wrong:
  warns:
    points: 0
    run:
      - kubectl label namespace __ns__ pod-security.kubernetes.io/warn=__level__
undo:
  - kubectl label namespace __ns__ pod-security.kubernetes.io/enforce-
