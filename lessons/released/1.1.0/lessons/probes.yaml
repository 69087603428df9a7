# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  liveness/2:
  - {id: both-probes, cel: 'deploy["web"].spec.template.spec.containers.exists(c, has(c.readinessProbe) && urlPath(c.livenessProbe.httpGet.path) in ["/", "/index.html"] && string(c.livenessProbe.httpGet.port) == "80")', en: 'The Deployment checks the page with both probes', zh: 'Deployment 用两种探针检查这个网页', enFail: 'The container needs a `readinessProbe` and a `livenessProbe`, both for `/index.html` on port 80.', zhFail: '容器需要 `readinessProbe` 和 `livenessProbe`，两者都检查 80 端口上的 `/index.html`。'}
  - {id: recovered, cel: 'pods.exists(p, has(p.spec.containers[0].livenessProbe) && p.status.containerStatuses.exists(c, c.ready && c.restartCount > 0))', en: 'A container was restarted, and is ready again', zh: '一个容器被重启，并重新就绪', enFail: 'Delete the page in a new Pod, and wait about ten seconds.', zhFail: '请删除某个新 Pod 里的网页，再等十秒左右。'}
