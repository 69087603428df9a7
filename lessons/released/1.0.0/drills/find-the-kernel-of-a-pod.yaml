# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  file: [kernel, release, version]
wait: '15s'
editions:
  task/1:
  - {id: answer, points: 1, cel: 'files["__file__.txt"].trim() == no[po["__app__"].spec.nodeName].status.nodeInfo.kernelVersion', en: '`__file__.txt` contains the kernel release of the node that runs `__app__`', zh: '`__file__.txt` 的内容是 `__app__` 所在节点的内核版本号'}
