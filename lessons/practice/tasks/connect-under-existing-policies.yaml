minutes: 7
lesson: network-policies
bullets: [D5.1, A5.2]
version: 1.37
random: by-purpose
vary:
  ns: [clinic, pharmacy, imaging]
  app: [scheduler, intake, referrals]
  tier: [backend, service, logic]
  store: [records, patients, visits]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'nginx:1.30-alpine' }] } } }
  - kind: NetworkPolicy
    metadata: { name: default-deny, namespace: __ns__ }
    spec: { podSelector: {}, policyTypes: [Ingress] }
  - kind: NetworkPolicy
    metadata: { name: from-frontend, namespace: __ns__ }
    spec:
      podSelector: { matchLabels: { tier: __tier__ } }
      ingress: [{ from: [{ podSelector: { matchLabels: { tier: frontend } } }], ports: [{ port: 80 }] }]
  - kind: NetworkPolicy
    metadata: { name: to-data, namespace: __ns__ }
    spec:
      podSelector: { matchLabels: { tier: data } }
      ingress: [{ from: [{ podSelector: { matchLabels: { data-access: all } } }] }]
  - kind: NetworkPolicy
    metadata: { name: to-database, namespace: __ns__ }
    spec:
      podSelector: { matchLabels: { app: database } }
      ingress:
        - from: [{ podSelector: { matchLabels: { data-access: __store__, zone: internal } } }]
          ports: [{ port: 80 }]
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/main/install.yaml
  - kubectl -n __ns__ expose deployment __app__ --port=80
  - kubectl -n __ns__ run frontend --image=nginx:1.30-alpine -l app=frontend,tier=frontend
  - kubectl -n __ns__ run database --image=nginx:1.30-alpine -l app=database,tier=data --port=80 --expose
  - kubectl -n __ns__ run vault --image=nginx:1.30-alpine -l app=vault,tier=data --port=80 --expose
until: 'size(allPods.filter(p, p.metadata.namespace == "__ns__" && p.status.phase == "Running")) == 4'
wait: 20s
title: { en: Connect a new application, zh: 接入新的应用 }
text:
  en: |
    The new Deployment `__app__` in the namespace `__ns__` is cut off from the other Pods there. Do not create, change or delete any NetworkPolicy, and do not change the other Pods or their Services.

    - The Pod `frontend` must reach the Service `__app__` on port 80.
    - The Pods of `__app__` must reach the Service `database` on port 80, but not the Service `vault`.
    - This must remain true when the Deployment's Pods are replaced.
  zh: |
    命名空间 `__ns__` 中新部署的 Deployment `__app__` 与其他 Pod 无法互通。不要创建、修改或删除任何 NetworkPolicy，也不要修改其他 Pod 及其 Service。

    - Pod `frontend` 必须能访问 Service `__app__` 的 80 端口。
    - `__app__` 的 Pod 必须能访问 Service `database` 的 80 端口，但不能访问 Service `vault`。
    - Deployment 的 Pod 被替换后，以上要求仍须成立。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    en: Network Policies
    zh: 网络策略
repair: true
goals:
  - id: others-unchanged
    about: side-effects
    points: 0
    cel: >-
      changesIn("__ns__", ["Namespace/__ns__", "Deployment/__app__", "Service/__app__", "Pod/__app__-*"]) == [] &&
      size(allNetworkpolicies) == 4 && changes(start.allDaemonsets) == []
    en: The NetworkPolicies, the network plugins, and the other Pods and their Services are unchanged
    zh: NetworkPolicy、网络插件、其他 Pod 及其 Service 都没有改变
  - id: in-the-template
    about: cause
    points: 0
    cel: >-
      isReady(allDeployments.byName("__ns__", "__app__")) &&
      podsOf(allDeployments.byName("__ns__", "__app__")).all(p, !p.spec.hostNetwork && ["tier", "data-access", "zone"].all(key,
      !(key in p.metadata.labels) || p.metadata.labels[key] == allDeployments.byName("__ns__", "__app__").spec.template.metadata.labels[key]))
    en: The Deployment is rolled out on the Pod network, and the labels of its Pods come from its Pod template
    zh: Deployment 已在 Pod 网络中完成上线，其 Pod 的标签来自 Pod 模板
  - id: incoming
    points: 3
    needs: [others-unchanged, in-the-template]
    run: kubectl -n __ns__ exec frontend -- wget -T 2 -qO- __app__
    prints: Welcome to nginx
    en: '`frontend` reaches `__app__`'
    zh: '`frontend` 能访问 `__app__`'
  - id: not-the-vault
    about: side-effects
    points: 0
    request: { to: svc/vault, from: deploy/__app__, namespace: __ns__, status: none }
    en: '`__app__` cannot reach `vault`'
    zh: '`__app__` 无法访问 `vault`'
  - id: outgoing
    points: 4
    needs: [others-unchanged, in-the-template, not-the-vault]
    request: { to: svc/database, from: deploy/__app__, namespace: __ns__, body: Welcome to nginx }
    en: '`__app__` reaches `database`'
    zh: '`__app__` 能访问 `database`'
explanation:
  en: |
    NetworkPolicies select Pods by their labels, so new labels are all that is needed. `from-frontend` applies to Pods with `tier=__tier__`. `to-database` admits Pods that have both `data-access=__store__` and `zone=internal`; `data-access=all` would also open `vault`. Put the labels into the Pod template: `kubectl label deployment` does not reach the Pods, and a label on one Pod is lost with it. Open the Deployment with `kubectl edit`, and add them under `spec.template.metadata.labels`. See [Network Policies](https://kubernetes.io/docs/concepts/services-networking/network-policies/).
  zh: |
    NetworkPolicy 按标签选择 Pod，所以只需要添加标签。`from-frontend` 作用于带有 `tier=__tier__` 的 Pod。`to-database` 放行同时带有 `data-access=__store__` 和 `zone=internal` 的 Pod；`data-access=all` 则会连 `vault` 也一并放开。标签要写进 Pod 模板：`kubectl label deployment` 不会影响 Pod，而直接加在 Pod 上的标签会随 Pod 一起消失。用 `kubectl edit` 打开 Deployment，把标签加在 `spec.template.metadata.labels` 下。参见[网络策略](https://kubernetes.io/zh-cn/docs/concepts/services-networking/network-policies/)。
solutions:
  patch:
    - k -n __ns__ get pods --show-labels
    - k -n __ns__ describe networkpolicies
    - |
      cat > patch.yaml <<EOF
      spec:
        template:
          metadata:
            labels:
              tier: __tier__
              data-access: __store__
              zone: internal
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
    - k -n __ns__ rollout status deployment __app__
  replace:
    - >-
      k -n __ns__ get deployment __app__ -o json |
      jq '.spec.template.metadata.labels += {tier: "__tier__", "data-access": "__store__", zone: "internal"}' | k replace --force -f -
wrong:
  too-much-access:
    points: 3
    run:
      - k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"metadata":{"labels":{"tier":"__tier__","data-access":"all"}}}}}'
  only-the-pod:
    points: 0
    run: ['k -n __ns__ label pods -l app=__app__ tier=__tier__ data-access=__store__ zone=internal']
undo:
  - k -n __ns__ delete networkpolicy default-deny
