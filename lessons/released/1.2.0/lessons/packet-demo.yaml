# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  on-one-node/1:
  - {id: answered, cel: 'requests.exists(r, r.pod == "cache" && r.status == 200)', en: '`cache` has answered', zh: '`cache` 已响应'}
  between-nodes/1:
  - {id: answered, cel: 'requests.exists(r, r.pod == "web" && r.status == 200)', en: '`web` has answered', zh: '`web` 已响应'}
  through-a-service/1:
  - answered
  from-outside/1:
  - answered
  delete-kube-proxy/1:
  - {id: proxy-is-gone, cel: '!allPods.exists(p, p.metadata.name.startsWith("kube-proxy"))', en: 'kube-proxy has stopped', zh: 'kube-proxy 已停止'}
  without-kube-proxy/1:
  - {id: answered, cel: 'requests.exists(r, r.pod == "web" && r.status == 200)', en: '`web` has answered', zh: '`web` 已响应'}
  block-the-tunnel/1:
  - {id: is-dropped, cel: 'requests.exists(r, r.status == 0)', en: 'The request has failed', zh: '请求已失败'}
  - {id: looked, history: {used: ['kubectl get nodes']}, en: 'kubectl has listed the nodes', zh: 'kubectl 已列出节点'}
