# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  blog: 'custom["Site"]'
editions:
  create-a-site/1:
  - {id: stored, cel: 'size(custom["Site"]) == 1', holdFor: '4s', en: 'The Site `blog` exists', zh: 'Site `blog` 已存在'}
  start-the-controller/1:
  - {id: runs, cel: 'isReady(deploy["blog"], 2)', en: 'The Deployment `blog` has two ready Pods', zh: 'Deployment `blog` 有两个就绪的 Pod'}
  change-the-site/1:
  - {id: three-run, cel: 'isReady(deploy["blog"], 3)', en: 'Three Pods are ready', zh: '三个 Pod 已就绪'}
  scale-by-hand/1:
  - {id: scaled, cel: 'writes.exists(w, w.reason.startsWith("kubectl scale"))', holdFor: '3s', en: 'The Deployment was scaled by hand', zh: '已手动缩容 Deployment'}
  stop-the-controller/1:
  - {id: differ, cel: 'blog.spec.size == 4 && isReady(deploy["blog"], 3) && deploy["site-controller"].spec.replicas == 0', en: 'The Site asks for 4 Pods, and 3 are running', zh: 'Site 要求 4 个 Pod，实际运行着 3 个'}
  catch-up/1:
  - {id: four-run, cel: 'isReady(deploy["blog"], 4)', holdFor: '3s', en: 'Four Pods are ready', zh: '四个 Pod 已就绪'}
  delete-the-site/1:
  - {id: gone, cel: '!("blog" in deploy) && size(pods) == 1', en: 'The Deployment `blog` and its Pods are gone', zh: 'Deployment `blog` 及其 Pod 都已删除'}
