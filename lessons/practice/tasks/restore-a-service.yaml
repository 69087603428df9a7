minutes: 7
lesson: nobody-lives-here
bullets: [A2.5, A5.3]
version: 1.37
random: by-purpose
vary:
  ns: [travel, rentals, events]
  app: [pricing, ratings, offers]
  port: ['8081', '8090', '9000']
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 2
      selector: { matchLabels: { app: __app__, track: stable } }
      template:
        metadata: { labels: { app: __app__, track: stable } }
        spec:
          containers:
            - name: server
              image: hashicorp/http-echo
              args: ['-listen=:__port__', '-text=__app__ is up']
              ports: [{ containerPort: 8080 }]
  - kind: Deployment
    metadata: { name: sandbox, namespace: __ns__ }
    spec:
      selector: { matchLabels: { app: __app__, track: test } }
      template:
        metadata: { labels: { app: __app__, track: test } }
        spec:
          containers: [{ name: server, image: hashicorp/http-echo, args: ['-listen=:__port__', '-text=test data'] }]
  - kind: Service
    metadata: { name: __app__, namespace: __ns__ }
    spec: { selector: { app: __app__, release: stable }, ports: [{ port: 80, targetPort: 8080 }] }
run:
  - kubectl -n __ns__ run client --image=busybox:1.36 -- sleep infinity
until: 'size(allPods.filter(p, p.metadata.namespace == "__ns__" && p.status.phase == "Running")) == 4'
title: { en: A Service does not answer, zh: Service 没有响应 }
text:
  en: |
    In the namespace `__ns__`, the Pod `client` gets no answer from `http://__app__`.

    - The endpoints of the Service `__app__` must be all Pods of the Deployment `__app__`, and no others, also after a future rollout.
    - `client` must get an answer from that address.
    - Do not change or delete any Deployment, or the labels of any Pod.
  zh: |
    在命名空间 `__ns__` 中，Pod `client` 访问 `http://__app__` 得不到响应。

    - Service `__app__` 的端点必须是 Deployment `__app__` 的全部 Pod，且不包含其他 Pod，今后滚动更新之后也是如此。
    - `client` 必须能从该地址得到响应。
    - 不要修改或删除任何 Deployment，也不要修改任何 Pod 的标签。
docs:
  - url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
    en: Debug Services
    zh: 调试 Service
wait: 20s
repair: true
goals:
  - id: workloads-unchanged
    about: side-effects
    points: 0
    cel: >-
      changesIn("__ns__", ["Service/__app__", "Namespace/__ns__", "Pod/client spec"]) == []
      && podsOf(allDeployments.byName("__ns__", "__app__")).all(p, sorted(p.metadata.labels.map(key, key)) == ["app", "pod-template-hash", "track"])
    en: The Deployments and the labels of the Pods are unchanged
    zh: 各 Deployment 和 Pod 的标签没有改动
  - id: endpoints
    about: cause
    points: 4
    needs: [workloads-unchanged]
    cel: >-
      allEndpoints.byName("__ns__", "__app__").subsets.map(s, sorted(s.addresses.map(a, a.targetRef.name)))
      == [sorted(podsOf(allDeployments.byName("__ns__", "__app__")).map(p, p.metadata.name))]
      && selects(allServices.byName("__ns__", "__app__").spec.selector, allDeployments.byName("__ns__", "__app__").spec.template)
    en: The Service selects the Pod template of the Deployment `__app__`, and its endpoints are exactly that Deployment's Pods
    zh: Service 的选择算符匹配 Deployment `__app__` 的 Pod 模板，且端点恰好是该 Deployment 的 Pod
  - id: answers
    points: 3
    needs: [workloads-unchanged]
    run: kubectl -n __ns__ exec client -- wget -T 2 -qO- http://__app__
    prints: is up|test data
    en: '`client` gets an answer from `http://__app__`'
    zh: '`client` 能从 `http://__app__` 得到响应'
explanation:
  en: |
    Check a Service in two steps: does it have endpoints, and does anything listen on their port?
    The selector asked for `release=stable`, but the Pods have `track=stable`; `app=__app__` alone also selects the Pod of `sandbox`.
    The `targetPort` was `8080`, but the server's arguments and log show that it listens on `__port__`.
    A `containerPort` is only a declaration, and does not make a program listen there.
    Open the Service with `kubectl edit`, and fix `selector` and `targetPort`.
    See [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/).
  zh: |
    排查 Service 分两步：它有没有端点，端点的端口上有没有程序在监听。选择算符要求 `release=stable`，而 Pod 的标签是 `track=stable`；只用 `app=__app__` 又会选中 `sandbox` 的 Pod。`targetPort` 是 `8080`，但服务器的参数和日志表明它监听的是 `__port__`。`containerPort` 只是声明，不会让程序监听该端口。用 `kubectl edit` 打开 Service，改正 `selector` 和 `targetPort`。参见[调试 Service](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-service/)。
solutions:
  edit:
    - k -n __ns__ describe service __app__
    - k -n __ns__ get pods --show-labels
    - k -n __ns__ logs deployment/__app__
    - |
      k -n __ns__ edit service __app__
      :%s/release: stable/track: stable/
      :%s/targetPort: 8080/targetPort: __port__/
      :wq
  patch:
    - k -n __ns__ describe service __app__
    - k -n __ns__ get pods --show-labels
    - k -n __ns__ set selector service __app__ app=__app__,track=stable
    - k -n __ns__ logs deployment/__app__
    - k -n __ns__ patch service __app__ -p '{"spec":{"ports":[{"port":80,"targetPort":__port__}]}}'
  recreate:
    - k -n __ns__ create deployment debug --image=busybox:1.36 -- sleep infinity
    - k -n __ns__ rollout restart deployment __app__
    - k -n __ns__ delete service __app__
    - k -n __ns__ expose deployment __app__ --port=80 --target-port=__port__
wrong:
  selector-only:
    points: 4
    run: ['k -n __ns__ set selector service __app__ app=__app__,track=stable']
  selects-too-much:
    points: 3
    run:
      - k -n __ns__ patch service __app__ -p '{"spec":{"selector":{"release":null},"ports":[{"port":80,"targetPort":__port__}]}}'
  pods-relabelled:
    points: 0
    run:
      - k -n __ns__ label pods -l track=stable release=stable
      - k -n __ns__ patch service __app__ -p '{"spec":{"ports":[{"port":80,"targetPort":__port__}]}}'
undo:
  - k -n __ns__ set selector service __app__ release=stable
