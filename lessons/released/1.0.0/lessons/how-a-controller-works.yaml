# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  set: replicasets
  orders: 'allDeployments.filter(d, d.metadata.namespace == "shop" && d.metadata.name == "orders")'
editions:
  watch-queue-reconcile/1:
  - {id: pods-replaced, cel: 'pods.filter(p, !(p.metadata.name in start.po)).size() >= 3', en: 'Three new Pods have replaced the old ones', zh: '三个新 Pod 替换了旧的', enFail: 'Delete all three Pods.', zhFail: '请删除全部三个 Pod。'}
  - {id: which-key, answer: {type: text, cel: 'answer.trim() in ["default/" + set.metadata.name, set.metadata.name]'}, en: 'Which key went through the queue?', zh: '经过队列的是哪个键？'}
  stop-the-controllers/1:
  - {id: manager-is-stopped, cel: '!("kube-controller-manager" in machines["control-plane"].daemons)', en: 'The controller manager has stopped', zh: '控制器管理器已停止', enFail: 'Move the file, and wait a few seconds.', zhFail: '请移走这个文件，再等几秒钟。'}
  - {id: was-ten, eventually: 'deploy["web"].spec.replicas == 10', needs: [manager-is-stopped], en: 'Then `web` asked for 10 replicas', zh: '之后，`web` 的副本数曾是 10', enFail: 'Scale it to 10 while the controller manager is stopped.', zhFail: '请在控制器管理器停止期间把副本数改为 10。'}
  - {id: was-zero, eventually: 'deploy["web"].spec.replicas == 0', needs: [manager-is-stopped], en: 'It asked for 0 replicas', zh: '副本数曾是 0', enFail: 'Scale it to 0 while the controller manager is stopped.', zhFail: '请在控制器管理器停止期间把副本数改为 0。'}
  - {id: is-four, cel: 'deploy["web"].spec.replicas == 4', needs: [was-ten, was-zero], en: 'It now asks for 4 replicas', zh: '副本数现在是 4', enFail: 'Scale it to 4 last.', zhFail: '请最后把副本数改为 4。'}
  start-them-again/1:
  - {id: four-ready, cel: '"kube-controller-manager" in machines["control-plane"].daemons && deploy["web"].status.readyReplicas == 4', holdFor: '2s', en: 'The controller manager runs, and 4 Pods are ready', zh: '控制器管理器正在运行，且有 4 个 Pod 就绪', enFail: 'Move the file back, and wait. `web` must still ask for 4 replicas.', zhFail: '请把文件移回去并等待。`web` 的副本数必须仍是 4。'}
  a-write-fails/1:
  - {id: quota-is-gone, cel: 'size(resourcequotas) == 0', holdFor: '5s', en: 'The quota has been gone for 5 seconds', zh: '配额已删除 5 秒', enFail: 'Delete the quota `pods`, and wait.', zhFail: '请删除配额 `pods`，然后稍等。'}
  your-turn/1:
  - {id: orders-runs, cel: 'orders.status.readyReplicas == 2', en: '`orders` has 2 ready Pods', zh: '`orders` 有 2 个就绪的 Pod', enFail: 'Not yet. Which object in `shop` should create the Pods, and what do its events say?', zhFail: '还没有。`shop` 中哪个对象本该创建这些 Pod？它的事件说了什么？'}
  - {id: same-identity, cel: 'orders.spec.template.spec.serviceAccountName == "orders"', en: 'Its Pod template still names the same identity', zh: '它的 Pod 模板仍然使用原来的身份', enFail: 'Undo your change to the Pod template, or press *Restart this step*.', zhFail: '请撤销对 Pod 模板的修改，或者点“重做这一步”。'}
  your-turn/2:
  - {id: orders-runs, cel: 'isReady(orders, 2)', en: '`orders` has 2 ready Pods', zh: '`orders` 有 2 个就绪的 Pod', enFail: 'Not yet. Which object in `shop` should create the Pods, and what do its events say?', zhFail: '还没有。`shop` 中哪个对象本该创建这些 Pod？它的事件说了什么？'}
  - same-identity
