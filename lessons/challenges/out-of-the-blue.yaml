minutes: 4
version: 1.37
random: by-purpose
topic: configuration
difficulty: beginner
requires: [one-too-many]
wait: 2m
apply:
  - {kind: ConfigMap, metadata: {name: settings}, data: {color: blue}}
  - kind: Deployment
    metadata: {name: web}
    spec:
      template:
        spec:
          containers:
            - image: nginx:1.30
              env: [{name: COLOUR, valueFrom: {configMapKeyRef: {name: settings, key: colour}}}]
symptom: 'pods.exists(p, p.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason == "CreateContainerConfigError"))'
goals:
  - ready: {of: web, count: 1}
  - id: knows-its-colour
    about: cause
    cel: >-
      envSourcesOf(deploy["web"])["COLOUR"].startsWith("ConfigMap/settings/") && envOf(deploy["web"])["COLOUR"] == "blue"
      && runningContainersOf(deploy["web"]).exists(c, c.env["COLOUR"] == "blue")
    en: The container gets `blue` from `settings`, in the variable `COLOUR`
    zh: 容器的变量 `COLOUR` 从 `settings` 得到了值 `blue`
repairs:
  - - >-
      kubectl patch configmap settings -p '{"data": {"color": null, "colour": "blue"}}'
  - ['sed -i "s/key: colour/key: color/" web.yaml', 'kubectl apply -f web.yaml']
wrong:
  almost-the-same-name:
    run: ['kubectl create configmap setting --from-literal=colour=blue']
    when: 'configmaps.exists(c, !(c.metadata.name in start.cm) && "colour" in c.data)'
    en: The Pod does not use your new ConfigMap. It reads the one named `settings`.
    zh: Pod 不会用你新建的 ConfigMap，它读取的是名为 `settings` 的那个。
  restarted: ['kubectl rollout restart deployment web']
  colourless:
    run: ['kubectl set env deployment/web COLOUR-']
    misses: [knows-its-colour]
    when: '!("COLOUR" in envOf(deploy["web"]))'
    en: The container no longer gets `COLOUR`, which it needs. Restore the variable with `kubectl apply -f web.yaml`.
    zh: 容器拿不到它需要的 `COLOUR` 了。请用 `kubectl apply -f web.yaml` 恢复这个变量。
  fixed-value:
    run:
      - kubectl set env deployment/web COLOUR=blue
    misses: [knows-its-colour]
    when: 'envSourcesOf(deploy["web"])["COLOUR"] == "literal"'
    en: The value is now written in the Deployment, so a change to `settings` would never reach `web`.
    zh: 这个值现在写死在 Deployment 里，以后修改 `settings` 就不会影响 `web` 了。
title:
  en: The site should be blue, but does not start
  zh: 网站该是蓝色的，却起不来
complaint:
  en: >-
    “`web` should get the value `blue` from our settings. I stored it there myself, but now the container does not
    start.”
  zh: “`web` 应该从配置里读到 `blue` 这个值。是我亲手存进去的，可现在容器起不来。”
hints:
  - en: The container did not crash. The kubelet could not create it. Read why under `Events`.
    zh: 容器不是崩溃了，而是 kubelet 没能创建它。原因在 `Events` 里。
    look: kubectl describe pods -l app=web --show-events
  - en: >-
      A ConfigMap stores settings as keys and values. The Pod reads one key of the ConfigMap `settings`. Compare it
      with the keys under `data`.
    zh: ConfigMap 用键值对保存配置。Pod 要读取 ConfigMap `settings` 里的一个键，把它和 `data` 下面的键对照一下。
    look: kubectl get configmap settings -o yaml
  - en: >-
      The Pod asks for `colour`, but the key is `color`. Rename the key under `data`. The kubelet tries again by
      itself.
    zh: Pod 要的是 `colour`，而键名是 `color`。请修改 `data` 下的键名，kubelet 会自动重试。
    look: kubectl edit configmap settings
mended:
  en: >-
    The Pod referred to a key that its **ConfigMap** did not have: `colour` instead of `color`. The kubelet does not
    start a container while a required key is missing.

    The sign is the status `CreateContainerConfigError`. `kubectl describe pod` names what is missing.

    Read more: [ConfigMaps](https://kubernetes.io/docs/concepts/configuration/configmap/)
  zh: |-
    Pod 引用了 **ConfigMap** 里不存在的键：它要 `colour`，实际却是 `color`。缺少必需的键时，kubelet 不会启动容器。
    线索是 `CreateContainerConfigError` 状态。`kubectl describe pod` 会指出缺了什么。
    延伸阅读：[ConfigMap](https://kubernetes.io/zh-cn/docs/concepts/configuration/configmap/)
