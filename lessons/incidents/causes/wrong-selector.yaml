title:
  en: The selector of the Service __place__ matched no Pod
  zh: Service __place__ 的选择算符没有匹配任何 Pod
lesson: nobody-lives-here
challenge: an-empty-house
break:
  - kubectl set selector service __place__ app=__place__,track=stable
fixed: >-
  __deployment__.exists(d, __service__.exists(s, selects(s.spec.selector, d.spec.template)))
repair:
  - kubectl set selector service __place__ app=__place__
repairs:
  labelled-template:
    - kubectl patch deployment __place__ -p '{"spec":{"template":{"metadata":{"labels":{"track":"stable"}}}}}'
wrong:
  labelled-pods:
    - kubectl label pods -l app=__place__ track=stable
hints:
  - en: Request a failing page yourself. Who answers, and with which error?
    zh: 自己请求一次出错的页面。是谁在响应？报的是什么错？
    look: curl -m 5 shop.example.com:30080__path__
  - en: A Service forwards connections to its endpoints. Does each Service have some?
    zh: Service 把连接转发给它的端点。每个 Service 都有端点吗？
    look: kubectl get endpointslices
  - en: The Service `__place__` selects a label that its Pods do not have. Make the selector match the Pods.
    zh: Service `__place__` 要求的标签中，有一个是 Pod 没有的。请让选择算符与 Pod 匹配。
    look: kubectl get services,pods -o wide --show-labels
explanation:
  en: |-
    To prepare a canary release, a colleague added `track=stable` to the **selector** of `__place__`, but not to its Pods. A Pod must have every label of a selector. Labelling only the running Pods helps until they are replaced.
    The Pods were ready, but `kubectl get endpointslices` showed no endpoints. In that case, compare the selector with the Pods' labels.
  zh: |-
    为了准备金丝雀发布，同事给 `__place__` 的**选择算符**加上了 `track=stable`，却没有给 Pod 添加该标签。Pod 必须带有选择算符里的每一个标签。如果只给现有的 Pod 添加标签，它们被替换后故障还会重现。
    Pod 是就绪的，`kubectl get endpointslices` 却没有显示端点。遇到这种情况，就对比选择算符和 Pod 的标签。
