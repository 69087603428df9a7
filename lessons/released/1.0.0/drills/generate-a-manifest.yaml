# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
vary:
  app: [shop, blog, wiki, forum]
  n: {from: 2, to: 5}
  image: ['nginx:1.30', 'nginx:1.31', 'httpd:2.4']
wait: '15s'
editions:
  task/1:
  - {id: not-created, points: 0, error: {kind: Deployment, metadata: {name: __app__}}, en: 'The cluster has no Deployment `__app__`', zh: '集群中没有 Deployment `__app__`'}
  - {id: file, points: 1, needs: [not-created], cel: 'fromYaml(files["__app__.yaml"])[0].kind == "Deployment" && fromYaml(files["__app__.yaml"])[0].metadata.name == "__app__" && fromYaml(files["__app__.yaml"])[0].spec.replicas == __n__ && fromYaml(files["__app__.yaml"])[0].spec.template.spec.containers[0].image == "__image__"', en: '`__app__.yaml` describes the Deployment `__app__` with __n__ replicas of `__image__`', zh: '`__app__.yaml` 描述了 Deployment `__app__`，镜像为 `__image__`，有 __n__ 个副本'}
  task/2:
  - {id: valid, points: 0, run: 'kubectl apply --dry-run=server -f ~/__app__.yaml', en: 'The API server accepts `__app__.yaml` in a dry run', zh: 'API 服务器在试运行中接受 `__app__.yaml`'}
  - {id: not-created, points: 0, never: '"__app__" in deploy', en: 'The Deployment `__app__` was never created', zh: '从未创建过 Deployment `__app__`'}
  - {id: file, points: 1, needs: [valid, not-created], cel: 'fromYaml(files["__app__.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "__app__" && d.spec.replicas == __n__ && d.spec.template.spec.containers.map(c, c.image) == ["__image__"])', en: '`__app__.yaml` describes the Deployment `__app__` with __n__ replicas of `__image__`', zh: '`__app__.yaml` 描述了 Deployment `__app__`，镜像为 `__image__`，有 __n__ 个副本'}
