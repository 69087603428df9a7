title:
  en: The Service __place__ also selected a test Pod
  zh: Service __place__ 把一个测试 Pod 也选中了
lesson: canary-and-blue-green
challenge: sometimes-the-wrong-page
break:
  - kubectl run preview --image=kubarium/shop:2.0 --labels=app=__place__,track=test --env=NAME=__place__ --env=UPSTREAMS=http://test-db
fixed: >-
  __deployment__.exists(d, __service__.exists(s, selects(s.spec.selector, d.spec.template)
  && podsSelectedBy(s).all(p, p.metadata.name != "preview")))
allow: [network-policy Pod/preview]
repair:
  - kubectl label pod preview app-
repairs:
  deleted:
    - kubectl delete pod preview
hints:
  - en: Only some requests for `__path__` fail. That often means that the Pods behind one Service differ.
    zh: >-
      `__path__` 的请求只有一部分失败。这往往说明同一个 Service 后面的 Pod 不一样。
    look: kubectl get endpointslices
  - en: Which Pods does the Service `__place__` select? Do they all belong to its Deployment?
    zh: Service `__place__` 选中了哪些 Pod？它们都属于对应的 Deployment 吗？
    look: kubectl get pods -l app=__place__ --show-labels
  - en: The Pod `preview` is a test, but it gets real requests. Remove its `app` label, or delete it.
    zh: Pod `preview` 只用于测试，却收到了真实请求。请去掉它的 `app` 标签，或者删除它。
    look: kubectl logs preview --tail=5
explanation:
  en: |-
    A developer started a test Pod with the **label** `app=__place__`. A Service selects every Pod with matching labels, whoever created it. The test could not reach its database, so its share of the requests failed.
    When a page fails only sometimes, list the Pods with the Service's selector, and read the log of each.
  zh: |-
    开发人员启动了一个带有**标签** `app=__place__` 的测试 Pod。只要标签匹配，Service 就会选中，不管 Pod 是谁创建的。这个测试 Pod 连不上数据库，分给它的请求就都失败了。
    页面时好时坏时，请用 Service 的选择算符列出 Pod，再逐个查看日志。
