# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
names:
  tools: 'pods.filter(p, p.metadata.labels["app"] == "tools" && p.status.phase == "Running" && !has(p.metadata.deletionTimestamp))'
  uploads: 'deploy["uploads"].spec.template.spec.containers[0].securityContext'
  enforced: 'ns["shop"].metadata.labels["pod-security.kubernetes.io/enforce"] == "restricted"'
  web: 'allDeployments.filter(d, d.metadata.namespace == "shop" && d.metadata.name == "web")'
editions:
  choose-a-user/1:
  - {id: not-root, cel: 'tools.status.containerStatuses[0].user.linux.uid == 1000', en: 'The container runs as user `1000`', zh: '容器以用户 `1000` 运行', enFail: 'No running `tools` Pod has that user yet.', zhFail: '还没有以该用户运行的 `tools` Pod。'}
  - {id: read-only, cel: 'tools.spec.containers[0].securityContext.readOnlyRootFilesystem', en: 'Its root file system is read-only', zh: '它的根文件系统是只读的', enFail: 'The running container does not have `readOnlyRootFilesystem: true` yet.', zhFail: '运行中的容器还没有设置 `readOnlyRootFilesystem: true`。'}
  add-a-capability/1:
  - {id: uploads-runs, cel: 'pods.exists(p, p.status.containerStatuses.exists(c, c.name == "uploads" && c.ready && c.restartCount == 0))', holdFor: '3s', en: 'The `uploads` container keeps running', zh: '`uploads` 容器持续运行', enFail: 'Apply the file, and wait. If the container exits, read its log.', zhFail: '应用文件后稍等。如果容器退出，请查看它的日志。'}
  - {id: only-one, cel: '"ALL" in uploads.capabilities.drop && uploads.capabilities.add == ["CHOWN"] && !(has(uploads.privileged) && uploads.privileged)', en: 'It has only the capability that it needs', zh: '它只有必需的那一项权能', enFail: 'Keep `drop: [ALL]`, and add exactly one name from the list.', zhFail: '保留 `drop: [ALL]`，只添加列表中的一项。'}
  enforce-a-standard/1:
  - {id: labelled, cel: enforced, en: 'The namespace `shop` enforces `restricted`', zh: '命名空间 `shop` 强制执行 `restricted`', enFail: 'The namespace does not have that label yet.', zhFail: '命名空间还没有这个标签。'}
  replace-the-pod/1:
  - {id: pod-is-gone, cel: 'enforced && web.status.conditions.exists(c, c.type == "ReplicaFailure") && web.status.readyReplicas == 0', en: 'The old `web` Pod is deleted', zh: '旧的 `web` Pod 已删除', enFail: 'Delete only the Pod, and keep the Deployment and the namespace''s label.', zhFail: '只删除 Pod，保留 Deployment 和命名空间的标签。'}
  - {id: event-reason, needs: [pod-is-gone], answer: {type: text, cel: 'answer.trim().lowerAscii() == "failedcreate"'}, en: 'What is the `REASON` of the ReplicaSet''s warning?', zh: 'ReplicaSet 那条警告的 `REASON` 是什么？'}
  your-turn/1:
  - {id: web-runs, cel: 'allPods.exists(p, p.metadata.namespace == "shop" && p.metadata.labels["app"] == "web" && p.spec.containers[0].image.endsWith("nginxinc/nginx-unprivileged:1.30") && p.status.containerStatuses.exists(c, c.ready && c.restartCount == 0)) && web.status.replicas == web.status.updatedReplicas', holdFor: '3s', en: '`web` runs the new image, and keeps running', zh: '`web` 使用新镜像，并持续运行', enFail: 'Not yet. If `shop` has no Pod, read the events. If the Pod crashes, read its log.', zhFail: '还没有。如果 `shop` 里没有 Pod，请查看事件；如果 Pod 崩溃，请查看日志。'}
  - {id: web-read-only, cel: 'web.spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem', en: 'Its root file system is read-only', zh: '它的根文件系统是只读的', enFail: 'The container''s security context does not set `readOnlyRootFilesystem` yet.', zhFail: '容器的安全上下文里还没有设置 `readOnlyRootFilesystem`。'}
  - {id: still-restricted, always: enforced, en: 'The namespace stays `restricted`', zh: '命名空间始终是 `restricted`', enFail: 'Its level or version was lowered. Press *Restart this step*.', zhFail: '它的级别或版本被调低过。请点“重做这一步”。'}
  your-turn/2:
  - {id: web-runs, cel: 'isReady(web) && podSpecOf(web).containers.exists(c, c.image == "nginxinc/nginx-unprivileged:1.30")', holdFor: '3s', en: '`web` runs the new image, and keeps running', zh: '`web` 使用新镜像，并持续运行', enFail: 'Not yet. If `shop` has no Pod, read the events. If the Pod crashes, read its log.', zhFail: '还没有。如果 `shop` 里没有 Pod，请查看事件；如果 Pod 崩溃，请查看日志。'}
  - {id: web-read-only, cel: 'podSpecOf(web).containers.all(c, securityContextOf(web, c.name).readOnlyRootFilesystem)', en: 'Its root file system is read-only', zh: '它的根文件系统是只读的', enFail: 'The container''s security context does not set `readOnlyRootFilesystem` yet.', zhFail: '容器的安全上下文里还没有设置 `readOnlyRootFilesystem`。'}
  - {id: still-restricted, always: 'enforced && !ns["shop"].metadata.labels.exists(k, k.endsWith("/enforce-version") && ns["shop"].metadata.labels[k].matches("^v1[.](1?[0-9]|2[0-2])$") && !selects({k: ns["shop"].metadata.labels[k]}, start.ns["shop"]))', en: 'The namespace stays `restricted`', zh: '命名空间始终是 `restricted`', enFail: 'Its level or version was lowered. Press *Restart this step*.', zhFail: '它的级别或版本被调低过。请点“重做这一步”。'}
  - {id: site-answers, request: {to: deploy/web, namespace: shop, port: 8080}, en: 'The site answers', zh: '网站能正常响应', enFail: 'This image serves the site on port 8080. nginx itself must run in the container.', zhFail: '这个镜像在 8080 端口提供网站。容器里运行的必须是 nginx 本身。'}
