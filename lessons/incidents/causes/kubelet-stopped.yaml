title:
  en: The kubelet on __node__ was stopped
  zh: __node__ 上的 kubelet 被停止了
lesson: pull-the-plug
challenge: a-ghost
break:
  - ssh __node__ sudo systemctl stop kubelet
  - {wait: 55s}
fixed: >-
  isReady(no["__node__"])
repair:
  - ssh __node__ sudo systemctl start kubelet
hints:
  - en: A Pod's status is only as recent as its node's last report. Are all nodes ready?
    zh: Pod 的状态取决于节点最近一次的上报。所有节点都就绪吗？
    look: kubectl get nodes
  - en: >-
      `__node__` no longer reports its status. Does the program that sends it still run?
    zh: >-
      `__node__` 不再上报状态。负责上报的程序还在运行吗？
    look: ssh __node__ systemctl status kubelet
  - en: Log in to `__node__` with `ssh`, and start the kubelet with `systemctl`.
    zh: 用 `ssh` 登录 `__node__`，再用 `systemctl` 启动 kubelet。
explanation:
  en: |-
    An interrupted update left the **kubelet** on `__node__` stopped. The containers kept running, but the control plane marked their Pods as not ready, so Services stopped using them. `__place__` could not move, because its node selector matches only this node.
    `kubectl get nodes` showed `NotReady`. The node answered `ssh`, and `systemctl status kubelet` said `inactive`.
  zh: |-
    升级意外中断，`__node__` 上的 **kubelet** 停止后没有再启动。容器还在运行，但控制平面把这些 Pod 标记为未就绪，Service 就不再使用它们。`__place__` 无法迁走，因为它的节点选择算符只匹配这个节点。
    `kubectl get nodes` 显示 `NotReady`。节点可以用 `ssh` 登录，`systemctl status kubelet` 显示 `inactive`。
