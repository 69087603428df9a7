title:
  en: A firewall rule on __place__ dropped the overlay's packets
  zh: __place__ 上的防火墙规则丢弃了覆盖网络的数据包
lesson: cut-off
break:
  - ssh __place__ sudo iptables -I INPUT -p udp --dport 8472 -j DROP
fixed: >-
  !machines["__place__"].dropsOverlayFrom.exists(name, name in no)
  || allConfigmaps.byName("kube-flannel", "kube-flannel-cfg").data["net-conf.json"].matches("host-gw|DirectRouting[^a-z]*true")
repair:
  - ssh __place__ sudo iptables -D INPUT -p udp --dport 8472 -j DROP
repairs:
  only-nodes:
    - ssh __place__ sudo iptables -I INPUT -s 192.168.56.0/24 -p udp --dport 8472 -j ACCEPT
wrong:
  drained:
    - kubectl patch deployment catalog payments -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
    - kubectl drain __place__ --ignore-daemonsets --delete-emptydir-data --force
hints:
  - en: Requests to ready Pods time out. Run `ping` with their addresses on `control-plane`. On which node are those that do not answer?
    zh: 发往就绪 Pod 的请求超时了。请在 `control-plane` 上 `ping` 它们的地址。没有响应的 Pod 在哪个节点上？
    look: kubectl get pods -o wide -l 'app in (web,catalog,cart,payments)'
  - en: Other nodes reach `__place__`, but not its Pods. flannel sends the Pods' packets to UDP port 8472. Does the node's firewall accept them?
    zh: 其他节点能访问 `__place__`，却访问不了它上面的 Pod。flannel 把 Pod 的数据包发往 UDP 8472 端口。该节点的防火墙放行这些数据包了吗？
    look: ssh __place__ sudo iptables -L INPUT -n --line-numbers
  - en: A rule on `__place__` drops UDP port 8472. Delete it with `iptables -D INPUT` and its number.
    zh: >-
      `__place__` 上有一条规则丢弃了 UDP 8472 端口的流量。请用 `iptables -D INPUT` 加上规则编号删除它。
explanation:
  en: |-
    After a port scan, an administrator closed UDP port 8472 on `__place__`. flannel's **overlay network** needs it for all Pod traffic between this node and the others. Probes and the kubelet do not use the overlay, so everything stayed ready.
    The Pods on `__place__` answered from their own node, but not from others. `iptables -L INPUT` on that node showed the rule.
  zh: |-
    端口扫描之后，管理员关闭了 `__place__` 的 UDP 8472 端口。flannel 的**覆盖网络**（Overlay）靠它跨节点通信，该节点与其他节点之间的 Pod 流量因此中断。探针和 kubelet 不经过覆盖网络，所以节点和 Pod 仍是就绪状态。
    在 `__place__` 上能访问该节点的 Pod，换到其他节点就不通。在该节点上运行 `iptables -L INPUT` 就能看到这条规则。
