# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
vary:
  app: [shop, blog, wiki, forum]
  image: ['nginx:1.30', 'nginx:1.31', 'httpd:2.4']
wait: '40s'
editions:
  task/1:
  - {id: static, points: 1, assert: {kind: Pod, metadata: {name: __app__-control-plane, annotations: {kubernetes.io/config.source: file}}, spec: {containers: [{image: __image__}]}, status: {phase: Running}}, en: 'The static Pod runs `__image__`, and is listed as `__app__-control-plane`', zh: '静态 Pod 运行 `__image__`，并以 `__app__-control-plane` 的名称列出'}
  task/2:
  - {id: static, points: 1, cel: 'allPods.exists(p, p.metadata.name == "__app__-control-plane" && p.metadata.ownerReferences.exists(o, o.kind == "Node" && o.name == "control-plane") && p.status.containerStatuses.exists(c, c.image == "__image__") && isReady(p))', en: 'The static Pod runs `__image__`, and is listed as `__app__-control-plane`', zh: '静态 Pod 运行 `__image__`，并以 `__app__-control-plane` 的名称列出'}
