# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'desktop@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  run-it/1:
  - {id: answers, cel: 'requests.exists(r, r.status == 200 && r.from == "laptop")', en: 'The program has answered a request', zh: '程序已响应一个请求', enFail: 'The program must be running when you request `localhost:3000`.', zhFail: '请求 `localhost:3000` 时，程序必须正在运行。'}
  deploy-it/1:
  - {id: ready, cel: 'isReady(deploy["hello"]) && "hello" in svc', en: '`hello` has a Service and a ready Pod', zh: '`hello` 有了 Service 和就绪的 Pod'}
  release-a-change/1:
  - {id: replaced, cel: 'isReady(deploy["hello"]) && !startPodsOf(deploy["hello"]).exists(p, p.metadata.name in po)', en: 'A new Pod is ready, and the old one is gone', zh: '新 Pod 已就绪，旧 Pod 已消失', enFail: 'The Deployment needs the new image. Then watch until the old Pod is gone.', zhFail: 'Deployment 需要使用新镜像，然后等旧 Pod 消失。'}
  - {id: welcomes, request: {to: svc/hello, body: Welcome}, en: 'The page says `Welcome`', zh: '页面显示 `Welcome`', enFail: 'The file must be saved before the image is built.', zhFail: '要先保存文件，再构建镜像。'}
  handle-sigterm/1:
  - {id: exits, eventually: 'pods.exists(p, selects(deploy["hello"].spec.selector, p) && has(p.metadata.deletionTimestamp) && p.status.phase == "Succeeded")', en: 'A deleted Pod has exited by itself, with code 0', zh: '被删除的 Pod 已自行退出，退出码为 0', enFail: 'A Pod that already has the handler must stop. That takes a release, and then a restart.', zhFail: '要停止一个已经带有该函数的 Pod：先发布，再重启一次。'}
  your-turn/1:
  - {id: keeps-listening, eventually: 'pods.exists(p, selects(deploy["hello"].spec.selector, p) && has(p.metadata.deletionTimestamp) && !has(containerOf(p).lifecycle) && p.status.containerStatuses.exists(c, c.ready))', holdFor: '4s', en: 'The program accepts requests for 5 seconds after `SIGTERM`', zh: '收到 `SIGTERM` 后，程序继续接收请求 5 秒', enFail: 'This shows only when a Pod with your new code stops. Its port must stay open for 5 seconds, without a hook.', zhFail: '要等运行新代码的 Pod 停止时才能看出。它的端口必须再开放 5 秒，且不靠回调。'}
  - {id: clean-rollout, eventually: 'isReady(deploy["hello"]) && visitors.sinceRollout.failed == 0 && !pods.exists(p, selects(deploy["hello"].spec.selector, p) && (p.metadata.name in start.po || has(p.metadata.deletionTimestamp))) && podSpecOf(deploy["hello"]).terminationGracePeriodSeconds >= 30 && visitors.sinceRollout.total <= 100', holdFor: '3s', en: 'A rollout ends quickly, and no request fails', zh: '更新很快完成，且没有请求失败', enFail: 'All old Pods must exit by themselves within 20 seconds, with the grace period left at 30. No request may fail during that rollout.', zhFail: '宽限期保持 30 秒，所有旧 Pod 要在 20 秒内自行退出，期间不能有请求失败。'}
