minutes: 8
lesson: ha-control-plane
bullets: [A4.5, A4.4]
world: ha
host: control-plane-1
version: 1.37
random: by-purpose
vary:
  node: [{ old: control-plane-2, kept: control-plane-3 }, { old: control-plane-3, kept: control-plane-2 }]
  ns: [platform, tooling, ops]
  app: [auditor, notifier, registrar]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  preference:
                    matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [__node.old__] }]
          containers: [{ image: 'nginx:1.30' }]
run:
  - kubectl -n __ns__ create poddisruptionbudget __app__ --selector=app=__app__ --min-available=1
  - kubectl -n __ns__ rollout status deployment __app__
until: 'allPods.exists(p, p.metadata.namespace == "__ns__" && p.spec.nodeName == "__node.old__")'
title: { en: Take a control plane node out of service, zh: 下线一个控制平面节点 }
text:
  en: |
    The hardware of `__node.old__`, one of three control plane nodes, will be replaced.

    - Drain the node. The Deployment `__app__` in the namespace `__ns__` must have a ready Pod at all times. You may scale it, but do not change its PodDisruptionBudget.
    - Remove the node's member from the etcd cluster.
    - Write the expiry time of the CA certificate that etcd trusts to `/opt/answers/etcd-ca.txt`, in OpenSSL's format, such as `Mar 14 09:26:53 2031 GMT`.
  zh: |
    `__node.old__` 是三个控制平面节点之一，它的硬件即将更换。

    - 腾空该节点。命名空间 `__ns__` 中的 Deployment `__app__` 必须始终有一个就绪的 Pod。可以对它扩缩容，但不要修改它的 PodDisruptionBudget。
    - 从 etcd 集群中移除该节点的成员。
    - 把 etcd 所信任的 CA 证书的过期时间写入 `/opt/answers/etcd-ca.txt`，使用 OpenSSL 的格式，例如 `Mar 14 09:26:53 2031 GMT`。
docs:
  - url: https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
    en: Safely Drain a Node
    zh: 安全地清空一个节点
  - url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    en: Operating etcd clusters for Kubernetes
    zh: 操作 Kubernetes 中的 etcd 集群
  - url: https://kubernetes.io/docs/setup/best-practices/certificates/
    en: PKI certificates and requirements
    zh: PKI 证书和要求
goals:
  - id: stayed-up
    points: 0
    always: 'podsOf(allDeployments.byName("__ns__", "__app__")).exists(p, isReady(p))'
    en: '`__app__` had a ready Pod at all times'
    zh: '`__app__` 始终有就绪的 Pod'
  - id: budget-kept
    points: 0
    always: 'changes(start.allPoddisruptionbudgets.byName("__ns__", "__app__"), ["metadata"]) == []'
    en: The PodDisruptionBudget was never changed or deleted
    zh: PodDisruptionBudget 从未被修改或删除
  - id: drained
    points: 2
    needs: [stayed-up, budget-kept]
    lesson: upgrade-a-cluster
    # The Node may be deleted after the drain. A Pod without an owner can only be a test Pod.
    cel: >-
      ("__node.old__" in no ? no["__node.old__"].spec.unschedulable
      : writes.exists(w, w.kind == "Node" && w.name == "__node.old__" && "spec.unschedulable" in w.fields))
      && allPods.filter(p, p.spec.nodeName == "__node.old__" && p.metadata.ownerReferences.exists(o, !(o.kind in ["DaemonSet", "Node"])))
      .map(p, p.metadata.name) == []
    en: '`__node.old__` is cordoned, and runs no workloads except DaemonSets and static Pods'
    zh: '`__node.old__` 已被封锁，除 DaemonSet 和静态 Pod 之外不再运行其他工作负载'
  - id: member-removed
    points: 3
    run: >-
      ssh control-plane-1 "cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list"
      | cut -d, -f3 | sort | xargs
    prints: ^control-plane-1 __node.kept__$
    en: The members of etcd are `control-plane-1` and `__node.kept__`
    zh: etcd 的成员是 `control-plane-1` 和 `__node.kept__`
  - id: expiry
    points: 1
    lesson: certificates-and-users
    run: |
      echo wanted notAfter: $(ssh control-plane-1 openssl x509 -in /etc/kubernetes/pki/etcd/ca.crt -noout -enddate | cut -d= -f2)
      echo notAfter: $(ssh control-plane-1 cat /opt/answers/etcd-ca.txt | tr -d '\r')
    values:
      notAfter: '(|notAfter=|Not After ?: )$wanted'
    en: '`/opt/answers/etcd-ca.txt` has the expiry time of `/etc/kubernetes/pki/etcd/ca.crt`'
    zh: '`/opt/answers/etcd-ca.txt` 中是 `/etc/kubernetes/pki/etcd/ca.crt` 的过期时间'
explanation:
  en: |
    With one replica and `minAvailable: 1`, the PodDisruptionBudget allows no eviction, so the drain waits forever. Cordon the node and scale up first; deleting the Pod would bypass the budget and cause an outage. Draining does not stop static Pods, and neither stopping etcd nor deleting the Node changes etcd's membership. That takes `etcdctl member remove` with the member's ID, or `kubeadm reset` on that node. Both need root. `sudo` does not pass on variables such as `ETCDCTL_KEY`, so export them after `sudo -i`, or use flags. See [Safely Drain a Node](https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/) and [Replacing a failed etcd member](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#replacing-a-failed-etcd-member).
  zh: |
    只有一个副本且 `minAvailable: 1` 时，PodDisruptionBudget 不允许任何驱逐，腾空操作会一直等待。应当先封锁节点并扩容；直接删除 Pod 会绕过预算，造成服务中断。腾空节点不会停止静态 Pod，而停止 etcd 或删除 Node 也不会改变 etcd 的成员列表。要移除成员，需要用成员 ID 执行 `etcdctl member remove`，或者在该节点上执行 `kubeadm reset`。两者都需要 root 权限。`sudo` 不会传递 `ETCDCTL_KEY` 等环境变量，所以要在 `sudo -i` 之后再导出，或者改用命令行参数。参见[安全地清空一个节点](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/safely-drain-node/)和[替换失败的 etcd 成员](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/configure-upgrade-etcd/#replacing-a-failed-etcd-member)。
wait: 15s
solutions:
  etcdctl:
    - k -n __ns__ get pods,pdb -o wide
    - k cordon __node.old__
    - k -n __ns__ scale deployment __app__ --replicas=2
    - k drain __node.old__ --ignore-daemonsets
    - sudo -i
    - cd /etc/kubernetes/pki/etcd
    - export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
    - etcdctl member list
    - etcdctl member remove $(etcdctl member list | grep __node.old__ | cut -d, -f1)
    - openssl x509 -in ca.crt -noout -enddate | cut -d= -f2 > /opt/answers/etcd-ca.txt
  kubeadm-reset:
    - openssl x509 -in /etc/kubernetes/pki/etcd/ca.crt -noout -text | grep 'Not After' > /opt/answers/etcd-ca.txt
    - k cordon __node.old__
    - k -n __ns__ rollout restart deployment __app__
    - k drain __node.old__ --ignore-daemonsets
    - exit
    - ssh __node.old__ sudo kubeadm reset -f
    - ssh control-plane-1
    - k delete node __node.old__
wrong:
  deleted-the-budget:
    points: 1
    run:
      - k -n __ns__ delete pdb __app__
      - k drain __node.old__ --ignore-daemonsets
      - openssl x509 -in /etc/kubernetes/pki/etcd/ca.crt -noout -enddate > /opt/answers/etcd-ca.txt
  only-cordoned:
    points: 0
    run:
      - k cordon __node.old__
      - openssl x509 -in /etc/kubernetes/pki/etcd/server.crt -noout -enddate > /opt/answers/etcd-ca.txt
undo:
  - k uncordon __node.old__; rm /opt/answers/etcd-ca.txt
  - etcdctl member add spare --learner --peer-urls=https://192.168.56.40:2380
  - etcdctl member remove $(etcdctl member list | grep __node.kept__ | cut -d, -f1)
