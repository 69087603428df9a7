# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  node: [worker-1, worker-2]
  pool: [batch, general, edge]
wait: '40s'
editions:
  task/3:
  - {id: joined, points: 3, assert: {kind: Node, metadata: {name: __node__}, status: {conditions: [{type: Ready, status: 'True'}]}}, en: 'The node `__node__` is `Ready`', zh: '节点 `__node__` 处于 `Ready` 状态'}
  - {id: label, points: 1, assert: {kind: Node, metadata: {name: __node__, labels: {pool: __pool__}}}, en: 'The node has the label `pool=__pool__`', zh: '节点带有标签 `pool=__pool__`'}
  - {id: kernel-now, points: 0, lesson: only-a-computer, run: "echo net.ipv4.ip_forward: $(ssh __node__ sysctl -n net.ipv4.ip_forward)\necho br_netfilter: $(ssh __node__ lsmod | grep -q ^br_netfilter && echo loaded || echo not loaded)\n", values: {'net.ipv4.ip_forward': '1', 'br_netfilter': loaded}, en: '`net.ipv4.ip_forward` is 1 and `br_netfilter` is loaded', zh: '`net.ipv4.ip_forward` 为 1，且 `br_netfilter` 已加载'}
  - {id: swap, points: 1, lesson: only-a-computer, run: 'ssh __node__ "swapon --show"; ssh __node__ reboot > /dev/null 2>&1; sleep 30; ssh __node__ "swapon --show"', prints: '^$', en: 'Swap is off, before and after a reboot', zh: '重启前后，交换分区都处于关闭状态'}
  - {id: kernel, points: 2, needs: [kernel-now], lesson: only-a-computer, run: "echo net.ipv4.ip_forward: $(ssh __node__ sysctl -n net.ipv4.ip_forward)\necho br_netfilter: $(ssh __node__ lsmod | grep -q ^br_netfilter && echo loaded || echo not loaded)\n", values: {'net.ipv4.ip_forward': '1', 'br_netfilter': loaded}, en: 'After that reboot, `net.ipv4.ip_forward` is 1 and `br_netfilter` is loaded', zh: '这次重启之后，`net.ipv4.ip_forward` 为 1，且 `br_netfilter` 已加载'}
