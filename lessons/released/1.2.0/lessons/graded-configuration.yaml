# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  settings/1:
  - {id: from-configmap, points: 3, cel: 'envSourcesOf(deploy["api"])["LOG_LEVEL"].startsWith("ConfigMap/api-config/") && envOf(deploy["api"])["LOG_LEVEL"] == "debug"', en: '`LOG_LEVEL` comes from the ConfigMap `api-config`, with its old value', zh: '`LOG_LEVEL` 来自 ConfigMap `api-config`，值不变'}
  - {id: from-secret, points: 3, cel: 'envSourcesOf(deploy["api"])["DB_PASSWORD"].startsWith("Secret/api-db/") && envOf(deploy["api"])["DB_PASSWORD"] == "plum-42"', en: '`DB_PASSWORD` comes from the Secret `api-db`, with its old value', zh: '`DB_PASSWORD` 来自 Secret `api-db`，值不变'}
  - {id: api-ready, points: 1, cel: 'isReady(deploy["api"], 2)', en: '`api` has 2 ready Pods of its newest revision', zh: '`api` 有 2 个最新修订版本的就绪 Pod'}
  page/1:
  - {id: page-stored, points: 1, cel: 'cm["site-page"].data["index.html"].contains("Closed on Monday")', en: 'The ConfigMap `site-page` has `index.html` with that text', zh: 'ConfigMap `site-page` 中有包含该文本的 `index.html`'}
  - {id: page-mounted, points: 2, cel: '"ConfigMap/site-page" in mountAt(deploy["site"], "/usr/share/nginx/html/index.html").sources', en: '`site` mounts the ConfigMap at that path', zh: '`site` 把这个 ConfigMap 挂载到该路径'}
  - {id: page-served, points: 1, request: {to: deploy/site, port: 80, body: 'Closed on Monday'}, en: '`site` answers with the new page', zh: '`site` 返回新的页面'}
  probes/1:
  - {id: no-traffic, points: 2, cel: 'urlPath(containerOf(deploy["cart"]).readinessProbe.httpGet.path) == "/" && portOf(deploy["cart"], containerOf(deploy["cart"]).readinessProbe.httpGet.port) == 80 && containerOf(deploy["cart"]).readinessProbe.httpGet.scheme == "HTTP" && containerOf(deploy["cart"]).readinessProbe.initialDelaySeconds <= 60 && containerOf(deploy["cart"]).readinessProbe.periodSeconds <= 60', en: 'A Pod of `cart` that fails the request gets no traffic', zh: '请求失败的 `cart` Pod 不会收到流量'}
  - {id: restart, points: 2, cel: 'urlPath(containerOf(deploy["cart"]).livenessProbe.httpGet.path) == "/" && portOf(deploy["cart"], containerOf(deploy["cart"]).livenessProbe.httpGet.port) == 80 && containerOf(deploy["cart"]).livenessProbe.httpGet.scheme == "HTTP" && containerOf(deploy["cart"]).livenessProbe.initialDelaySeconds <= 60 && containerOf(deploy["cart"]).livenessProbe.periodSeconds <= 60', en: 'A container of `cart` that keeps failing the request is restarted', zh: '请求持续失败的 `cart` 容器会被重启'}
  - {id: cart-ready, points: 1, cel: 'isReady(deploy["cart"], 2)', en: '`cart` has 2 ready Pods of its newest revision', zh: '`cart` 有 2 个最新修订版本的就绪 Pod'}
  explain/1: []
