# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  account: '"system:serviceaccount:default:my-scheduler"'
  placed: 'podsOf(deploy["web"]).filter(p, writes.exists(w, w.name == p.metadata.name && w.user == account && !w.reason.startsWith("kubectl"))) .map(p, p.spec.nodeName).join(" ")'
  followsNodes: 'writes.map(w, w.user == account ? "B" : w.kind == "Node" ? "N" : w.kind == "ConfigMap" && w.name == "my-scheduler" ? "C" : "") .join("").matches("BN+B[BN]*$")'
editions:
  scheduler-name/1:
  - {id: names-yours, cel: 'podsOf(deploy["web"]).exists(p, p.spec.schedulerName == "my-scheduler")', en: 'The Pods of `web` ask for `my-scheduler`', zh: '`web` 的 Pod 指定了 `my-scheduler`'}
  bind/1:
  - {id: bound-by-code, cel: 'isReady(deploy["web"]) && size(words(placed)) == size(podsOf(deploy["web"]))', en: 'Your code has bound the Pods of `web`, and they are ready', zh: '你的代码绑定了 `web` 的 Pod，它们都已就绪', enFail: 'Look for errors in the scheduler''s log. If a Pod got its node in another way, delete that Pod.', zhFail: '请查看调度器的日志里有没有错误。如果某个 Pod 是用别的方法得到节点的，请删除它。'}
  own-rule/1:
  - {id: on-cheapest, eventually: 'placed.matches("^(worker-2 ?){2,}$")', en: 'Your code puts new `web` Pods on the cheapest node, `worker-2`', zh: '你的代码把新的 `web` Pod 放到最便宜的节点 `worker-2` 上', enFail: 'Replace the Pods while your new code runs and `worker-2` is cheapest. If they stay `Pending`, read the scheduler''s log.', zhFail: '请在新代码已运行、且 `worker-2` 最便宜时替换 Pod。如果它们一直是 `Pending`，请查看调度器的日志。'}
  - {id: follows-price, cel: 'no["worker-1"].metadata.labels["price"] == "5" && placed.matches("^(worker-1 ?){2,}$") && followsNodes', en: 'With `price=5` on `worker-1`, the same code puts them there', zh: '`worker-1` 改为 `price=5` 后，同一份代码把它们放到该节点上', enFail: 'The same code must place Pods before and after the price changes. If you edited it in between, set `worker-1` back to `price=12`, and repeat both tests.', zhFail: '价格变化前后必须由同一份代码放置 Pod。如果中途改过代码，请把 `worker-1` 改回 `price=12`，重做两次测试。'}
  too-big/1:
  - {id: big-exists, cel: 'po["big"].spec.schedulerName == "my-scheduler"', en: 'The Pod `big` exists, and asks for `my-scheduler`', zh: 'Pod `big` 已存在，并指定了 `my-scheduler`'}
  your-turn/1:
  - {id: avoids-closed, eventually: 'no["worker-1"].spec.unschedulable && placed.matches("^(worker-2 ?){2,}$") && nodes.all(n, n.metadata.labels["price"] == start.no[n.metadata.name].metadata.labels["price"])', en: 'While `worker-1` is closed, your code puts new `web` Pods on `worker-2`', zh: '`worker-1` 封锁期间，你的代码把新的 `web` Pod 放到 `worker-2` 上', enFail: 'Replace the Pods while your new code runs and `worker-1` is closed. Each `price` must be unchanged.', zhFail: '请在新代码已运行、且 `worker-1` 被封锁时替换 Pod。各节点的 `price` 不能改变。'}
  - {id: returns, cel: '!no["worker-1"].spec.unschedulable && placed.matches("^(worker-1 ?){2,}$") && followsNodes', en: 'When `worker-1` is open again, the same code puts them there', zh: '`worker-1` 解除封锁后，同一份代码把它们放到该节点上', enFail: 'The same code must place Pods before and after you open the node. If you edited it in between, close the node, and repeat both tests.', zhFail: '解除封锁前后必须由同一份代码放置 Pod。如果中途改过代码，请重新封锁节点，重做两次测试。'}
