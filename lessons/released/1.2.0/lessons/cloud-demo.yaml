# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'cloud@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  a-disk/1:
  - {id: file-exists, cel: 'runningContainersOf(deploy["notes"]).exists(c, "/data/todo.txt" in c.files)', en: 'The file `/data/todo.txt` is on the disk', zh: '文件 `/data/todo.txt` 已保存到磁盘上'}
  the-disk-moves/1:
  - {id: runs-again, cel: 'isReady(deploy["notes"]) && pods.all(p, !(p.spec.nodeName in start.no))', en: 'The application runs again', zh: '应用重新运行'}
  the-file-is-there/1:
  - {id: was-read, history: {used: ['kubectl exec']}, en: 'We have read the file', zh: '我们已读取文件'}
  - {id: file-survived, cel: 'runningContainersOf(deploy["notes"]).exists(c, "/data/todo.txt" in c.files)', en: 'The new Pod has `/data/todo.txt`', zh: '新 Pod 里有 `/data/todo.txt`'}
  a-node-leaves/1:
  - {id: three-nodes, cel: 'size(nodes) == 3 && isReady(deploy["notes"])', en: 'The cluster has 3 nodes again', zh: '集群回到 3 个节点'}
  a-load-balancer/1:
  - {id: has-address, cel: 'size(svc["notes"].status.loadBalancer.ingress) > 0', en: 'The Service has an external address', zh: 'Service 有了外部地址'}
  what-still-costs/1:
  - {id: pod-is-gone, cel: '!("notes" in deploy) && size(pods) == 0', en: 'The Deployment and its Pod are gone', zh: 'Deployment 和它的 Pod 都已删除'}
  stop-paying/1:
  - {id: nothing-left, cel: '!("notes" in svc) && size(persistentvolumes) == 0', en: 'The load balancer and the disk are gone', zh: '负载均衡器和磁盘都已删除'}
