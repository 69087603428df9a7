# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  deploy/1:
  - {id: web-image, points: 2, assert: {kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{image: 'nginx:1.30'}]}}}}, en: 'The Deployment `web` uses the image `nginx:1.30`', zh: 'Deployment `web` 使用镜像 `nginx:1.30`'}
  - {id: web-ready, points: 2, assert: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 3}}, en: 'The Deployment `web` has 3 ready Pods', zh: 'Deployment `web` 有 3 个就绪的 Pod'}
  - {id: blog-stays, assert: {kind: Deployment, metadata: {name: blog}, status: {readyReplicas: 2}}, en: 'The Deployment `blog` still has 2 ready Pods', zh: 'Deployment `blog` 仍有 2 个就绪的 Pod'}
  expose/1:
  - {id: blog-service, points: 1, assert: {kind: Service, metadata: {name: blog}, spec: {ports: [{port: 80}]}}, en: 'The Service `blog` has the port 80', zh: 'Service `blog` 有 80 端口'}
  - {id: blog-answers, points: 2, request: {to: svc/blog, port: 80}, en: 'The blog answers a request to that Service', zh: '博客能响应发往这个 Service 的请求'}
  explain/1: []
