minutes: 1
lesson: rbac
bullets: [D4.7]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  account: [reader, reporter, runner]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec: {template: {spec: {containers: [{image: nginx:1.30, name: nginx}]}}}
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Give a Deployment a ServiceAccount
  zh: 为 Deployment 指定 ServiceAccount
text:
  en: Make the Pods of the Deployment `__app__` run as a new ServiceAccount named `__account__`.
  zh: 新建名为 `__account__` 的 ServiceAccount，并让 Deployment `__app__` 的 Pod 以它的身份运行。
wait: 15s
goals:
  - id: account
    points: 1
    assert: {kind: ServiceAccount, metadata: {name: __account__}}
    en: The ServiceAccount `__account__` exists
    zh: ServiceAccount `__account__` 已存在
  - id: used
    points: 1
    needs: [account]
    cel: podSpecOf(deploy["__app__"]).serviceAccountName == "__account__" && isReady(deploy["__app__"])
    en: '`__app__` is rolled out with the ServiceAccount `__account__`'
    zh: '`__app__` 已使用 ServiceAccount `__account__` 完成上线'
explanation:
  en: '`kubectl create serviceaccount ACCOUNT` creates it, and `kubectl set serviceaccount deployment NAME ACCOUNT` sets `serviceAccountName` in the Pod template. The API server rejects a Pod whose ServiceAccount does not exist.'
  zh: '`kubectl create serviceaccount ACCOUNT` 创建账号，`kubectl set serviceaccount deployment NAME ACCOUNT` 设置 Pod 模板中的 `serviceAccountName`。如果 ServiceAccount 不存在，API 服务器会拒绝创建 Pod。'
solutions:
  set:
    - kubectl create serviceaccount __account__
    - kubectl set serviceaccount deployment __app__ __account__
  patch:
    - kubectl patch deployment __app__ -p '{"spec":{"template":{"spec":{"serviceAccountName":"__account__"}}}}'
    - kubectl create sa __account__
wrong:
  unused:
    points: 1
    run:
      - kubectl create serviceaccount __account__
undo:
  - kubectl rollout undo deployment/__app__
  - kubectl delete serviceaccount __account__
