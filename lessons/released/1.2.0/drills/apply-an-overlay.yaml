# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  ns: [billing, staging, sales, support]
wait: '15s'
editions:
  task/3:
  - {id: base, points: 0, cel: '!("namespace" in fromYaml(files["base/kustomization.yaml"])[0]) && !("namespace" in fromYaml(files["base/settings.yaml"])[0].metadata)', en: 'The base sets no namespace', zh: 'base 没有设置命名空间'}
  - {id: overlay, points: 1, needs: [base], run: "kubectl kustomize ~/__ns__ | yq -o json | jq -r 'select(.metadata.name == \"__app__\") | \"metadata.namespace: \\(.metadata.namespace)\"'\n", values: {metadata.namespace: '__ns__'}, en: 'The overlay puts its objects into the namespace `__ns__`', zh: 'overlay 把它的对象放入命名空间 `__ns__`'}
  - {id: applied, points: 1, assert: {kind: ConfigMap, metadata: {name: __app__, namespace: __ns__}, data: {theme: blue}}, en: 'The overlay''s ConfigMap `__app__` exists in `__ns__`', zh: '`__ns__` 中有 overlay 生成的 ConfigMap `__app__`'}
