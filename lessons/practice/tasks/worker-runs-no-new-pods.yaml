minutes: 6
lesson: cri-cni-csi
bullets: [A2.1, A4.7]
version: 1.37
random: by-purpose
vary:
  node: [worker-1, worker-2]
  ns: [plant, depot, harbor]
  app: [sensor, scanner, counter]
host: __node__
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 0
      template:
        spec:
          nodeSelector: { kubernetes.io/hostname: __node__ }
          containers: [{ image: 'nginx:1.30' }]
run:
  - ssh __node__ "systemctl disable --now containerd; rm /etc/cni/net.d/10-flannel.conflist"
  - sleep 45
  - kubectl -n __ns__ scale deployment __app__ --replicas=1
title: { en: A worker is NotReady, zh: 工作节点处于 NotReady 状态 }
text:
  en: |
    `__node__` has been `NotReady` since someone ran a cleanup script on it. kubectl is not configured on that node; to use it, run `exit` and then `ssh control-plane`.

    - Make the node `Ready`. The repair must survive a reboot.
    - The Pod of the Deployment `__app__` in the namespace `__ns__` must run on that node, with an address from the Pod network.
  zh: |
    有人在 `__node__` 上运行了一个清理脚本，此后该节点一直处于 `NotReady` 状态。该节点上没有配置 kubectl；需要使用时，请先执行 `exit`，再执行 `ssh control-plane`。

    - 让该节点恢复为 `Ready`，并且重启之后仍然正常。
    - 命名空间 `__ns__` 中 Deployment `__app__` 的 Pod 必须运行在该节点上，并使用 Pod 网络中的地址。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-cluster/
    en: Troubleshooting Clusters
    zh: 集群故障排查
  - url: https://kubernetes.io/docs/concepts/architecture/nodes/
    en: Nodes
    zh: 节点
repair: true
goals:
  - id: runtime
    about: cause
    points: 1
    cel: 'machines["__node__"].units["containerd"] == "active"'
    en: containerd runs on `__node__`
    zh: '`__node__` 上的 containerd 正在运行'
  - id: node-ready
    points: 2
    assert: { kind: Node, metadata: { name: __node__ }, status: { conditions: [{ type: Ready, status: 'True' }] } }
    en: '`__node__` is `Ready`'
    zh: '`__node__` 处于 `Ready` 状态'
  - id: pod-answers
    points: 0
    request: { to: deploy/__app__, namespace: __ns__, from: machine/control-plane }
    en: The Pod of `__app__` answers a request from another node
    zh: '`__app__` 的 Pod 能响应来自其他节点的请求'
  - id: pod-runs
    points: 2
    needs: [pod-answers]
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__"))
      && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, p.spec.nodeName == "__node__" && p.status.podIP.startsWith("10.244."))
    en: The Pod of `__app__` runs on `__node__`, with an address in `10.244.0.0/16`
    zh: '`__app__` 的 Pod 运行在 `__node__` 上，地址属于 `10.244.0.0/16`'
  - id: at-boot
    about: cause
    points: 1
    run: |
      ssh __node__ "systemctl is-active containerd && reboot" > /dev/null 2>&1; sleep 40
      for unit in containerd kubelet; do echo $unit: $(ssh __node__ systemctl is-active $unit); done
    values:
      containerd: 'active'
      kubelet: 'active'
    en: After a reboot, containerd and the kubelet run again
    zh: 节点重启后，containerd 和 kubelet 会重新运行
explanation:
  en: |
    The message of the node's `Ready` condition names each cause in turn. First it says that the container runtime is down: containerd was stopped and disabled, so `systemctl start` alone lasts only until the next boot. Then it says `cni plugin not initialized`, because `/etc/cni/net.d` was empty. An init container of the flannel Pod writes that configuration, so deleting the node's flannel Pod brings it back. See [Troubleshooting Clusters](https://kubernetes.io/docs/tasks/debug/debug-cluster/).
  zh: |
    节点 `Ready` 状况中的消息会依次指出每个原因。它先报告容器运行时不可用：containerd 被停止并禁用了，所以只执行 `systemctl start` 的话，下次开机又会失效。接着它报告 `cni plugin not initialized`，因为 `/etc/cni/net.d` 是空的。这份配置由 flannel Pod 的 Init 容器写入，所以删除该节点上的 flannel Pod 就能恢复。参见[集群故障排查](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-cluster/)。
solutions:
  new-flannel-pod:
    - sudo journalctl -u kubelet -n 3 --no-pager
    - sudo systemctl enable --now containerd
    - ls /etc/cni/net.d
    - exit
    - ssh control-plane
    - k -n kube-flannel delete pods --field-selector spec.nodeName=__node__
  copy-the-file:
    - sudo systemctl enable containerd; sudo systemctl start containerd
    - exit
    - ssh control-plane cat /etc/cni/net.d/10-flannel.conflist | ssh __node__ sudo tee /etc/cni/net.d/10-flannel.conflist
wrong:
  only-started:
    points: 1
    run: [sudo systemctl start containerd]
  restarted-the-kubelet:
    points: 0
    run: [sudo systemctl restart kubelet]
undo:
  - k -n __ns__ delete deployment __app__
  - exit
  - ssh __node__ sudo systemctl disable --now containerd
