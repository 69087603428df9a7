# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'cloud@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: updated, cel: 'isReady(deploy["wiki"]) && podsOf(deploy["wiki"]).all(p, containerOf(p).image == "nginx:1.31")', en: 'The Deployment `wiki` runs only `nginx:1.31`, and is ready', zh: 'Deployment `wiki` 只运行 `nginx:1.31`，并已就绪', enFail: '', zhFail: ''}
  - {id: has-its-pages, request: {to: deploy/wiki, port: 80, body: '4711'}, en: 'It still serves the team''s pages', zh: 'wiki 原有的页面仍能访问', enFail: '', zhFail: ''}
  - {id: next-update, about: cause, trial: ['kubectl cordon $(kubectl get pods -n default -l app=wiki -o jsonpath=''{.items[0].spec.nodeName}'')', 'kubectl rollout restart deployment wiki -n default', {wait: '5s'}], cel: 'isReady(deploy["wiki"]) && runningContainersOf(deploy["wiki"]).all(c, c.files["/usr/share/nginx/html/index.html"].contains("4711"))', en: 'The next update also finishes by itself, on another node too', zh: '下一次更新也能自行完成，即使换了节点', enFail: '', zhFail: ''}
