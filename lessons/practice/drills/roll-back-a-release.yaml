minutes: 1
lesson: helm
bullets: [A4.6, D2.3]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  message: [Welcome, Hello, Open]
run:
  - helm repo add podinfo https://stefanprodan.github.io/podinfo
  - helm install __app__ podinfo/podinfo --set ui.message=__message__,replicaCount=2
  - helm upgrade __app__ podinfo/podinfo --set ui.message=Closed,replicaCount=2
title:
  en: Roll back a Helm release
  zh: 回滚 Helm Release
text:
  en: The last upgrade of the Helm release `__app__` set a wrong value. Return the release to its first revision.
  zh: Helm Release `__app__` 上一次升级时设置了错误的值。把它回滚到第一个修订版本。
wait: 15s
goals:
  - id: values
    points: 1
    run: |
      helm status __app__ | grep ^STATUS:
      helm get values __app__ -o json | jq -r '"replicaCount: \(.replicaCount)", "ui.message: \(.ui.message)"'
      helm get values __app__ -o json | jq -r '"keys: \(keys + (.ui // {} | keys | map("ui." + .)) | join(" "))"'
    values:
      STATUS: 'deployed'
      replicaCount: '2'
      ui.message: '__message__'
      keys: 'replicaCount ui ui\.message'
    en: The release `__app__` is deployed with exactly the values of its first revision
    zh: Release `__app__` 已部署，配置值与第一个修订版本完全相同
explanation:
  en: '`helm history RELEASE` lists the revisions, and `helm rollback RELEASE REVISION` returns to one. `kubectl rollout undo` would change only the Deployment, not the release.'
  zh: '`helm history RELEASE` 列出各个修订版本，`helm rollback RELEASE REVISION` 回滚到其中之一。`kubectl rollout undo` 只会修改 Deployment，不会修改 Release。'
solutions:
  rollback:
    - helm history __app__
    - helm rollback __app__ 1
  upgrade:
    - helm get values __app__ --revision 1 -o yaml > values.yaml
    - helm upgrade __app__ podinfo/podinfo -f values.yaml
wrong:
  same-revision:
    points: 0
    run:
      - helm rollback __app__ 2
  one-value:
    points: 0
    run:
      - helm upgrade __app__ podinfo/podinfo --set ui.message=__message__
undo:
  - helm rollback __app__ 2
