# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'cloud@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  find-the-disk/1:
  - {id: order-stored, cel: 'isReady(po["db-0"]) && runningContainersOf(po["db-0"]).exists(c, c.node == po["db-0"].spec.nodeName && c.files["/data/appendonlydir/appendonly.aof.1.incr.aof"].contains("4711"))', en: '`db` has stored `4711`', zh: '`db` 已存入 `4711`'}
  - {id: name-the-zone, answer: {type: text, cel: 'answer == no[po["db-0"].spec.nodeName].metadata.labels["topology.kubernetes.io/zone"]'}, en: 'In which zone must a node be to use this disk?', zh: '节点要在哪个可用区，才能使用这块磁盘？'}
  drain-the-node/1:
  - {id: moved, cel: 'isReady(po["db-0"]) && po["db-0"].spec.nodeName != "worker-2"', en: '`db-0` is ready on another node than `worker-2`', zh: '`db-0` 已在 `worker-2` 以外的节点上就绪'}
  - {id: order-kept, needs: [moved], cel: 'isReady(po["db-0"]) && runningContainersOf(po["db-0"]).exists(c, c.node == po["db-0"].spec.nodeName && c.files["/data/appendonlydir/appendonly.aof.1.incr.aof"].contains("4711"))', en: 'It still has the order', zh: '订单还在'}
  lose-the-node/1:
  - {id: stays-off, cel: '!machines[start.po["db-0"].spec.nodeName].isOn', holdFor: '400s', en: 'The node of `db-0` has been off for 400 seconds', zh: '`db-0` 的节点已断电 400 秒'}
  end-the-wait/1:
  - {id: checked, history: {used: ['nodepool status']}, en: 'You have asked the provider about the machine', zh: '已向云厂商确认机器的状态'}
  - {id: runs-again, cel: 'isReady(po["db-0"]) && po["db-0"].metadata.uid != start.po["db-0"].metadata.uid', en: 'A new `db-0` is ready', zh: '新的 `db-0` 已就绪'}
  - {id: order-kept, needs: [runs-again], cel: 'isReady(po["db-0"]) && runningContainersOf(po["db-0"]).exists(c, c.node == po["db-0"].spec.nodeName && c.files["/data/appendonlydir/appendonly.aof.1.incr.aof"].contains("4711"))', en: 'It still has the order', zh: '订单还在'}
  enlarge-the-disk/1:
  - {id: is-larger, cel: 'pvc["data-db-0"].status.capacity.storage == "2Gi" && pvc["data-db-0"].metadata.uid == start.pvc["data-db-0"].metadata.uid', en: 'The claim `data-db-0` has a capacity of `2Gi`', zh: '申领 `data-db-0` 的容量为 `2Gi`'}
  your-turn/1:
  - {id: moved, cel: 'isReady(po["carts-0"]) && po["carts-0"].spec.nodeName != "worker-3" && runningContainersOf(po["carts-0"]).exists(c, c.node != "worker-3" && c.files["/data/appendonlydir/appendonly.aof.1.incr.aof"].contains("815"))', en: '`carts-0` is ready on another node, with its data', zh: '`carts-0` 带着数据在另一个节点上就绪'}
  - {id: is-larger, cel: 'pvc["data-carts-0"].status.capacity.storage == "3Gi"', en: 'Its claim has a capacity of `3Gi`', zh: '它的申领容量为 `3Gi`'}
  - {id: safely, never: 'containers.exists(c, c.pod == "carts-0" && c.node == "worker-3") && machines["worker-3"].units["kubelet"] != "active" && (!pods.exists(p, p.metadata.name == "carts-0" && p.spec.nodeName == "worker-3") || !nodes.exists(n, n.metadata.name == "worker-3" && n.spec.taints.all(t, t.key != "node.kubernetes.io/out-of-service")))', en: 'Nothing was taken by force from a running database', zh: '没有对运行中的数据库采取强制手段', enFail: '`worker-3` was still on, and Redis was still running there. Restart this step, and power the machine off first.', zhFail: '当时 `worker-3` 还开着，Redis 仍在上面运行。请重做这一步，先关掉机器。'}
