minutes: 1
lesson: cri-cni-csi
bullets: [A4.7, A2.1]
version: 1.37
random: by-purpose
vary:
  node: [worker-1, worker-2]
run:
  - ssh __node__ systemctl stop containerd
until: no["__node__"].status.conditions.exists(c, c.type == "Ready" && c.status != "True")
title:
  en: Find out why a node is NotReady
  zh: 找出节点 NotReady 的原因
text:
  en: The node `__node__` is `NotReady`, although its kubelet runs. Read the node's conditions, and fix the cause over `ssh`.
  zh: 节点 `__node__` 的 kubelet 在运行，但节点处于 `NotReady` 状态。请查看节点的状况，并通过 `ssh` 排除故障。
wait: 30s
goals:
  - id: ready
    points: 1
    cel: no["__node__"].status.conditions.filter(c, c.type == "Ready")[0].status == "True"
    en: The node `__node__` is `Ready`
    zh: 节点 `__node__` 处于 `Ready` 状态
explanation:
  en: '`kubectl describe node` shows the message `container runtime is down`. The kubelet calls the runtime through CRI, so it needs containerd: `systemctl start containerd`.'
  zh: '`kubectl describe node` 会显示消息 `container runtime is down`。kubelet 通过 CRI 调用容器运行时，所以离不开 containerd：运行 `systemctl start containerd` 即可。'
solutions:
  start:
    - kubectl describe node __node__ | grep -w Ready
    - ssh __node__ systemctl start containerd
  restart-both:
    - ssh __node__ systemctl restart containerd kubelet
wrong:
  kubelet:
    points: 0
    run:
      - ssh __node__ systemctl restart kubelet
undo:
  - ssh __node__ systemctl stop containerd
  - {wait: 20s}
