# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: original-is-back, cel: '"team" in deploy["shop"].metadata.annotations && size(nodes) == 3', en: 'The nodes and the original Deployment `shop` are back', zh: '节点和原来的 Deployment `shop` 都回来了', enFail: '', zhFail: ''}
  - {id: shop-runs, cel: 'size(containers.filter(c, c.pod.startsWith("shop-"))) == 2', en: 'Both containers of `shop` run', zh: '`shop` 的两个容器都在运行', enFail: '', zhFail: ''}
  mend/2:
  - original-is-back
  - {id: shop-runs, cel: 'size(runningContainersOf(deploy["shop"]).filter(c, c.name == "nginx")) == 2', en: 'Both containers of `shop` run', zh: '`shop` 的两个容器都在运行', enFail: '', zhFail: ''}
