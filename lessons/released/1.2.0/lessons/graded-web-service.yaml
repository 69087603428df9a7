# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  deploy/1:
  - {id: shop-image, points: 2, cel: 'containerOf(deploy["shop"]).image.endsWith("nginx:1.30")', en: 'The Deployment `shop` uses the image `nginx:1.30`', zh: 'Deployment `shop` 使用镜像 `nginx:1.30`'}
  - {id: shop-ready, points: 2, cel: 'isReady(deploy["shop"], 3)', en: 'The Deployment `shop` has 3 ready Pods', zh: 'Deployment `shop` 有 3 个就绪的 Pod'}
  - {id: shop-selected, points: 2, cel: 'selects(svc["shop"].spec.selector, deploy["shop"].spec.template) && sorted(podsSelectedBy(svc["shop"]).map(p, p.metadata.name)) == sorted(podsOf(deploy["shop"]).map(p, p.metadata.name))', en: 'The Service `shop` selects those Pods, and no others', zh: 'Service `shop` 只选中这些 Pod'}
  - {id: shop-answers, points: 1, request: {to: svc/shop, port: 80}, en: 'The Service `shop` answers on port 80', zh: 'Service `shop` 在 80 端口响应'}
  update/1:
  - {id: blog-updated, points: 2, cel: 'isReady(deploy["blog"]) && containerOf(deploy["blog"]).image.endsWith("nginx:1.30")', en: 'All Pods of `blog` run `nginx:1.30`', zh: '`blog` 的所有 Pod 都运行 `nginx:1.30`'}
  - {id: blog-scaled, points: 1, cel: 'isReady(deploy["blog"], 4)', en: '`blog` has 4 ready Pods', zh: '`blog` 有 4 个就绪的 Pod'}
  - {id: blog-history, points: 1, cel: 'containerOf(deploy["blog"]).image.endsWith("nginx:1.30") && replicasets.exists(r, r.metadata.ownerReferences.exists(o, o.uid == deploy["blog"].metadata.uid) && containerOf(r).image == "nginx:1.29")', en: '`blog` can be rolled back from `nginx:1.30` to its earlier revision', zh: '`blog` 可以从 `nginx:1.30` 回滚到之前的修订版本'}
  repair/1:
  - {id: docs-selected, points: 2, cel: 'selects(svc["docs"].spec.selector, deploy["docs"].spec.template) && sorted(podsSelectedBy(svc["docs"]).map(p, p.metadata.name)) == sorted(podsOf(deploy["docs"]).map(p, p.metadata.name))', en: 'The Service `docs` selects the Pods of the Deployment `docs`, and no others', zh: 'Service `docs` 只选中 Deployment `docs` 的 Pod'}
  - {id: docs-unchanged, points: 1, cel: 'changes(start.deploy["docs"]) == []', en: 'The Deployment `docs` is unchanged', zh: 'Deployment `docs` 没有被修改'}
  - {id: docs-answers, points: 2, request: {to: svc/docs, port: 80}, en: 'The Service `docs` answers on port 80', zh: 'Service `docs` 在 80 端口响应'}
  explain/1: []
