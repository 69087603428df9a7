# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  add-a-probe/2:
  - {id: has-a-probe, cel: 'deploy["api"].spec.template.spec.containers.exists(c, urlPath(c.readinessProbe.httpGet.path) == "/ready" && string(c.readinessProbe.httpGet.port) == "8080")', en: '`api` has a readiness probe for `/ready` on port 8080', zh: '`api` 有就绪探针，检查 8080 端口的 `/ready`', enFail: 'Add `readinessProbe` to the container, and apply the file.', zhFail: '请给容器加上 `readinessProbe`，并应用文件。'}
  - {id: became-ready, eventually: 'pods.exists(p, has(p.spec.containers[0].readinessProbe) && p.status.containerStatuses.exists(c, c.name == "api" && c.ready))', en: 'A Pod with the probe has become ready', zh: '带探针的 Pod 已进入过就绪状态', enFail: 'The stand-in needs 30 seconds to start.', zhFail: '替身镜像需要 30 秒才能启动。'}
  - {id: fails-readiness, needs: [became-ready], cel: 'deploy["api"].status.replicas == 1 && deploy["api"].status.readyReplicas == 0 && pods.exists(p, p.status.containerStatuses.exists(c, c.name == "api" && has(c.state.running) && !c.ready))', en: 'Then it fails the probe, and keeps running', zh: '随后它未通过探针检查，但仍在运行', enFail: 'Use `--not-ready`, and wait for three failed probes.', zhFail: '请使用 `--not-ready`，并等待探针失败三次。'}
