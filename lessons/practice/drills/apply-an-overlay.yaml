minutes: 1
lesson: kustomize
bullets: [A4.6, D2.4]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  ns: [billing, staging, sales, support]
files:
  - path: /home/learner/base/settings.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: __app__
      data:
        theme: blue
  - path: /home/learner/base/kustomization.yaml
    text: |
      resources:
        - settings.yaml
  - path: /home/learner/__ns__/kustomization.yaml
    text: |
      resources:
        - ../base
apply: [{kind: Namespace, metadata: {name: __ns__}}]
title:
  en: Change and apply an overlay
  zh: 修改并应用 overlay
text:
  en: Make the Kustomize overlay in `~/__ns__` put its objects into the existing namespace `__ns__`, and apply it. Do not set a namespace in the base.
  zh: 修改 `~/__ns__` 中的 Kustomize overlay，使它的对象位于已有的命名空间 `__ns__` 中，然后应用它。不要在 base 中设置命名空间。
wait: 15s
goals:
  - id: base
    points: 0
    cel: >-
      !("namespace" in fromYaml(files["base/kustomization.yaml"])[0]) &&
      !("namespace" in fromYaml(files["base/settings.yaml"])[0].metadata)
    en: The base sets no namespace
    zh: base 没有设置命名空间
  - id: overlay
    points: 1
    needs: [base]
    run: |
      kubectl kustomize ~/__ns__ | yq -o json | jq -r 'select(.metadata.name == "__app__") | "metadata.namespace: \(.metadata.namespace)"'
    values:
      metadata.namespace: '__ns__'
    en: The overlay puts its objects into the namespace `__ns__`
    zh: overlay 把它的对象放入命名空间 `__ns__`
  - id: applied
    points: 1
    assert: {kind: ConfigMap, metadata: {name: __app__, namespace: __ns__}, data: {theme: blue}}
    en: The overlay's ConfigMap `__app__` exists in `__ns__`
    zh: '`__ns__` 中有 overlay 生成的 ConfigMap `__app__`'
explanation:
  en: The field `namespace` in `kustomization.yaml` sets the namespace of all its objects. `kubectl apply -k DIRECTORY` builds the overlay and applies the result.
  zh: '`kustomization.yaml` 中的 `namespace` 字段为其中所有对象设置命名空间。`kubectl apply -k DIRECTORY` 构建 overlay 并应用结果。'
solutions:
  apply:
    - "echo 'namespace: __ns__' >> ~/__ns__/kustomization.yaml"
    - kubectl apply -k ~/__ns__
  pipe:
    - "sed -i '1i namespace: __ns__' __ns__/kustomization.yaml"
    - kubectl kustomize __ns__ | kubectl create -f -
wrong:
  flag-only:
    points: 1
    run:
      - kubectl apply -f base/settings.yaml -n __ns__
  in-the-base:
    points: 1
    run:
      - 'echo ''namespace: __ns__'' >> base/kustomization.yaml'
      - kubectl apply -k __ns__
undo:
  - kubectl delete -k __ns__
  - rm __ns__/kustomization.yaml
