minutes: 2
lesson: pull-the-plug
bullets: [A3.4]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  seconds: [20, 30, 45, 60]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec:
      template:
        spec:
          tolerations:
            - key: node.kubernetes.io/not-ready
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 300
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 300
          containers: [{image: nginx:1.30}]
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Replace Pods sooner after a node fails
  zh: 节点故障后更快地替换 Pod
text:
  en: Change the Deployment `__app__` so that its Pods are evicted __seconds__ seconds after their node is marked as unreachable.
  zh: 修改 Deployment `__app__`，使它的 Pod 在所在节点被标记为不可达 __seconds__ 秒后被驱逐。
wait: 15s
goals:
  - id: toleration
    points: 1
    cel: >-
      podSpecOf(deploy["__app__"]).tolerations.filter(t, t.key in ["", "node.kubernetes.io/unreachable"] &&
      t.value == "" && t.effect in ["", "NoExecute"])[0].tolerationSeconds == __seconds__ &&
      isReady(deploy["__app__"])
    en: '`__app__` is rolled out, and its first toleration for `node.kubernetes.io/unreachable` lasts __seconds__ seconds'
    zh: '`__app__` 已完成上线，且第一个匹配 `node.kubernetes.io/unreachable` 的容忍度时长为 __seconds__ 秒'
explanation:
  en: '`tolerationSeconds` says how long a Pod stays on a node that has the taint, here `node.kubernetes.io/unreachable`. Change it in the Pod template with `kubectl edit deployment NAME` (the solution uses `sed` instead of an editor).'
  zh: '`tolerationSeconds` 决定节点带上污点后 Pod 还能停留多久，这里的污点是 `node.kubernetes.io/unreachable`。用 `kubectl edit deployment NAME` 在 Pod 模板中修改它（参考解法用 `sed` 代替编辑器）。'
solutions:
  replace:
    - "kubectl get deployment __app__ -o yaml | sed 's/tolerationSeconds: 300/tolerationSeconds: __seconds__/' | kubectl replace -f -"
  patch:
    - kubectl patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations/1/tolerationSeconds","value":__seconds__}]'
wrong:
  other-taint:
    points: 0
    run:
      - kubectl patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations/0/tolerationSeconds","value":__seconds__}]'
undo:
  - kubectl rollout undo deployment/__app__
