minutes: 2
lesson: configmaps
bullets: [A3.2, D4.5]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  key: [theme, color, style]
  value: [blue, green, orange]
apply:
  - kind: Pod
    metadata: {name: __app__}
    spec:
      containers:
        - name: main
          image: nginx:1.30
          env:
            - name: THEME
              valueFrom: {configMapKeyRef: {name: __app__-settings, key: __key__}}
until: po["__app__"].status.containerStatuses[0].state.waiting.reason == "CreateContainerConfigError"
title:
  en: Create a ConfigMap for a Pod
  zh: 为 Pod 创建 ConfigMap
text:
  en: The Pod `__app__` cannot start, because its ConfigMap is missing. Create it so that the variable `THEME` gets the value `__value__`.
  zh: Pod `__app__` 因为缺少 ConfigMap 而无法启动。创建这个 ConfigMap，使环境变量 `THEME` 的值为 `__value__`。
wait: 15s
goals:
  - id: variable
    points: 0
    cel: >-
      isReady(po["__app__"]) &&
      envSourcesOf(po["__app__"])["THEME"].startsWith("ConfigMap/") &&
      runningContainersOf(po["__app__"]).all(c, c.env["THEME"] == "__value__")
    en: The Pod `__app__` runs with `THEME=__value__` from the ConfigMap
    zh: Pod `__app__` 正在运行，并从 ConfigMap 得到了 `THEME=__value__`
  - id: configmap
    points: 1
    needs: [variable]
    assert:
      kind: ConfigMap
      metadata: {name: __app__-settings}
      data: {__key__: __value__}
    en: The ConfigMap `__app__-settings` has the key `__key__` with the value `__value__`
    zh: ConfigMap `__app__-settings` 中键 `__key__` 的值是 `__value__`
explanation:
  en: '`kubectl describe pod NAME` shows the ConfigMap and the key of each variable under `Environment`. `kubectl create configmap NAME --from-literal=KEY=VALUE` creates it, and the kubelet then starts the container. A container reads its variables only when it starts.'
  zh: '`kubectl describe pod NAME` 在 `Environment` 下显示每个变量来自哪个 ConfigMap 的哪个键。用 `kubectl create configmap NAME --from-literal=KEY=VALUE` 创建之后，kubelet 就会启动容器。容器只在启动时读取环境变量。'
solutions:
  literal:
    - kubectl describe pod __app__
    - kubectl create configmap __app__-settings --from-literal=__key__=__value__
  file:
    - echo -n __value__ > __key__
    - kubectl create configmap __app__-settings --from-file=__key__
wrong:
  variable-as-key:
    points: 0
    run:
      - kubectl create configmap __app__-settings --from-literal=THEME=__value__
  corrected-too-late:
    points: 0
    run:
      - kubectl create configmap __app__-settings --from-literal=__key__=red
      - kubectl wait --for=condition=Ready pod/__app__ --timeout=60s
      - kubectl patch configmap __app__-settings -p '{"data":{"__key__":"__value__"}}'
undo:
  - kubectl delete configmap __app__-settings
