minutes: 6
version: 1.37
random: by-purpose
topic: cluster
difficulty: advanced
requires: [cut-off]
run:
  - kubectl create deployment web --image=nginx:1.30 --replicas=2
  - kubectl create poddisruptionbudget web --selector=app=web --min-available=2
  - kubectl rollout status deployment web
  - kubectl drain worker-1 --ignore-daemonsets --timeout=6s
symptom: 'no["worker-1"].spec.unschedulable && pods.exists(p, p.spec.nodeName == "worker-1")'
goals:
  - id: moved-out
    cel: >-
      no["worker-1"].spec.unschedulable && size(podsOf(deploy["web"])) > 0
      && podsOf(deploy["web"]).all(p, p.spec.nodeName != "worker-1")
      && pods.all(p, p.spec.nodeName != "worker-1" || !startPodsOf(start.deploy["web"]).exists(s, s.metadata.uid == p.metadata.uid))
    holdFor: 4s
    en: '`worker-1` is cordoned, and runs no Pod of `web`'
    zh: '`worker-1` 不可调度，上面也没有 `web` 的 Pod'
  - id: always-two
    about: side-effects
    always: 'deploy["web"].status.readyReplicas >= 2'
    en: At least two `web` Pods are ready at all times
    zh: 始终至少有两个 `web` Pod 就绪
  - own-safeguard:
      if: 'poddisruptionbudgets.exists(b, selects(b.spec.selector, deploy["web"].spec.template) && (b.spec.minAvailable == 2 || b.status.desiredHealthy >= 2))'
repairs:
  - - kubectl scale deployment web --replicas=3
    - kubectl rollout status deployment web
    - kubectl drain worker-1 --ignore-daemonsets
  - ['kubectl rollout restart deployment web']
wrong:
  with-force:
    run: ['kubectl drain worker-1 --ignore-daemonsets --force --timeout=20s']
    misses: [moved-out]
    when: 'typed.exists(t, t.contains("--force"))'
    en: >-
      For `kubectl drain`, `--force` only allows removing Pods that have no owner. It does not override what blocks
      this eviction.
    zh: '`kubectl drain` 的 `--force` 只是允许移除没有属主的 Pod，绕不过阻止这次驱逐的规则。'
  tore-up-the-contract:
    run: ['kubectl delete poddisruptionbudget web', 'kubectl drain worker-1 --ignore-daemonsets']
    misses: [always-two, own-safeguard]
    when: 'size(poddisruptionbudgets) == 0'
    en: >-
      Without the PodDisruptionBudget, a drain can leave fewer than two Pods ready. Start the challenge again, and
      keep the budget.
    zh: 没有了 PodDisruptionBudget，腾空节点时就绪的 Pod 可能少于两个。请重新开始挑战，这次保留它。
  threw-it-out:
    run: ['kubectl delete pods --field-selector spec.nodeName=worker-1']
    misses: [always-two]
    when: 'typed.exists(t, t.matches("delete (pods?|po)[ /]"))'
    en: >-
      `kubectl delete` skips the check that `kubectl drain` makes. If that left fewer than two Pods ready, start the
      challenge again.
    zh: '`kubectl delete` 会跳过 `kubectl drain` 所做的检查。如果就绪的 Pod 因此少于两个，请重新开始挑战。'
  lowered-the-budget:
    run:
      - >-
        kubectl patch poddisruptionbudget web -p '{"spec": {"minAvailable": 1}}'
    misses: [moved-out, own-safeguard]
    when: 'poddisruptionbudgets.exists(b, b.status.desiredHealthy < 2)'
    en: >-
      The team needs two ready Pods at all times. Set `minAvailable` back to 2, and find a way to have a spare Pod.
    zh: 团队要求始终有两个 Pod 就绪。请把 `minAvailable` 改回 2，再想办法多出一个 Pod。
title:
  en: The drain never finishes
  zh: 节点总是排不空
complaint:
  en: >-
    “`worker-1` needs maintenance today, so I ran `kubectl drain`. One Pod will not leave. Please empty the node,
    and keep two `web` Pods ready at all times.”
  zh: “`worker-1` 今天要维护，我执行了 `kubectl drain`，可有一个 Pod 就是不走。请清空这个节点，同时保证始终有两个 `web` Pod 就绪。”
hints:
  - en: Run the drain again, and read the error.
    zh: 再腾空一次，看看报了什么错。
    look: kubectl drain worker-1 --ignore-daemonsets --timeout=10s
  - en: >-
      A PodDisruptionBudget says how many Pods must stay available during a drain. Look at `MIN AVAILABLE` and
      `ALLOWED DISRUPTIONS`.
    zh: PodDisruptionBudget（Pod 干扰预算）规定了腾空节点时至少要有多少个 Pod 可用。看看 `MIN AVAILABLE` 和 `ALLOWED DISRUPTIONS`。
    look: kubectl get poddisruptionbudgets
  - en: >-
      Two Pods must stay available, and there are only two. Scale `web` to three replicas, wait until all are ready,
      and drain the node again.
    zh: 必须有两个 Pod 可用，而现在一共只有两个。请把 `web` 扩容到三个副本，等它们都就绪后再腾空节点。
mended:
  en: >-
    A **PodDisruptionBudget** required two available Pods, and the Deployment had exactly two, so the API server
    refused every eviction. With a third Pod on another node, one could leave.

    When a drain does not finish, run `kubectl get poddisruptionbudgets`, and look for 0 under `ALLOWED
    DISRUPTIONS`.

    Read more: [Disruptions](https://kubernetes.io/docs/concepts/workloads/pods/disruptions/)
  zh: |-
    **PodDisruptionBudget** 要求两个 Pod 可用，而 Deployment 正好只有两个，所以 API 服务器拒绝了每一次驱逐。别的节点上有了第三个 Pod，这一个才能离开。
    节点排不空时，执行 `kubectl get poddisruptionbudgets`，看看 `ALLOWED DISRUPTIONS` 是不是 0。
    延伸阅读：[干扰](https://kubernetes.io/zh-cn/docs/concepts/workloads/pods/disruptions/)
