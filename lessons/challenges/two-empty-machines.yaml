minutes: 4
version: 1.37
random: by-purpose
topic: scheduling
difficulty: intermediate
requires: [pull-the-plug]
run:
  - kubectl taint nodes worker-1 worker-2 team=blue:NoSchedule
  - kubectl create deployment web --image=nginx:1.30 --replicas=2
symptom: 'size(pods) == 2 && pods.all(p, p.status.conditions.exists(c, c.reason == "Unschedulable"))'
goals:
  - ready: {of: web, count: 2}
  - serves: {kind: deploy, of: web}
  - id: scheduled
    about: cause
    trial: ['kubectl delete pods --all -n default']
    cel: 'podSpecOf(deploy["web"]).nodeName == "" && isReady(deploy["web"])'
    en: The scheduler still chooses the nodes for `web`, and new Pods need no manual change
    zh: '`web` 的节点仍由调度器选择，新建的 Pod 也无需手动修改'
  - id: control-plane-reserved
    about: side-effects
    trial: ['kubectl scale deployment web -n default --replicas=9', {wait: 5s}]
    cel: >-
      no["control-plane"].spec.taints.exists(t, t.key == "node-role.kubernetes.io/control-plane" && t.effect == "NoSchedule")
      && podsOf(deploy["web"]).all(p, p.spec.nodeName != "control-plane")
    en: The node `control-plane` stays reserved for the cluster's own components
    zh: 节点 `control-plane` 仍然只供集群自身的组件使用
repairs:
  - ['kubectl taint nodes --all team-']
  - - >-
      kubectl patch deployment web
      -p '{"spec": {"template": {"spec": {"tolerations": [{"key": "team", "value": "blue"}]}}}}'
wrong:
  said-where-to-go:
    run:
      - kubectl label nodes worker-1 worker-2 team=blue
      - >-
        kubectl patch deployment web -p '{"spec": {"template": {"spec": {"nodeSelector": {"team": "blue"}}}}}'
    misses: [ready]
    when: >-
      size(podSpecOf(deploy["web"]).nodeSelector) > 0 && !tolerates(deploy["web"], "team=blue:NoSchedule")
      && nodes.all(n, size(n.spec.taints) > 0)
    en: A node selector limits which nodes a Pod may use. It does not let the Pod ignore a taint.
    zh: 节点选择算符只是限定 Pod 可以用哪些节点，并不能让它无视污点。
  uncordoned: {run: ['kubectl uncordon worker-1 worker-2'], misses: [ready]}
  opened-the-control-plane:
    run:
      - kubectl taint node control-plane node-role.kubernetes.io/control-plane-
    misses: [control-plane-reserved]
    when: 'size(no["control-plane"].spec.taints) == 0'
    en: >-
      That taint keeps applications from slowing down the control plane. Add it again with `kubectl taint node
      control-plane node-role.kubernetes.io/control-plane:NoSchedule`, and delete your Pods on that node.
    zh: 这个污点用来防止应用拖慢控制平面。请用 `kubectl taint node control-plane node-role.kubernetes.io/control-plane:NoSchedule` 把它加回去，并删除你在该节点上的 Pod。
  tolerates-everything:
    run:
      - >-
        kubectl patch deployment web -p '{"spec": {"template": {"spec": {"tolerations": [{"operator": "Exists"}]}}}}'
    misses: [control-plane-reserved]
    when: 'tolerates(deploy["web"], "node-role.kubernetes.io/control-plane:NoSchedule") && allowsNode(deploy["web"], no["control-plane"])'
    en: The Pods now tolerate the taint of `control-plane` too, so a new one can run there. Tolerate only the workers' taint.
    zh: 现在这些 Pod 也容忍 `control-plane` 的污点，新的 Pod 可能会在那里运行。请只容忍工作节点的污点。
  only-the-pods:
    run:
      - >-
        for pod in $(kubectl get pods -l app=web -o name); do kubectl patch $pod --type=json
        -p '[{"op": "add", "path": "/spec/tolerations/-", "value": {"key": "team", "value": "blue"}}]'; done
    misses: [scheduled]
    when: '!tolerates(deploy["web"], "team=blue:NoSchedule") && podsOf(deploy["web"]).exists(p, tolerates(p, "team=blue:NoSchedule"))'
    en: Only these Pods have the toleration. A new Pod comes from the Deployment's template, so add it there.
    zh: 只有这几个 Pod 有容忍度。新的 Pod 来自 Deployment 的模板，请把容忍度加到模板里。
title:
  en: Empty nodes, Pending Pods
  zh: 节点空着，Pod 却 Pending
complaint:
  en: “Both workers are healthy and run no applications. Still, both of my `web` Pods stay `Pending`.”
  zh: “两个工作节点都很正常，上面也没有应用。可我的两个 `web` Pod 一直是 `Pending`。”
hints:
  - en: The scheduler rejected all three nodes. Its reasons are under `Events`.
    zh: 调度器排除了全部三个节点，理由写在 `Events` 里。
    look: kubectl describe pods -l app=web --show-events
  - en: A taint on a node keeps away every Pod that has no matching toleration. Look at the line `Taints`.
    zh: 节点上的污点会挡住所有没有相应容忍度的 Pod。看看 `Taints` 一行。
    look: kubectl describe node worker-1
  - en: >-
      Both workers have a taint with the key `team`. Give the Pods a toleration, or remove the taint by writing a
      minus after its key: `kubectl taint nodes NODE KEY-`.
    zh: 两个工作节点都有一个键为 `team` 的污点。可以给 Pod 加上容忍度，也可以在键后面加一个减号来移除污点：`kubectl taint nodes 节点 键-`。
mended:
  en: >-
    Both workers had the **taint** `team=blue:NoSchedule`, and the Pods had no **toleration** for it. The control
    plane node has a taint, too, which is why your Pods do not run there.

    The sign is `untolerated taint` in the Pod's events. `kubectl describe node` lists a node's taints.

    Read more: [Taints and Tolerations](https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/)
  zh: |-
    两个工作节点都有**污点** `team=blue:NoSchedule`，而 Pod 没有相应的**容忍度**。控制平面节点也有一个污点，所以你的 Pod 不会在那里运行。
    线索是 Pod 事件里的 `untolerated taint`。`kubectl describe node` 会列出节点的污点。
    延伸阅读：[污点和容忍度](https://kubernetes.io/zh-cn/docs/concepts/scheduling-eviction/taint-and-toleration/)
