title:
  en: kube-proxy was down, so the Service __place__ led to a deleted Pod
  zh: kube-proxy 停止了工作，Service __place__ 仍指向已删除的 Pod
lesson: nobody-lives-here
challenge: new-service-does-not-answer
break:
  - kubectl get daemonset kube-proxy -n kube-system -o yaml | sed s,/config.conf,/config.yaml, | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-proxy
  - kubectl delete pods -l app=__place__
release: {of: daemonset/kube-proxy -n kube-system, note: tidy up file names}
fixed: >-
  allDaemonsets.exists(d, containerOf(d).image.contains("kube-proxy") && isReady(d, size(nodes)))
repair:
  - kubectl get daemonset kube-proxy -n kube-system -o yaml | sed s,/config.yaml,/config.conf, | kubectl replace -f -
repairs:
  first-revision:
    - kubectl rollout undo daemonset kube-proxy -n kube-system --to-revision=1
wrong:
  headless-service:
    - kubectl delete service __place__
    - kubectl expose deployment __place__ --port=8080 --cluster-ip=None
    - kubectl get configmap settings -o yaml | sed s,//__place__,//__place__:8080, | kubectl replace -f -
    - kubectl rollout restart deployment web
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: The new Pod of `__place__` answers at its own address, but not at its Service's. Which component connects the two?
    zh: >-
      `__place__` 的新 Pod 用自己的地址能访问，用 Service 的地址却不行。是哪个组件把两者连起来的？
    look: kubectl get pods -n kube-system
  - en: kube-proxy crashes, because its DaemonSet names a file that does not exist. The file in its ConfigMap is `config.conf`. Correct the path in the DaemonSet.
    zh: kube-proxy 不断崩溃，因为它的 DaemonSet 指定了一个不存在的文件。它的 ConfigMap 里的文件叫 `config.conf`，请在 DaemonSet 里改正路径。
    look: kubectl logs -n kube-system daemonset/kube-proxy
explanation:
  en: |-
    **kube-proxy** crashed on every node, because of a wrong path in its DaemonSet. Its old rules kept working until the Pod of `__place__` was replaced, and got a new address.
    The Service had the right endpoint, and the Pod answered directly. `kubectl get pods -A` showed the crashes.
  zh: |-
    DaemonSet 里的路径写错了，每个节点上的 **kube-proxy** 都崩溃了。旧规则仍然有效，直到 `__place__` 的 Pod 被替换，换了新地址。
    Service 的端点是对的，直接访问 Pod 也正常。`kubectl get pods -A` 能看到 kube-proxy 反复崩溃。
