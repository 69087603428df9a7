minutes: 6
version: 1.37
random: by-purpose
topic: workloads
difficulty: intermediate
requires: [security-contexts]
bullets: [D4.2, A3.5]
run:
  - kubectl create deployment web --image=nginx:1.30 --replicas=2
  - kubectl rollout status deployment web
  - kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
  - >-
    kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.31","securityContext":{"capabilities":{"add":["NET_ADMIN"]}}}]}}}}'
symptom: 'deploy["web"].status.conditions.exists(c, c.type == "ReplicaFailure") && deploy["web"].status.readyReplicas == 2'
wait: 25s
goals:
  - id: updated
    cel: >-
      deploy["web"].spec.template.spec.containers[0].image == "nginx:1.31" && deploy["web"].status.observedGeneration == deploy["web"].metadata.generation
      && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2
    en: Both Pods of `web` run `nginx:1.31`
    zh: '`web` 的两个 Pod 都运行 `nginx:1.31`'
  - intact: {}
  - new-pods-work: {of: web}
repairs:
  - - >-
      kubectl patch deployment web --type=json -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/securityContext"}]'
wrong:
  restarted:
    run: ['kubectl rollout restart deployment web']
    misses: [updated]
    when: 'typed.exists(t, t.contains("rollout restart"))'
    en: A restart uses the same Pod template, so it does not fix a problem there. Did kubectl print a warning?
    zh: 重启用的还是同一个 Pod 模板，解决不了模板里的问题。kubectl 有没有输出警告？
  removed-the-label:
    run: ['kubectl label namespace default pod-security.kubernetes.io/enforce-', 'kubectl rollout restart deployment web']
    misses: [intact]
    when: >-
      !("pod-security.kubernetes.io/enforce" in ns["default"].metadata.labels)
      || ns["default"].metadata.labels["pod-security.kubernetes.io/enforce"] == "privileged"
    en: Now anyone can start privileged Pods here. Set the label to `baseline` again. A web server does not need that privilege.
    zh: 现在任何人都能在这里启动特权 Pod 了。请把标签改回 `baseline`，网页服务器并不需要那项特权。
  lifted-for-a-moment:
    run:
      - kubectl label namespace default pod-security.kubernetes.io/enforce-
      - kubectl rollout restart deployment web
      - kubectl rollout status deployment web
      - kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
    misses: [new-pods-work]
    when: >-
      ns["default"].metadata.labels["pod-security.kubernetes.io/enforce"] == "baseline"
      && podsOf(deploy["web"]).exists(p, "NET_ADMIN" in securityContextOf(p).capabilities.add)
    en: These Pods keep running, but the API server will refuse their replacements. Correct the Pod template.
    zh: 这些 Pod 会继续运行，但 API 服务器会拒绝用来替换它们的新 Pod。请修正 Pod 模板。
title: {en: The update does not arrive, zh: 更新迟迟不生效}
complaint:
  en: >-
    “I updated `web` to `nginx:1.31`, with a few lines that I found online. All Pods look healthy, but they still run
    the old version.”
  zh: “我把 `web` 更新到了 `nginx:1.31`，还加了几行网上找来的配置。所有 Pod 看起来都正常，可运行的还是旧版本。”
hints:
  - en: No Pod is failing, because no new Pod exists. Which object should create them?
    zh: 没有 Pod 报错，因为新的 Pod 根本不存在。本该由哪个对象来创建它们？
    look: kubectl get replicasets -o wide
  - en: The new ReplicaSet wants a Pod and has none. Its events say why.
    zh: 新的 ReplicaSet 需要一个 Pod，却一个也没有。原因写在它的事件里。
    look: kubectl get events --field-selector type=Warning
  - en: This namespace does not allow the capability `NET_ADMIN`, and nginx does not need it. Remove it from the Pod template.
    zh: 这个命名空间不允许 `NET_ADMIN` 权能，nginx 也用不到它。请把它从 Pod 模板中删掉。
    look: kubectl edit deployment web
mended:
  en: >-
    The new Pod template added the **Linux capability** `NET_ADMIN`. The namespace enforces the `baseline` level of the
    **Pod Security Standards**, so the API server refused each new Pod. It accepted the Deployment with only a warning.

    When Pods are missing, read the events of their ReplicaSet.

    Read more: [Pod Security Admission](https://kubernetes.io/docs/concepts/security/pod-security-admission/)
  zh: |-
    新的 Pod 模板添加了 **Linux 权能** `NET_ADMIN`，而命名空间强制执行 **Pod 安全性标准**的 `baseline` 级别，所以 API 服务器拒绝了每一个新 Pod。对 Deployment 本身，它只给出警告就接受了。
    Pod 没有出现时，请查看它的 ReplicaSet 的事件。
    延伸阅读：[Pod 安全性准入](https://kubernetes.io/zh-cn/docs/concepts/security/pod-security-admission/)
