minutes: 1
lesson: not-ready
bullets: [A4.3]
version: 1.37
random: by-purpose
vary:
  name: [lab, demo, staging, training]
title:
  en: Fetch the administrator's kubeconfig
  zh: 获取管理员的 kubeconfig
text:
  en: kubeadm wrote a kubeconfig for the administrator on the machine `control-plane`. Copy it to `~/__name__.conf` on your laptop.
  zh: kubeadm 在机器 `control-plane` 上为管理员生成了一个 kubeconfig。把它复制到笔记本电脑的 `~/__name__.conf`。
wait: 6s
goals:
  - id: works
    points: 1
    run: kubectl --kubeconfig ~/__name__.conf auth can-i '*' '*'
    en: With `--kubeconfig ~/__name__.conf`, kubectl may do everything in the cluster
    zh: 使用 `--kubeconfig ~/__name__.conf` 时，kubectl 在集群中拥有全部权限
explanation:
  en: The file is `/etc/kubernetes/admin.conf`. The other kubeconfigs beside it, such as `kubelet.conf`, belong to components and have fewer rights.
  zh: 这个文件是 `/etc/kubernetes/admin.conf`。同一目录下的 `kubelet.conf` 等 kubeconfig 属于各个组件，权限较少。
solutions:
  scp:
    - scp control-plane:/etc/kubernetes/admin.conf ~/__name__.conf
  ssh:
    - ssh control-plane cat /etc/kubernetes/admin.conf > ~/__name__.conf
wrong:
  scheduler:
    points: 0
    run:
      - scp control-plane:/etc/kubernetes/scheduler.conf ~/__name__.conf
undo:
  - rm ~/__name__.conf
