# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'ha@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  node: [{old: control-plane-2, kept: control-plane-3}, {old: control-plane-3, kept: control-plane-2}]
  ns: [platform, tooling, ops]
  app: [auditor, notifier, registrar]
wait: '15s'
editions:
  task/4:
  - {id: stayed-up, points: 0, always: 'podsOf(allDeployments.byName("__ns__", "__app__")).exists(p, isReady(p))', en: '`__app__` had a ready Pod at all times', zh: '`__app__` 始终有就绪的 Pod'}
  - {id: budget-kept, points: 0, always: 'changes(start.allPoddisruptionbudgets.byName("__ns__", "__app__"), ["metadata"]) == []', en: 'The PodDisruptionBudget was never changed or deleted', zh: 'PodDisruptionBudget 从未被修改或删除'}
  - {id: drained, points: 2, needs: [stayed-up, budget-kept], lesson: upgrade-a-cluster, cel: '("__node.old__" in no ? no["__node.old__"].spec.unschedulable : writes.exists(w, w.kind == "Node" && w.name == "__node.old__" && "spec.unschedulable" in w.fields)) && allPods.filter(p, p.spec.nodeName == "__node.old__" && p.metadata.ownerReferences.exists(o, !(o.kind in ["DaemonSet", "Node"]))) .map(p, p.metadata.name) == []', en: '`__node.old__` is cordoned, and runs no workloads except DaemonSets and static Pods', zh: '`__node.old__` 已被封锁，除 DaemonSet 和静态 Pod 之外不再运行其他工作负载'}
  - {id: member-removed, points: 3, run: 'ssh control-plane-1 "cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list" | cut -d, -f3 | sort | xargs', prints: '^control-plane-1 __node.kept__$', en: 'The members of etcd are `control-plane-1` and `__node.kept__`', zh: 'etcd 的成员是 `control-plane-1` 和 `__node.kept__`'}
  - {id: expiry, points: 1, lesson: certificates-and-users, run: "echo wanted notAfter: $(ssh control-plane-1 openssl x509 -in /etc/kubernetes/pki/etcd/ca.crt -noout -enddate | cut -d= -f2)\necho notAfter: $(ssh control-plane-1 cat /opt/answers/etcd-ca.txt | tr -d '\\r')\n", values: {notAfter: '(|notAfter=|Not After ?: )$wanted'}, en: '`/opt/answers/etcd-ca.txt` has the expiry time of `/etc/kubernetes/pki/etcd/ca.crt`', zh: '`/opt/answers/etcd-ca.txt` 中是 `/etc/kubernetes/pki/etcd/ca.crt` 的过期时间'}
