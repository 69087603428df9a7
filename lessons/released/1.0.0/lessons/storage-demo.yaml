# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  home: 'persistentvolumes[0].spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values[0]'
editions:
  write-a-file/1:
  - {id: file-exists, cel: 'containers.exists(c, c.namespace == "default" && "/data/todo.txt" in c.files)', en: 'The container has the file `/data/todo.txt`', zh: '容器里有文件 `/data/todo.txt`'}
  replace-the-pod/1:
  - {id: new-pod, cel: 'size(pods) == 1 && pods.all(p, !(p.metadata.name in start.po) && p.status.phase == "Running")', en: 'A new Pod is running', zh: '新的 Pod 正在运行'}
  add-a-claim/1:
  - {id: claim-is-mounted, cel: 'pvc["notes"].status.phase == "Bound" && size(pods) == 1 && pods.all(p, p.status.phase == "Running" && p.spec.volumes.exists(v, has(v.persistentVolumeClaim)))', en: 'The claim is bound, and the Pod uses it', zh: '申领已绑定，Pod 正在使用它'}
  replace-it-again/1:
  - {id: file-survives, cel: 'containers.exists(c, c.namespace == "default" && !(c.pod in start.po) && "/data/todo.txt" in c.files)', en: 'The new Pod has the file', zh: '新的 Pod 里有这个文件'}
  drain-the-node/1:
  - {id: node-is-empty, cel: 'no[home].spec.unschedulable && size(pods) == 1 && pods.all(p, p.spec.nodeName != home)', holdFor: '5s', en: 'The Pod has left the node', zh: 'Pod 已离开该节点'}
  node-returns/1:
  - {id: file-is-back, cel: 'containers.exists(c, c.namespace == "default" && "/data/todo.txt" in c.files)', en: 'The Pod runs, and has its file', zh: 'Pod 正在运行，文件也在'}
  delete-the-claim/1:
  - {id: volume-is-gone, cel: 'size(persistentvolumes) == 0', en: 'The PersistentVolume no longer exists', zh: '持久卷已不存在'}
