# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  app: [shop, blog, wiki, forum]
  cpu: [50, 100, 150, 200]
  memory: [128, 192, 256]
wait: '15s'
editions:
  task/1:
  - {id: request, points: 1, assert: {kind: Deployment, metadata: {name: __app__}, spec: {template: {spec: {containers: [{resources: {requests: {cpu: __cpu__m}}}]}}}}, en: 'The container requests `__cpu__m` of CPU', zh: '容器的 CPU 请求是 `__cpu__m`'}
  - {id: limit, points: 1, assert: {kind: Deployment, metadata: {name: __app__}, spec: {template: {spec: {containers: [{resources: {limits: {memory: __memory__Mi}}}]}}}}, en: 'The container has a memory limit of `__memory__Mi`', zh: '容器的内存限制是 `__memory__Mi`'}
  task/2:
  - {id: rolled-out, points: 0, cel: 'podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:1.30"] && isReady(deploy["__app__"])', en: '`__app__` is rolled out, and still has one container, with the same image', zh: '`__app__` 已完成上线，仍然只有一个容器，且镜像不变'}
  - request
  - {id: limit, points: 1, needs: [rolled-out], assert: {kind: Deployment, metadata: {name: __app__}, spec: {template: {spec: {containers: [{resources: {limits: {memory: __memory__Mi}}}]}}}}, en: 'The container has a memory limit of `__memory__Mi`', zh: '容器的内存限制是 `__memory__Mi`'}
