# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  message: [Welcome, Hello, Open]
wait: '15s'
editions:
  task/4:
  - {id: values, points: 1, run: "helm status __app__ | grep ^STATUS:\nhelm get values __app__ -o json | jq -r '\"replicaCount: \\(.replicaCount)\", \"ui.message: \\(.ui.message)\"'\nhelm get values __app__ -o json | jq -r '\"keys: \\(keys + (.ui // {} | keys | map(\"ui.\" + .)) | join(\" \"))\"'\n", values: {STATUS: deployed, replicaCount: '2', ui.message: '__message__', keys: 'replicaCount ui ui\.message'}, en: 'The release `__app__` is deployed with exactly the values of its first revision', zh: 'Release `__app__` 已部署，配置值与第一个修订版本完全相同'}
