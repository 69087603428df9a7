minutes: 1
lesson: repair-the-control-plane
bullets: [A2.1]
version: 1.37
random: by-purpose
vary:
  node: [worker-1, worker-2]
run:
  - ssh __node__ systemctl disable --now kubelet
until: no["__node__"].status.conditions.exists(c, c.type == "Ready" && c.status != "True")
title:
  en: Repair a node that is NotReady
  zh: 修复 NotReady 的节点
text:
  en: One node is `NotReady`. Log in to it with `ssh`, and make it `Ready` again. The repair must survive a reboot.
  zh: 有一个节点处于 `NotReady` 状态。用 `ssh` 登录该节点，让它恢复为 `Ready`，并且重启之后仍然正常。
wait: 20s
goals:
  - id: ready
    points: 1
    cel: isReady(no["__node__"]) && nodes.all(n, isReady(n))
    en: Every node is `Ready`
    zh: 所有节点都处于 `Ready` 状态
  - id: enabled
    points: 1
    run: ssh __node__ systemctl is-enabled kubelet
    prints: ^enabled$
    en: The node's kubelet starts at boot
    zh: 该节点的 kubelet 会在开机时启动
explanation:
  en: '`systemctl status kubelet` shows that the unit is stopped and disabled. `start` runs it now, `enable` runs it at each boot, and `enable --now` does both.'
  zh: '`systemctl status kubelet` 显示该服务已停止且被禁用。`start` 立即启动它，`enable` 让它在每次开机时启动，`enable --now` 则两者都做。'
solutions:
  enable-now:
    - kubectl get nodes
    - ssh __node__ systemctl enable --now kubelet
  two-commands:
    - ssh __node__
    - systemctl restart kubelet
    - systemctl enable kubelet
wrong:
  only-started:
    points: 1
    run:
      - ssh __node__ systemctl start kubelet
undo:
  - ssh __node__ systemctl disable --now kubelet
  - {wait: 45s}
