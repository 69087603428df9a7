minutes: 8
lesson: repair-the-control-plane
bullets: [A2.2, A2.5]
version: 1.37
random: by-purpose
vary:
  ns: [tickets, booking, parcels]
  app: [search, tracker, pricing]
  replicas: { from: 3, to: 4 }
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'nginx:1.30' }] } } }
run:
  - kubectl -n __ns__ rollout status deployment __app__
  - kubectl -n kube-system get configmap kube-proxy -o yaml | sed s,kube-proxy/kubeconfig.conf,kube-proxy/kubeconfig, | kubectl replace -f -
  - kubectl -n kube-system delete pods -l k8s-app=kube-proxy
  - ssh control-plane sed -i s/tokencleaner/tokencleaner,-replicaset-controller/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  - sleep 30
  - kubectl -n __ns__ scale deployment __app__ --replicas=__replicas__
  - kubectl -n __ns__ expose deployment __app__ --port=80
  - kubectl -n __ns__ run client --image=busybox:1.36 -- sleep infinity
  - kubectl -n __ns__ wait pod client --for=condition=Ready
title: { en: Two failures after a cluster change, zh: 集群变更后的两个故障 }
text:
  en: |
    The cluster's components were reconfigured last night. Since then, the Deployment `__app__` in the namespace `__ns__` does not scale, and the Pod `client` cannot reach the new Service `__app__`. The objects in that namespace are correct: do not change them.

    - The Deployment must have __replicas__ ready replicas.
    - The Service's ClusterIP must answer on port 80 from every node.
  zh: |
    昨晚有人调整了集群组件的配置。此后，命名空间 `__ns__` 中的 Deployment `__app__` 无法扩容，Pod `client` 也访问不了新建的 Service `__app__`。该命名空间中的对象本身没有问题，不要修改它们。

    - Deployment 必须有 __replicas__ 个就绪的副本。
    - 从每个节点访问该 Service 的 ClusterIP 的 80 端口，都必须有响应。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-cluster/
    en: Troubleshooting Clusters
    zh: 集群故障排查
  - url: https://kubernetes.io/docs/concepts/overview/components/
    en: Kubernetes Components
    zh: Kubernetes 组件
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
    en: Debug Services
    zh: 调试 Service
repair: true
goals:
  - id: deployment-kept
    about: side-effects
    points: 0
    cel: changes(start.allDeployments.byName("__ns__", "__app__"), ["metadata"]) == []
    en: The Deployment `__app__` is unchanged
    zh: Deployment `__app__` 没有改动
  - id: scaled
    points: 3
    needs: [deployment-kept]
    cel: isReady(allDeployments.byName("__ns__", "__app__"), __replicas__) && size(podsOf(allDeployments.byName("__ns__", "__app__"))) == __replicas__
    en: The Deployment `__app__` has __replicas__ ready replicas
    zh: Deployment `__app__` 有 __replicas__ 个就绪的副本
  - id: rest-kept
    about: side-effects
    points: 0
    cel: changesIn("__ns__", ["metadata", "Deployment/__app__"]) == []
    en: The Service and the Pod `client` are unchanged
    zh: Service 和 Pod `client` 都没有改动
  - id: proxied
    about: cause
    points: 0
    lesson: nobody-lives-here
    cel: isReady(allDaemonsets.byName("kube-system", "kube-proxy"), 3)
    en: kube-proxy is ready on all three nodes
    zh: 三个节点上的 kube-proxy 都已就绪
  - id: answers
    points: 3
    needs: [rest-kept, proxied]
    lesson: nobody-lives-here
    run: |
      ip=$(kubectl -n __ns__ get service __app__ -o jsonpath='{.spec.clusterIP}')
      for node in control-plane worker-1 worker-2; do echo $node: $(ssh $node "curl -s -m 2 -o /dev/null -w '%{http_code}' $ip"); done
    values:
      control-plane: '200'
      worker-1: '200'
      worker-2: '200'
    en: The Service's ClusterIP answers with status 200 from all three nodes
    zh: 从三个节点访问 Service 的 ClusterIP，都返回状态码 200
explanation:
  en: |
    The ReplicaSet wanted more Pods but had no new events, so nothing was acting on it: `--controllers` in the controller manager's manifest turned off `replicaset-controller`. A component can be `Running` and still be wrong. Separately, kube-proxy crashed on every node, because its ConfigMap named a kubeconfig file that does not exist. Old Services kept working, since their rules were still in the kernel. After you fix a ConfigMap, restart the Pods instead of waiting for the next retry. Open the manifest with `sudo vim`, and the ConfigMap with `kubectl edit`. See [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#is-the-kube-proxy-working).
  zh: |
    ReplicaSet 需要更多 Pod，却没有新的事件，说明没有控制器在处理它：控制器管理器清单中的 `--controllers` 关闭了 `replicaset-controller`。组件处于 `Running` 状态并不代表配置正确。另一方面，kube-proxy 的 ConfigMap 指向了不存在的 kubeconfig 文件，所以它在每个节点上都崩溃了。旧的 Service 仍然可用，因为它们的规则还留在内核中。修改 ConfigMap 后应重启 Pod，不必等待下一次重试。清单用 `sudo vim` 修改，ConfigMap 用 `kubectl edit` 修改。参见[调试 Service](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-service/#is-the-kube-proxy-working)。
solutions:
  edit:
    - k -n __ns__ get replicasets; k -n kube-system get pods
    - sudo grep -e --controllers /etc/kubernetes/manifests/kube-controller-manager.yaml
    - |
      sudo vim /etc/kubernetes/manifests/kube-controller-manager.yaml
      :%s/,-replicaset-controller//
      :wq
    - k -n kube-system logs daemonset/kube-proxy
    - |
      k -n kube-system edit configmap kube-proxy
      :%s#kube-proxy/kubeconfig$#kube-proxy/kubeconfig.conf#
      :wq
    - k -n kube-system rollout restart daemonset kube-proxy
  kubeadm:
    - sudo kubeadm init phase control-plane controller-manager --pod-network-cidr=10.244.0.0/16
    - sudo kubeadm init phase addon kube-proxy --pod-network-cidr=10.244.0.0/16
    - k -n kube-system delete pods -l k8s-app=kube-proxy
wrong:
  only-restarted:
    points: 0
    run:
      - k -n kube-system delete pods -l k8s-app=kube-proxy
      - k -n __ns__ rollout restart deployment __app__
  only-the-controller-manager:
    points: 3
    run: ['sudo sed -i s/,-replicaset-controller// /etc/kubernetes/manifests/kube-controller-manager.yaml']
  only-kube-proxy:
    points: 3
    run:
      - sudo kubeadm init phase addon kube-proxy --pod-network-cidr=10.244.0.0/16
      - k -n kube-system delete pods -l k8s-app=kube-proxy
undo:
  - k -n __ns__ delete deployment,service __app__
