minutes: 2
lesson: crds-and-operators
bullets: [A4.8, D4.1]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  n: {from: 2, to: 5}
  api: [{kind: Cache, plural: caches}, {kind: Queue, plural: queues}]
apply:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: __api.plural__.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: __api.kind__, plural: __api.plural__}
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties: {spec: {type: object, properties: {size: {type: integer}}}}
run:
  - kubectl wait --for=condition=Established crd/__api.plural__.example.com
  - echo '{"apiVersion":"example.com/v1","kind":"__api.kind__","metadata":{"name":"__app__"},"spec":{"size":1}}' | kubectl create -f -
title:
  en: Change a custom resource
  zh: 修改定制资源
text:
  en: The cluster has one custom resource, in the API group `example.com`. Find it, and set its `spec.size` to __n__.
  zh: 集群中有一个属于 API 组 `example.com` 的定制资源。找到它，把它的 `spec.size` 设为 __n__。
wait: 15s
goals:
  - id: size
    points: 1
    assert:
      apiVersion: example.com/v1
      kind: __api.kind__
      metadata: {name: __app__}
      spec: {size: __n__}
    en: The __api.kind__ `__app__` has the size __n__
    zh: __api.kind__ `__app__` 的 size 是 __n__
explanation:
  en: '`kubectl get crds` lists the custom kinds. `kubectl get` and `kubectl edit` then work on them as on any built-in kind.'
  zh: '`kubectl get crds` 列出定制的资源类别。之后就可以像对待内置类别一样，对它们使用 `kubectl get` 和 `kubectl edit`。'
solutions:
  patch:
    - kubectl get crds
    - kubectl get __api.plural__
    - kubectl patch __api.plural__ __app__ --type=merge -p '{"spec":{"size":__n__}}'
  replace:
    - "kubectl get __api.plural__ __app__ -o yaml | sed 's/size: 1/size: __n__/' | kubectl replace -f -"
wrong:
  label:
    points: 0
    run:
      - kubectl label __api.plural__ __app__ size=__n__
undo:
  - "kubectl get __api.plural__ __app__ -o yaml | sed 's/size: __n__/size: 1/' | kubectl replace -f -"
