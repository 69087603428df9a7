minutes: 2
lesson: repair-the-control-plane
bullets: [A2.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  typo: [schedular, sheduler, scheduler-old]
host: control-plane
run:
  - ssh control-plane sed -i s,--kubeconfig=/etc/kubernetes/scheduler,--kubeconfig=/etc/kubernetes/__typo__, /etc/kubernetes/manifests/kube-scheduler.yaml
  - until kubectl -n kube-system get pod kube-scheduler-control-plane -o yaml | grep -q __typo__; do sleep 2; done
  - kubectl run __app__ --image=nginx:1.30
title:
  en: Repair a control plane component
  zh: 修复控制平面组件
text:
  en: The Pod `__app__` stays `Pending`, and has no events. Repair the component of the control plane that has failed.
  zh: Pod `__app__` 一直处于 `Pending` 状态，而且没有任何事件。请修复出故障的控制平面组件。
wait: 45s
goals:
  - id: scheduler
    points: 1
    cel: >-
      isReady(allPods.byName("kube-system", "kube-scheduler-control-plane")) &&
      !pods.exists(p, p.metadata.name == "__app__" && p.spec.nodeName == "")
    en: The component that assigns Pods to nodes is ready, and `__app__` no longer waits for it
    zh: 负责把 Pod 分配到节点的组件已就绪，`__app__` 不再等待分配
explanation:
  en: A Pending Pod without events has not been seen by the scheduler. The log of `kube-scheduler-control-plane` names a file that does not exist. Correct `--kubeconfig` in `/etc/kubernetes/manifests/kube-scheduler.yaml`, and the kubelet starts the static Pod again.
  zh: Pod 处于 Pending 状态却没有事件，说明调度器还没有处理过它。`kube-scheduler-control-plane` 的日志指出了一个不存在的文件。改正 `/etc/kubernetes/manifests/kube-scheduler.yaml` 中的 `--kubeconfig` 后，kubelet 会重新启动这个静态 Pod。
solutions:
  edit:
    - kubectl -n kube-system get pods
    - kubectl -n kube-system logs kube-scheduler-control-plane
    - sed -i s/__typo__.conf/scheduler.conf/ /etc/kubernetes/manifests/kube-scheduler.yaml
  kubeadm:
    - kubeadm init phase control-plane scheduler
wrong:
  deleted:
    points: 0
    run:
      - kubectl -n kube-system delete pod kube-scheduler-control-plane
undo:
  - rm /etc/kubernetes/manifests/kube-scheduler.yaml
