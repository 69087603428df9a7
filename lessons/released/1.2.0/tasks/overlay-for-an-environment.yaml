# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
vary:
  env: [staging, preview, qa]
  replicas: {from: 2, to: 4}
  level: [debug, warn]
wait: '25s'
editions:
  task/3:
  - {id: base-kept, points: 0, cel: 'fromYaml(machines["control-plane"].files["/opt/catalog/base/deployment.yaml"]) == fromYaml(start.machines["control-plane"].files["/opt/catalog/base/deployment.yaml"]) && fromYaml(machines["control-plane"].files["/opt/catalog/base/kustomization.yaml"]) == fromYaml(start.machines["control-plane"].files["/opt/catalog/base/kustomization.yaml"])', en: 'The base is unchanged', zh: '基准未被修改'}
  - {id: from-the-overlay, points: 0, run: 'ssh control-plane ''cd /opt/catalog/overlays/__env__ && kubectl kustomize . | grep "name: __env__-catalog" && kubectl diff -k .''', en: 'The cluster matches what the overlay builds', zh: '集群与覆盖的构建结果一致'}
  - {id: uses-the-base, points: 0, cel: 'fromYaml(machines["control-plane"].files["/opt/catalog/overlays/__env__/kustomization.yaml"]).exists(k, ["resources", "bases"].exists(key, key in k && k[key].exists(path, "/opt/catalog/base" in [cleanPath(path), cleanPath("/opt/catalog/overlays/__env__/" + path)])))', en: 'The overlay refers to `/opt/catalog/base`', zh: '覆盖引用了 `/opt/catalog/base`'}
  - {id: names, points: 2, needs: [base-kept, from-the-overlay, uses-the-base], assert: {kind: Deployment, metadata: {name: __env__-catalog, namespace: shop-__env__}}, en: 'The Deployment `__env__-catalog` is in the namespace `shop-__env__`', zh: 'Deployment `__env__-catalog` 位于命名空间 `shop-__env__`'}
  - {id: replicas-and-image, points: 2, needs: [names], assert: {kind: Deployment, metadata: {name: __env__-catalog, namespace: shop-__env__}, spec: {replicas: __replicas__, template: {spec: {containers: [{image: 'nginx:1.31'}]}}}, status: {updatedReplicas: __replicas__, replicas: __replicas__, readyReplicas: __replicas__}}, en: 'It has __replicas__ ready replicas with `nginx:1.31`', zh: '它有 __replicas__ 个就绪的副本，镜像为 `nginx:1.31`'}
  - {id: generated, points: 0, cel: 'allConfigmaps.exists(c, c.metadata.namespace == "shop-__env__" && c.metadata.name.startsWith("__env__-settings") && ["LOG_LEVEL", "CURRENCY"].all(key, envSourcesOf(allDeployments.byName("shop-__env__", "__env__-catalog"))[key] == "ConfigMap/" + c.metadata.name + "/" + key) && c.data["LOG_LEVEL"] == "__level__" && c.data["CURRENCY"] == "EUR")', en: 'The Deployment reads `LOG_LEVEL=__level__` and `CURRENCY=EUR` from the generated ConfigMap', zh: 'Deployment 从生成的 ConfigMap 中读取 `LOG_LEVEL=__level__` 和 `CURRENCY=EUR`'}
  - {id: settings, points: 3, needs: [names, generated], run: "kubectl -n shop-__env__ exec deployment/__env__-catalog -- sh -c 'echo LOG_LEVEL: $LOG_LEVEL; echo CURRENCY: $CURRENCY'\n", values: {'LOG_LEVEL': '__level__', CURRENCY: EUR}, en: 'The containers get `LOG_LEVEL=__level__` and `CURRENCY=EUR`', zh: '容器得到了 `LOG_LEVEL=__level__` 和 `CURRENCY=EUR`'}
