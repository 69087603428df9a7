minutes: 7
lesson: repair-the-control-plane
bullets: [A2.1]
host: __node__
version: 1.37
random: by-purpose
vary:
  node: [worker-1, worker-2]
  path: [pki/kubelet-ca.crt, ca.crt, pki/ca.pem]
run:
  - kubectl cordon __node__
  - ssh __node__ "sed -i s,pki/ca.crt,__path__, /var/lib/kubelet/config.yaml; systemctl disable kubelet; systemctl restart kubelet"
until: 'no["__node__"].status.conditions.exists(c, c.type == "Ready" && c.status != "True")'
title: { en: Bring a worker back into service, zh: 让工作节点恢复服务 }
text:
  en: |
    The node `__node__` has been `NotReady` since its maintenance. kubectl is not configured on that node; to use it, run `exit` and then `ssh control-plane`.

    - Make the node `Ready`, without weakening any security setting.
    - It must accept new Pods.
    - It must come back by itself after a reboot.
  zh: |
    节点 `__node__` 自维护之后一直处于 `NotReady` 状态。该节点上没有配置 kubectl；需要使用时，请先执行 `exit`，再执行 `ssh control-plane`。

    - 让节点恢复为 `Ready`，不得削弱任何安全设置。
    - 节点必须能接收新的 Pod。
    - 节点重启后必须能自行恢复。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-cluster/
    en: Troubleshooting Clusters
    zh: 集群故障排查
  - url: https://kubernetes.io/docs/concepts/architecture/nodes/
    en: Nodes
    zh: 节点
wait: 30s
repair: true
goals:
  - id: still-secure
    about: side-effects
    points: 0
    # Flags and drop-in files also configure the kubelet, so this reads its effective configuration.
    run: |
      config=$(kubectl get --raw /api/v1/nodes/__node__/proxy/configz --request-timeout=5s) || exit
      echo "$config" | jq -r '.kubeletconfig | "authentication.anonymous.enabled: \(.authentication.anonymous.enabled)", "authorization.mode: \(.authorization.mode)", "readOnlyPort: \(.readOnlyPort // 0)"'
      file=$(echo "$config" | jq -r .kubeletconfig.authentication.x509.clientCAFile)
      if [ "$(ssh __node__ "cat '$file'")" = "$(ssh control-plane cat /etc/kubernetes/pki/ca.crt)" ]; then echo clientCAFile: the cluster CA; else echo "clientCAFile: $file"; fi
    values:
      authentication.anonymous.enabled: 'false'
      authorization.mode: 'Webhook'
      readOnlyPort: '0'
      clientCAFile: 'the cluster CA'
    en: The kubelet runs with the cluster's CA as its `clientCAFile`, refuses anonymous requests, and uses `Webhook` authorization
    zh: kubelet 正在运行，其 `clientCAFile` 是集群的 CA，拒绝匿名请求，并使用 `Webhook` 鉴权
  - id: ready
    points: 4
    needs: [still-secure]
    cel: 'no["__node__"].status.conditions.filter(c, c.type == "Ready")[0].status == "True"'
    en: The node `__node__` is `Ready`
    zh: 节点 `__node__` 处于 `Ready` 状态
  - id: schedulable
    points: 1
    needs: [ready]
    assert: { kind: Node, metadata: { name: __node__ }, spec: { unschedulable: false, taints: [] } }
    en: The node is not cordoned and has no taints
    zh: 节点未被封锁，也没有污点
  - id: survives-a-reboot
    about: cause
    points: 2
    needs: [ready]
    run: |
      settings() { kubectl get --raw /api/v1/nodes/__node__/proxy/configz --request-timeout=5s | jq -c '.kubeletconfig | {anonymous: .authentication.anonymous.enabled, mode: .authorization.mode, readOnlyPort: (.readOnlyPort // 0), hasClientCA: (.authentication.x509.clientCAFile != null)}' | grep . || echo unreadable; }
      echo "wanted security settings: $(settings)"
      ssh __node__ "systemctl is-active kubelet && reboot" > /dev/null 2>&1; sleep 40
      for unit in containerd kubelet; do echo $unit: $(ssh __node__ systemctl is-active $unit); done
      echo "security settings: $(settings)"
    values:
      containerd: 'active'
      kubelet: 'active'
      security settings: '$wanted'
    en: After a reboot, the kubelet and containerd run again, and the kubelet keeps its security settings
    zh: 节点重启后，kubelet 和 containerd 会重新运行，且 kubelet 的安全设置不变
explanation:
  en: |
    The kubelet exited at every start, because `clientCAFile` in `/var/lib/kubelet/config.yaml` named a file that does not exist.
    For a `NotReady` node, begin with `systemctl status kubelet` and `sudo journalctl -u kubelet` on that node.
    Fix the path with `sudo vim`, and restart the kubelet.
    The status also shows that the unit is `disabled`, so it would not start at boot.
    Finally, `kubectl get nodes` shows that the node is still cordoned.
    See [Troubleshooting Clusters](https://kubernetes.io/docs/tasks/debug/debug-cluster/).
  zh: |
    `/var/lib/kubelet/config.yaml` 中的 `clientCAFile` 指向一个不存在的文件，所以 kubelet 每次启动都会退出。遇到 `NotReady` 的节点，先在该节点上运行 `systemctl status kubelet` 和 `sudo journalctl -u kubelet`。用 `sudo vim` 改正路径，再重启 kubelet。状态中还显示该服务为 `disabled`，开机时不会启动。最后，`kubectl get nodes` 显示节点仍处于封锁状态。参见[集群故障排查](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-cluster/)。
solutions:
  correct-the-path:
    - systemctl status kubelet --no-pager
    - sudo journalctl -u kubelet -n 5 --no-pager
    - ls /etc/kubernetes/pki
    - |
      sudo vim /var/lib/kubelet/config.yaml
      :%s#clientCAFile: .*#clientCAFile: /etc/kubernetes/pki/ca.crt#
      :wq
    - sudo systemctl enable kubelet
    - sudo systemctl restart kubelet
    - exit
    - ssh control-plane
    - k uncordon __node__
  provide-the-file:
    - sudo cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/__path__; sudo systemctl enable --now kubelet
    - exit
    - ssh control-plane
    - k patch node __node__ -p '{"spec":{"unschedulable":false}}'
wrong:
  only-restarted:
    points: 4
    run:
      - sudo sed -i s,/__path__,/pki/ca.crt, /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet
  setting-removed:
    points: 0
    run:
      - sudo sed -i /clientCAFile/d /var/lib/kubelet/config.yaml; sudo systemctl enable kubelet; sudo systemctl restart kubelet
      - exit
      - ssh control-plane
      - k uncordon __node__
  own-certificate:
    points: 0
    run:
      - sudo sed -i s,/etc/kubernetes/__path__,/var/lib/kubelet/pki/kubelet.crt, /var/lib/kubelet/config.yaml; sudo systemctl enable --now kubelet
      - exit
      - ssh control-plane
      - k uncordon __node__
  weakened-on-disk:
    points: 5
    run:
      - sudo sed -i s,/__path__,/pki/ca.crt, /var/lib/kubelet/config.yaml; sudo systemctl enable kubelet; sudo systemctl restart kubelet
      - { wait: 10s }
      - sudo sed -i s/Webhook/AlwaysAllow/ /var/lib/kubelet/config.yaml
      - exit
      - ssh control-plane
      - k uncordon __node__
undo:
  - exit
  - ssh __node__ sudo systemctl disable --now kubelet
  - { wait: 40s }
