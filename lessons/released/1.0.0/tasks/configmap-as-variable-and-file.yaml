# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [retail, outlet, market]
  app: [storefront, showroom, gallery]
  mode: [holiday, clearance, preview]
wait: '30s'
editions:
  task/1:
  - {id: configmap, points: 1, cel: 'allConfigmaps.filter(c, c.metadata.namespace == "__ns__" && c.metadata.name == "__app__-config")[0].data["mode"] == "__mode__" && allConfigmaps.filter(c, c.metadata.namespace == "__ns__" && c.metadata.name == "__app__-config")[0].data["banner.html"].trim() == "<p>Free delivery this week</p>"', en: 'The ConfigMap `__app__-config` has `mode` set to `__mode__`, and the file''s content under `banner.html`', zh: 'ConfigMap `__app__-config` 中 `mode` 为 `__mode__`，`banner.html` 为该文件的内容'}
  - {id: rolled-out, points: 0, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}}, en: 'Both replicas are up to date and ready', zh: '两个副本都已更新并就绪'}
  - {id: variable, points: 2, needs: [rolled-out], assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{env: [{name: 'SHOP_MODE', valueFrom: {configMapKeyRef: {name: __app__-config, key: mode}}}]}]}}}}, en: '`SHOP_MODE` is read from the key `mode` of `__app__-config`', zh: '`SHOP_MODE` 取自 `__app__-config` 的键 `mode`'}
  - {id: volume, points: 0, cel: 'allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.template.spec.volumes.exists(v, has(v.configMap) ? v.configMap.name == "__app__-config" : v.projected.sources.exists(s, s.configMap.name == "__app__-config"))', en: 'The Pod template has a volume from `__app__-config`', zh: 'Pod 模板中有来自 `__app__-config` 的卷'}
  - {id: file, points: 2, needs: [rolled-out, volume], run: 'kubectl -n __ns__ exec deploy/__app__ -- sh -c ''cd /usr/share/nginx/html; cat banner.html; ls''', prints: 'Free delivery this week[\s\S]*index\.html', en: '`/usr/share/nginx/html` has the new `banner.html`, and still has `index.html`', zh: '`/usr/share/nginx/html` 中有新的 `banner.html`，`index.html` 也仍然存在'}
  task/2:
  - configmap
  - rolled-out
  - {id: variable, points: 2, needs: [rolled-out], cel: 'envSourcesOf(allDeployments.byName("__ns__", "__app__"))["SHOP_MODE"] == "ConfigMap/__app__-config/mode" && runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c, c.env["SHOP_MODE"] == envOf(allDeployments.byName("__ns__", "__app__"))["SHOP_MODE"])', en: '`SHOP_MODE` is read from the key `mode` of `__app__-config`, and the running containers have its current value', zh: '`SHOP_MODE` 取自 `__app__-config` 的键 `mode`，且运行中的容器得到的是它当前的值'}
  - {id: volume, points: 0, cel: '"ConfigMap/__app__-config" in mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html/banner.html").sources', en: '`/usr/share/nginx/html/banner.html` is mounted from `__app__-config`', zh: '`/usr/share/nginx/html/banner.html` 挂载自 `__app__-config`'}
  - {id: serves, points: 0, request: {to: 'deploy/__app__', namespace: __ns__, port: 80, path: '/banner.html'}, en: 'The web server serves `/banner.html`', zh: 'Web 服务器能提供 `/banner.html`'}
  - {id: file, points: 2, needs: [rolled-out, volume, serves], cel: 'runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c, c.files["/usr/share/nginx/html/banner.html"].trim() == "<p>Free delivery this week</p>" && c.files["/usr/share/nginx/html/index.html"].contains("Welcome to nginx") && "/usr/share/nginx/html/50x.html" in c.files)', en: 'In each Pod, `/usr/share/nginx/html` has the new `banner.html`, and still has the image''s files', zh: '每个 Pod 的 `/usr/share/nginx/html` 中都有新的 `banner.html`，镜像原有的文件也仍然存在'}
